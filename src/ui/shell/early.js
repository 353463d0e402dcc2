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
const { theme, lang, reducedMotion, invited } = settings
if (theme === 'dark' || theme === 'light') dataset.theme = theme
if (reducedMotion === true) dataset.still = ''
// The build defines TAGS: the tag of each language of the page, by its code.
const codes = [lang, ...navigator.languages].map((tag) => String(tag).toLowerCase().split('-')[0])
const language = codes.find((code) => Object.keys(TAGS).includes(code)) ?? 'en'
document.documentElement.lang = TAGS[language]
const query = new URLSearchParams(location.search)
if (query.get('embed') === '1') dataset.embed = ''
// Links, embedded pages and lessons open the lab, and so do later visits of users who used it before.
const hasUsedLab = readStored('mesoscope.lab') ?? readStored('mesoscope.branches') ?? invited
const isStory = /^#\/story(\/|$)/.test(location.hash)
const isPlain = /^#?\/?$/.test(location.hash)
const opens = query.has('embed') || query.has('lesson') || !(isStory || (isPlain && !hasUsedLab)) ? 'lab' : 'story'
dataset.opens = opens
// A guess at the link's view, which only decides what is loaded early.
const isDetailed =
  /[?&](at|depth|view)=/.test(location.hash) || query.has('embed') || readStored('mesoscope.view') === 'sequence'
const isOverview = !isDetailed || location.hash.includes('view=overview')
const preload = ([rel, href]) => {
  const link = Object.assign(document.createElement('link'), { rel, href, crossOrigin: '' })
  if (rel === 'preload') link.as = 'style'
  document.head.append(link)
  return new Promise((resolve) => link.addEventListener('load', resolve))
}
// A link without a moment or changes opens at the start of its run.
const [, id] = /^#\/s\/([\w-]+)(?:[?&](?:v|view|lang)=\w+)*$/.exec(location.hash) ?? []
// Such a link to a built-in scenario starts with records from the build, unless the worker is stored for offline use.
const hasRecords = Object.hasOwn(FILES.runs, id) && isOverview && !navigator.serviceWorker?.controller
if (hasRecords) dataset.firstRecords = FILES.runs[id]
const labFiles = [
  ...FILES.lab,
  ...FILES.dictionaries[language],
  ...(location.hash.startsWith('#/d/') ? [] : FILES.scenarios),
]
const firstFiles = opens === 'lab' ? labFiles : FILES.story
// The worker finds its files in the browser's cache, and saves the round trip between them.
const prefetch = (href) =>
  fetch(href, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => null)
const loadWorker = () => FILES.worker.filter((file) => !firstFiles.some(([, href]) => href === file)).map(prefetch)
// The worker comes last: the page can start without it, and does so while it loads.
const loadNext = async () => {
  if (opens === 'lab') await Promise.all(FILES.diagram.map(preload))
  if (opens === 'story' || !hasRecords) void loadWorker()
}
// Request the next files when only one of the first is pending, so that the page starts while they load.
let missing = firstFiles.length
for (const loaded of firstFiles.map(preload)) void loaded.then(() => (missing -= 1) === 1 && loadNext())
