// Replaces modules with their values when the page is built, so that it does not load the code that computes them.
import { evaluate } from './evaluate.mjs'

/** Every export of these modules must be JSON. */
const MODULES = [/\/src\/ui\/story\/opening\/cards\.ts$/, /\/src\/sim\/components\/charts\.ts$/]

/** Browsers parse a large JSON string faster than an object literal. */
const exportOf = ([name, value]) => `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))})`

export function precompute() {
  return {
    name: 'precompute',
    load: {
      filter: { id: MODULES },
      async handler(id) {
        const values = await evaluate(id, (source) => this.addWatchFile(source))
        return { code: Object.entries(values).map(exportOf).join('\n'), map: { mappings: '' } }
      },
    },
  }
}
