import { Window } from 'happy-dom'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { runInThisContext } from 'node:vm'

const script = readFileSync(createRequire(import.meta.url).resolve('@mermaid-js/tiny'), 'utf8')

// Mermaid needs a window while it loads (for DOMPurify), and to check the colour of a box.
const window = new Window()
Object.assign(globalThis, { window })

// Its small build cannot be imported: it is a classic script that defines a global.
const loaded = runInThisContext(`${script}\nmermaid`)

Reflect.deleteProperty(globalThis, 'window')

/** Mermaid itself. */
export const mermaid = {
  async parse(text: string): Promise<unknown> {
    Object.assign(globalThis, { window })
    return loaded.parse(text).finally(() => Reflect.deleteProperty(globalThis, 'window'))
  },
}
