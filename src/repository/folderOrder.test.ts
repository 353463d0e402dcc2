import { describe, expect, it } from 'vitest'
import { importsOf, SOURCE_FILES, textOf } from './imports.fixture.ts'

const layerOf = (file: string) => file.split('/')[0]
const folderOf = (file: string) => file.split('/')[1]

/** The folders in the first column of the table in the layer's README. */
const orderOf = (layer: string) =>
  [...textOf(`${layer}/README.md`).matchAll(/^\| (`[^|]+)\|/gm)].flatMap(([, cell]) => cell.match(/[\w.]+/g))

function importsAgainstOrder(file: string, text?: string): string[] {
  const order = orderOf(layerOf(file))
  return importsOf(file, text)
    .filter((imported) => layerOf(imported) === layerOf(file))
    .filter((imported) => order.indexOf(folderOf(imported)) > order.indexOf(folderOf(file)))
    .map((imported) => `${file} imports ${imported}`)
}

describe.each(['facts', 'narration', 'views'])('the order in the README of %s', (layer) => {
  const files = SOURCE_FILES.filter((file) => layerOf(file) === layer)

  it('names each folder once', () => {
    expect(orderOf(layer).toSorted()).toEqual([...new Set(files.map(folderOf))].toSorted())
  })

  it('is kept by every import', () => {
    expect(files.flatMap((file) => importsAgainstOrder(file))).toEqual([])
  })
})

it.each(["import type { X } from '../why/x.ts'", "export { x } from '#facts/why/x.ts'", "import('../why/x.ts')"])(
  'refuses %s in the history',
  (text) => {
    expect(importsAgainstOrder('facts/history/a.ts', text)).toEqual(['facts/history/a.ts imports facts/why/x.ts'])
  },
)
