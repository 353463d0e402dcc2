// A build step that keeps the modules listed in src/derive/overview/workloadCode.ts out of the scripts that a link's
// first chapter waits for. Each of them puts its functions into a table when it is loaded, and the first view calls
// them through that table:
//
//     why/explain.ts           table[1] = { explain, diagnose }
//     what the view imports    export const explain = (...args) => table[1].explain(...args)
//
// Numbers are copied. Importing anything else from such a module fails the build. Used by vite.config.ts.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { normalizePath } from 'vite'

const LIST = normalizePath(path.resolve(import.meta.dirname, '../src/derive/overview/workloadCode.ts'))
const MODULES = matchesIn(LIST, /^import '(.+)'/gm).map((file) =>
  path.posix.join(path.posix.dirname(LIST), file.replace('#', '../../')),
)
/** The importers that belong to the first view. All others import the modules themselves. */
const FIRST_VIEW = /\/src\/derive\/(overview\/|cluster\/|declineReason)|\/inspect\/cluster\/model\.ts$/
const TABLE = 'virtual:workload-code'
const IMPORT = `import { table as workloadTable } from '${TABLE}'`

function matchesIn(file, pattern) {
  return Array.from(readFileSync(file, 'utf8').matchAll(pattern), ([, found]) => found)
}

const functionsOf = (file) => matchesIn(file, /^export function (\w+)/gm)

function forwarders(place) {
  const forward = (name) => `export const ${name} = (...args) => workloadTable[${place}].${name}(...args)`
  const numbers = matchesIn(MODULES[place], /^(export const \w+ = [\d_]+)$/gm)
  return [IMPORT, ...functionsOf(MODULES[place]).map(forward), ...numbers].join('\n')
}

export function workloadCode() {
  const names = MODULES.map((file) => new RegExp(`/${path.basename(file)}$`))
  return {
    name: 'workload-code',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: [new RegExp(TABLE), ...names] },
      async handler(source, importer = '') {
        if (source === TABLE) return `\0${TABLE}`
        if (importer === LIST || !FIRST_VIEW.test(importer)) return null
        const place = MODULES.indexOf((await this.resolve(source, importer))?.id)
        return place < 0 ? null : `\0${TABLE}/${place}`
      },
    },
    load: {
      filter: { id: new RegExp(TABLE) },
      handler: (id) => (id.endsWith(TABLE) ? 'export const table = []' : forwarders(Number(id.split('/')[1]))),
    },
    transform: {
      filter: { id: names },
      handler(code, id) {
        const place = MODULES.indexOf(id)
        if (place < 0) return null
        return { code: `${code}\n${IMPORT}\nworkloadTable[${place}] = { ${functionsOf(id).join(', ')} }`, map: null }
      },
    },
  }
}
