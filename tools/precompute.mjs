// Replaces modules with their values when the page is built, so that it does not load the code that computes them.
import { evaluate } from './evaluate.mjs'

export const EXAMPLE_CARDS = /\/src\/ui\/story\/opening\/cards\.ts$/
export const STATE_CHARTS = /\/src\/sim\/components\/charts\.ts$/

/** Browsers parse a large JSON string faster than an object literal. */
const exportOf = ([name, value]) => `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))})`

/** Every export of the `modules` must be JSON. */
export function precompute(...modules) {
  return {
    name: 'precompute',
    load: {
      filter: { id: modules },
      async handler(id) {
        const values = await evaluate(id, (source) => this.addWatchFile(source))
        return { code: Object.entries(values).map(exportOf).join('\n'), map: { mappings: '' } }
      },
    },
  }
}
