// Divides the page into few, large files: small files compress worse, and each costs a round trip. The simulator's
// worker is part of the same build, so that the code which it shares with the page is downloaded once. Used by
// vite.config.ts.
import path from 'node:path'

const STORY = /\/src\/story\.ts$/
const MAIN = /\/src\/main\.tsx$/
const LAB = /\/shell\/Shell\.tsx$/
const READER = /\/reader\/Reader\.tsx$/
const READER_DIAGRAM = /\/reader\/DiagramPage\.tsx$/
const READER_FLOW = /\/reader\/FlowPage\.tsx$/
/** All of the reader's page, with the parts that follow its figure. */
const READER_PARTS = /\/ui\/reader\/\w+\.tsx$|\/(Changes|FairShares|Strips)\.tsx$|\/whatIf\/ui\/replays\.ts$/
const DIAGRAM = /\/shell\/diagramView\.ts$/
const FLOW = /\/shell\/flowView\.ts$/
const PLAYER = /\/lessons\/LessonRunner\.tsx$/
const TEXTS = /\/locales\/\w+\/initial\.ts$/
const PAGE = /\/src\/start\.ts$/
const SIMULATOR = /\/src\/worker\/host\.ts$/
/** Small modules that are kept separate from the page's chunks: those of start.ts. */
const BEFORE = /\/src\/simulator\.ts$|preload-helper/
/**
 * D3's index imports all its modules, so each entry would seem to need those that any part of the page uses. The
 * bundler adds the ones that a chunk really uses as its dependencies.
 */
const D3 = /\/node_modules\/(d3|d3-[\w-]+|internmap|delaunator|robust-predicates)\//

/** Whether an entry imports a module, directly or indirectly. `isLazy`: `import()` counts too. */
function isPartOf(entry, id, build, isLazy) {
  const seen = new Set([id])
  for (const module of seen) {
    if (entry.test(module)) return true
    const { importers = [], dynamicImporters = [] } = build.getModuleInfo(module) ?? {}
    for (const importer of isLazy ? [...importers, ...dynamicImporters] : importers) seen.add(importer)
  }
  return false
}

/** The modules that any of the entries needs at once. */
function neededBy(...entries) {
  const anyEntry = new RegExp(entries.map(({ source }) => source).join('|'))
  return (id, build) => isPartOf(anyEntry, id, build, false)
}
const neededByEachLabView = (id, build) =>
  neededBy(MAIN, LAB, DIAGRAM)(id, build) && neededBy(MAIN, LAB, FLOW)(id, build)
const neededByReader = neededBy(MAIN, READER, READER_DIAGRAM)
/** The modules that an entry needs at once or later. */
const usedBy = (entry) => (id, build) => isPartOf(entry, id, build, true)

/** A chunk of the modules that meet all conditions. No file may import the worker's entry: Safari would run it twice. */
function chunk(name, ...conditions) {
  const isIn = (id, build) => !D3.test(id) && !SIMULATOR.test(id) && conditions.every((holds) => holds(id, build))
  return { name: (id, build) => (isIn(id, build) ? name : null) }
}

/**
 * Groups for `codeSplitting`: earlier ones take their modules first. Whatever the worker uses comes first, so that no
 * file that it imports touches the DOM.
 */
export const CHUNKS = [
  { name: 'start', test: BEFORE },
  chunk('base', usedBy(SIMULATOR), neededBy(STORY)),
  chunk('model', neededBy(SIMULATOR), usedBy(PAGE)),
  chunk('simulator', neededBy(SIMULATOR)),
  chunk('history', usedBy(SIMULATOR), neededBy(MAIN, READER, READER_DIAGRAM, READER_FLOW)),
  chunk('labModel', usedBy(SIMULATOR), neededBy(LAB, DIAGRAM, FLOW)),
  // The lab's lazy texts include these, and must not import the story's code with them.
  { name: 'storyTexts', test: /\/locales\/\w+\/story\.ts$/ },
  chunk('common', neededBy(STORY), neededBy(MAIN, LAB, DIAGRAM, FLOW, TEXTS)),
  chunk('story', neededBy(STORY)),
  { name: 'react', test: /\/node_modules\/(react|react-dom|scheduler)\// },
  // The lab is split so that its files load side by side, and it can start while the simulator arrives (`early.js`).
  chunk('views', neededByEachLabView, neededByReader, (id) => /\/src\/(facts|narration|views)\//.test(id)),
  chunk('store', neededByEachLabView, neededByReader, (id) => id.includes('/src/store/')),
  chunk('page', neededByEachLabView, neededByReader),
  // The diagram, Flow and the timeline all use these. As dependencies, they would go to the first of them.
  {
    name: 'd3',
    test: /\/node_modules\/d3-(color|dispatch|ease|format|interpolate|scale|selection|timer|transition)\//,
  },
  // The demo plays in Flow, so the lesson player must not need the diagram's file.
  chunk('diagramAndPlayer', neededBy(DIAGRAM), neededBy(PLAYER), neededByReader),
  // The reader's page has the lab's figures, but none of its forms, menus and timeline.
  chunk('diagram', neededBy(DIAGRAM), neededByReader),
  chunk('labAndReader', neededByEachLabView, neededBy(READER_PARTS)),
  chunk('lab', neededByEachLabView),
  chunk('panelsAndPlayer', neededBy(DIAGRAM), neededBy(PLAYER), neededBy(READER_PARTS)),
  chunk('panels', neededBy(DIAGRAM), neededBy(READER_PARTS)),
  chunk('labAndPlayer', neededBy(DIAGRAM), neededBy(PLAYER)),
  chunk('diagramView', neededBy(DIAGRAM)),
  chunk('flow', neededBy(FLOW), neededBy(READER_FLOW)),
  chunk('flowView', neededBy(FLOW)),
  chunk('reader', neededBy(READER, READER_DIAGRAM, READER_FLOW), (id) => /\/ui\/reader\/(?!\w+Page\.tsx)/.test(id)),
].map((group, place, all) => ({ ...group, priority: all.length - place }))

/** The texts of each language are named after its code: `en` and `en-lazy`. */
export function chunkName({ name, facadeModuleId }) {
  const [, code, file] = /\/locales\/(\w+)\/(initial|lazyFeatures)\.ts$/.exec(facadeModuleId) ?? []
  if (!code) return name
  return file === 'initial' ? code : `${code}-lazy`
}

/** The large scripts of the lab's first screen. */
const COMPILED_EARLY = new Set([
  'model',
  'simulator',
  'history',
  'react',
  'views',
  'store',
  'page',
  'diagram',
  'flow',
  'lab',
  'diagramAndPlayer',
  'diagramView',
  'flowView',
])

/**
 * Begins those files with V8's compile hint, so that Chrome compiles them in the background while they download, and
 * not each function at its first call. A banner would not do: Vite puts its list of preloads before it.
 */
export function compileHints() {
  const addHint = (_options, bundle) => {
    for (const file of Object.values(bundle)) {
      if (file.type !== 'chunk' || !COMPILED_EARLY.has(file.name)) continue
      file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
      // In a source map, a semicolon skips a line.
      const map = bundle[`${file.fileName}.map`]
      if (map) map.source = map.source.replace('"mappings":"', '"mappings":";')
    }
  }
  return { name: 'compile-hints', generateBundle: { order: 'post', handler: addHint } }
}

/** Vite preloads the files of an `import()` with `<link>` elements, which a worker cannot create. */
export function preloadsOf(_file, dependencies, { hostId }) {
  return /\/(host|simulator|questions)-/.test(hostId) ? [] : dependencies
}

const WORKER_URL = "new URL('./worker/host.ts', import.meta.url)"

/** Builds the simulator's worker as an entry of the page's build. Vite would give it a build of its own. */
export function sharedWorker() {
  return {
    name: 'shared-worker',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/simulator\.ts$/ },
      handler(code, id) {
        if (!code.includes(WORKER_URL)) this.error(`${id} must create its worker from ${WORKER_URL}`)
        const entry = path.join(path.dirname(id), 'worker/host.ts')
        const file = this.emitFile({ type: 'chunk', id: entry, name: 'host', preserveSignature: 'strict' })
        const url = `import.meta.ROLLUP_FILE_URL_${file}`
        return { code: code.replace(WORKER_URL, url), map: null }
      },
    },
  }
}
