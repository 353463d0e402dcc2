// Build steps that speed up the first picture and the first interaction: the opening and the lab are one script each
// instead of dozens, the first picture is part of the page with its styles, and the worker starts loading before the
// page's script is parsed. Used by vite.config.ts.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { runnerImport } from 'vite'

const root = path.resolve(import.meta.dirname, '..')
const STORY = /\/src\/story\.ts$/
const LAB = /\/src\/main\.tsx$/
/** A file of firstRecords.mjs, with the id of its scenario. */
const RUN = /\/run\.(.+)-.{8}\.json$/
/** Modules that the lab imports on demand to open a link: the codec and the built-in scenarios. */
const LINK = /\/src\/(store\/links\/link|content\/scenarios\/index)\.ts$/
/** The two views of the lab; a link needs only one of them. */
const OVERVIEW = /\/src\/ui\/overview\/Overview\.tsx$/
const DETAILED = /\/src\/ui\/shell\/DetailedDiagram\.tsx$/
/** What follows the view at every visit: the timeline, the cluster on a phone, the panels in a wide window, and saving. */
const TIMELINE = /\/src\/ui\/timeline\/Timeline\.tsx$/
const STRIP = /\/ClusterStrip\.tsx$/
const PANELS = /\/src\/ui\/.*\/(Apps|NewApp|ClusterColumn|BreakMenu)\.tsx$/
const SAVING = /\/src\/store\/.*\/(addressBar|autosave|workspaceStore|indexedDb|offline)\.ts$/
/** Later parts of the lab that share a module with the story, and must not load the rest of it. */
const SHARING = /\/DropPlace\.tsx$|\/locales\/\w+\/index\.ts$/
const WORKER = /\/src\/worker\/(host|logs)\.ts$/
/** Small modules that are kept separate from the page's chunks: those of start.ts, and the list of loaded texts. */
const BEFORE = /\/src\/simulator\.ts$|preload-helper|virtual:first-texts/
/**
 * D3's index imports all its modules, so each entry would seem to need those that any part of the page uses. The
 * bundler adds the ones that a chunk really uses as its dependencies.
 */
const D3 = /\/node_modules\/(d3|d3-[\w-]+|internmap|delaunator|robust-predicates)\//

/**
 * Bundles all direct and indirect imports of an entry into one file: small files compress worse, and each costs a round
 * trip.
 */
const chunkOf = (name, entry) => (id, build) => (!D3.test(id) && isPartOf(entry, id, build, new Set()) ? name : null)

/** The modules that two entries both import, so that neither loads the rest of the other. */
const chunkOfBoth = (name, one, other) => (id, build) =>
  chunkOf(name, one)(id, build) && chunkOf(name, other)(id, build)
const either = (...entries) => new RegExp(entries.map(({ source }) => source).join('|'))

/**
 * All static imports of a worker are one file beside its entry. No file may import the entry: Safari would run it a
 * second time, and the worker would lose its state.
 */
export const WORKER_CHUNKS = [{ name: 'workerCore', tags: ['$initial'], test: (id) => !WORKER.test(id) }]

/** Groups for `codeSplitting`: earlier ones take their modules first. */
export const CHUNKS = [
  { name: 'start', test: BEFORE },
  { name: chunkOfBoth('common', STORY, either(LAB, LINK, OVERVIEW, DETAILED, TIMELINE, PANELS, SAVING, SHARING)) },
  { name: chunkOf('story', STORY) },
  { name: 'react', test: /\/node_modules\/(react|react-dom|scheduler)\// },
  { name: chunkOf('first', LAB) },
  { name: chunkOf('link', LINK) },
  { name: chunkOfBoth('views', either(OVERVIEW, TIMELINE), DETAILED) },
  { name: chunkOfBoth('widgets', either(STRIP, PANELS), DETAILED) },
  { name: chunkOf('detailed', DETAILED) },
  { name: chunkOf('overview', OVERVIEW) },
  { name: chunkOf('timeline', TIMELINE) },
  { name: chunkOf('saving', SAVING) },
  { name: chunkOf('strip', STRIP) },
  { name: chunkOf('panels', PANELS) },
].map((group, place, all) => ({ ...group, priority: all.length - place }))

/** Whether an entry imports a module statically, directly or indirectly. */
function isPartOf(entry, id, build, seen) {
  if (entry.test(id)) return true
  if (seen.has(id)) return false
  seen.add(id)
  return (build.getModuleInfo(id)?.importers ?? []).some((importer) => isPartOf(entry, importer, build, seen))
}

/** The story's style sheets: shared styles first, then those of each scene. */
const STORY_STYLES = ['frame', 'map', 'arrows', 'opening', 'told', 'end'].map((name) => `src/ui/story/${name}.css`)

/** Styles of both the lab and the story, and those shown before the lab's own style sheet is loaded. */
const COMMON_STYLES = ['theme/tokens', 'theme/unseen', 'shell/skeleton', 'shell/gone'].map(
  (name) => `src/ui/${name}.css`,
)

/**
 * Styles inlined into the page: theme, the lab's skeleton, the card of gone.js and the opening, without comments and
 * whitespace.
 */
function inlineStyle() {
  return [...COMMON_STYLES, ...STORY_STYLES]
    .map((file) => readFileSync(path.join(root, file), 'utf8'))
    .join('\n')
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\s+/g, ' ')
}

/** A script inlined into the page, without comments and indentation. */
function inlined(file) {
  const text = readFileSync(path.join(root, file), 'utf8')
  return text
    .replace(/^ *\/\/.*$/gm, '')
    .replace(/\n\s*/g, '\n')
    .trim()
}

/** The simulator's entry and the file that it imports. */
function workerFiles(bundle = {}) {
  const files = Object.keys(bundle).filter((file) => file.endsWith('.js'))
  const entry = files.find((file) => file.includes('/host-'))
  const isImported = (file) => file.includes('/workerCore-') && bundle[entry].source.includes(path.basename(file))
  return files.filter((file) => file === entry || isImported(file)).map((file) => `./${file}`)
}

/**
 * Files that the opening and the lab need immediately; they are loaded in parallel with the script that requests them.
 */
function filesOf(bundle, languages) {
  const files = Object.keys(bundle ?? {})
  const named = (rel, pattern) => files.filter((file) => pattern.test(file)).map((file) => [rel, `./${file}`])
  // The bundler's runtime is a file of its own, which every other file imports.
  const common = 'common|rolldown-runtime'
  const chunks = (names) => [
    ...named('modulepreload', new RegExp(`/(${names})-[^/]*\\.js$`)),
    ...named('preload', new RegExp(`/(${names})-[^/]*\\.css$`)),
  ]
  return {
    story: chunks(`${common}|story`),
    lab: chunks(`${common}|react|first|link`),
    dictionaries: Object.fromEntries(languages.map((code) => [code, chunks(code)])),
    overview: chunks('views|overview'),
    detailed: chunks('views|widgets|detailed'),
    worker: workerFiles(bundle),
    runs: Object.fromEntries(
      files.flatMap(
        (file) =>
          RUN.exec(file)
            ?.slice(1)
            .map((id) => [id, `./${file}`]) ?? [],
      ),
    ),
  }
}

/**
 * Adds the opening to the page in English, with a short script that translates it if needed and removes the
 * opening if the lab opens.
 */
function withOpening(html, { html: opening, translations }) {
  const words = `<script>{const TRANSLATIONS = ${JSON.stringify(translations)}\n${inlined('src/ui/story/translateOpening.js')}}</script>`
  return html
    .replace('<div id="root">', () => `${opening}\n    <div id="root">`)
    .replace('  </body>', () => `    ${words}\n  </body>`)
}

/** Removes the link to the lab's style sheet, which is loaded with its script: the first picture does not need it. */
const withoutStyles = (html) => html.replace(/ *<link rel="stylesheet"[^>]*>\n/g, '')

export function firstPaint() {
  return {
    name: 'first-paint',
    transformIndexHtml: {
      order: 'post',
      handler: async (html, { bundle, path: served }) => {
        // The development server also serves other pages, which the opening would hide.
        if (served !== '/index.html') return html
        const { module } = await runnerImport(path.join(root, 'src/ui/story/firstPicture.ts'), {
          configFile: false,
          root,
        })
        const picture = module.firstPicture()
        const early = `{const TAGS = ${JSON.stringify(picture.tags)}, FILES = ${JSON.stringify(filesOf(bundle, Object.keys(picture.tags)))}\n${inlined('src/ui/shell/early.js')}}`
        const gone = `{const WORDS = ${JSON.stringify(picture.loadErrors)}\n${inlined('src/ui/shell/gone.js')}}`
        const page = withOpening(bundle ? withoutStyles(html) : html, picture)
        return page.replace(
          '</title>',
          () =>
            `</title>\n    <script>${early}</script>\n    <script>${gone}</script>\n    <style>${inlineStyle()}</style>`,
        )
      },
    },
  }
}
