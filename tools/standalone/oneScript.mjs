// Builds the page and its workers as one script, so that the code which they share is stored once. A worker runs a blob
// of that script, and finds its entry by its name.
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { FONT_MODULE, FONT_WEIGHTS } from '../font.mjs'

const src = path.resolve(import.meta.dirname, '../../src')
const ENTRY = '/standalone-entry.js'
const NEW_WORKER =
  /new Worker\(\s*new URL\('([^']+)', import\.meta\.url\),\s*\{\s*type: 'module',\s*name: '(\w+)',?\s*\},?\s*\)/g

function findWorkers() {
  return readdirSync(src, { recursive: true })
    .filter((file) => /(?<!\.test|\.fixture)\.tsx?$/.test(file))
    .flatMap((file) =>
      [...readFileSync(path.join(src, file), 'utf8').matchAll(NEW_WORKER)].map(([, entry, name]) => ({
        name,
        entry: path.join(src, path.dirname(file), entry),
      })),
    )
}

/** The bundler still evaluates each `import()` only when it is called, so a worker runs no code of the page. */
function entryCode() {
  return [
    `import font from '${FONT_MODULE}?inline'`,
    `if (typeof document === 'object') {`,
    `document.fonts.add(new FontFace('Geist', 'url(' + font + ')', { weight: '${FONT_WEIGHTS}' }))`,
    `mesoscopeFile.started = import('/src/start.ts')`,
    `}`,
    ...findWorkers().map(({ name, entry }) => `else if (self.name === '${name}') import(${JSON.stringify(entry)})`),
  ].join('\n')
}

export function oneScript() {
  return {
    name: 'one-script',
    enforce: 'pre',
    transformIndexHtml: { order: 'pre', handler: (html) => html.replace('/src/start.ts', ENTRY) },
    resolveId: { filter: { id: /^\/standalone-entry\.js$/ }, handler: () => ENTRY },
    load: { filter: { id: /^\/standalone-entry\.js$/ }, handler: entryCode },
    transform: {
      filter: { id: /\.tsx?$/, code: 'new Worker(' },
      handler(code, id) {
        if (code.replace(NEW_WORKER, '').includes('new Worker('))
          this.error(`${id} must call new Worker(new URL('FILE', import.meta.url), { type: 'module', name: 'NAME' })`)
        return code.replace(NEW_WORKER, "new Worker(mesoscopeFile.scriptUrl, { name: '$2' })")
      },
    },
  }
}
