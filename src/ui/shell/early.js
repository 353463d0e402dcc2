// Runs before the first paint: applies the user's theme and language, and decides whether the page is embedded and whether the
// story or the lab opens. Inlined by the build, which adds its hash to the content policy. Keep in line with settings.ts, app.ts
// and start.ts.
// The story is the landing page; the lab is the full simulator. The build defines FILES, the assets of each.
const { dataset } = document.documentElement
const readStored = (key) => {
  try {
    return localStorage.getItem(key)
  } catch {
    return null
  }
}
let settings = {}
try {
  settings = JSON.parse(readStored('mesoscope.settings') ?? '{}') ?? {}
} catch {
  // The stored value is invalid: the system's settings apply.
}
const { theme, lang, reducedMotion } = settings
if (theme === 'dark' || theme === 'light') dataset.theme = theme
if (typeof reducedMotion === 'boolean' ? reducedMotion : matchMedia('(prefers-reduced-motion: reduce)').matches)
  dataset.still = ''
// The build defines TAGS: the tag of each language of the page, by its code.
const codes = [lang, ...navigator.languages].map((tag) => String(tag).toLowerCase().split('-')[0])
const language = codes.find((code) => Object.keys(TAGS).includes(code)) ?? 'en'
document.documentElement.lang = TAGS[language]
const query = new URLSearchParams(location.search)
if (query.get('embed') === '1') dataset.embed = ''
// In a saved web page, the link inside the file stands in for an empty address.
const fragment = /^#?\/?$/.test(location.hash) ? (window.mesoscopeFile?.link ?? '') : location.hash
const isStory = /^#\/story\b/.test(fragment) || (fragment === '' && !query.has('lesson'))
const opens = isStory && !query.has('embed') ? 'story' : 'lab'
dataset.opens = opens
const preload = ([rel, href]) => {
  const link = Object.assign(document.createElement('link'), { rel, href, crossOrigin: '' })
  if (rel === 'preload') link.as = 'style'
  document.head.append(link)
  return new Promise((resolve) => link.addEventListener('load', resolve))
}
// The worker finds its files in the browser's cache, and saves the round trip between them.
const prefetch = ([, href]) =>
  fetch(href, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => null)
// A link's language replaces the user's.
const linked = /[?&]lang=(\w+)/.exec(fragment)?.[1]
dataset.dictionary = Object.hasOwn(TAGS, linked) ? linked : language
// A wrong guess at the view only costs time: the lab loads the other one when it needs it.
const isDemo = fragment === '' && query.get('lesson') === 'demo'
const linkedView = /[?&]view=(\w+)/.exec(fragment)?.[1] ?? (fragment.startsWith('#/s/running-cluster') ? 'flow' : '')
const isFlow = isDemo || linkedView === 'flow'
// The reader's page, as in store/links/arrival.ts. An entry with a state was open before, and remembers it.
const isShared = /^#\/[sd]\/.*[?&](name|h|say)=[^&]/.test(fragment) || (fragment !== '' && fragment !== location.hash)
const isLesson = /[?&](l|lesson|title|note|ask)=/.test(fragment)
const isReader = history.state?.workspace ? history.state.arrival?.isReading : isShared && !isLesson
const isWhatIf = /[?&]sel=what-if/.test(fragment)
if (isReader && !('embed' in dataset)) dataset.view = isWhatIf ? 'reader' : isFlow ? 'readerFlow' : 'readerDiagram'
else dataset.view = isFlow ? 'flow' : 'diagram'
const labFiles = (view, code) => [...FILES.lab, ...FILES.views[view], ...FILES.dictionaries[code]]
const demoFiles = (code) => [...labFiles('flow', code), ...FILES.demo, ...FILES.lazyDictionaries[code]]
const whatIfFiles = dataset.view === 'reader' ? FILES.lazyDictionaries[dataset.dictionary] : []
const linkFiles = isDemo
  ? demoFiles(dataset.dictionary)
  : [...labFiles(dataset.view, dataset.dictionary), ...whatIfFiles]
const pageFiles = opens === 'lab' ? linkFiles : FILES.story
const simulatorFiles = isDemo ? [...FILES.worker, ...FILES.demoWorker] : FILES.worker
const workerFiles = simulatorFiles.filter(([, file]) => !pageFiles.some(([, href]) => href === file))
if (opens === 'lab') {
  // The lab's largest files go first and the worker's last, so that the lab starts while the worker's still arrive.
  const files = [...pageFiles.toSorted(([, , a], [, , b]) => b - a), ...workerFiles]
  const totalKb = files.reduce((sum, [, , kb]) => sum + kb, 0)
  let loadedKb = 0
  for (const file of files)
    void (workerFiles.includes(file) ? prefetch : preload)(file).then(() => {
      loadedKb += file[2]
      document.querySelector('.skeleton progress, [data-preview] progress')?.setAttribute('value', loadedKb / totalKb)
    })
} else {
  // The story moves without the worker, whose files follow when only one of the story's is pending.
  let missing = pageFiles.length
  for (const loaded of pageFiles.map(preload)) void loaded.then(() => (missing -= 1) === 1 && workerFiles.map(prefetch))
  document.addEventListener('prefetchdemo', () => {
    // The user may have chosen another language meanwhile.
    const code = Object.keys(TAGS).find((one) => TAGS[one] === document.documentElement.lang)
    if (!navigator.connection?.saveData) [...demoFiles(code), ...FILES.demoWorker].map(prefetch)
  })
}
