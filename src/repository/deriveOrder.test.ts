import { describe, expect, it } from 'vitest'
import { importsOf, SOURCE_FILES, textOf } from './imports.fixture.ts'

/** The folders and files in the first column of the README's table. */
const ORDER = [...textOf('derive/README.md').matchAll(/^\| (`[^|]+)\|/gm)].flatMap(([, cell]) => cell.match(/[\w.]+/g))

const isInDerive = (file: string) => file.startsWith('derive/')
const entryOf = (file: string) => file.split('/')[1]

function importsAgainstOrder(file: string, text?: string): string[] {
  return importsOf(file, text)
    .filter((imported) => isInDerive(imported) && ORDER.indexOf(entryOf(imported)) > ORDER.indexOf(entryOf(file)))
    .map((imported) => `${file} imports ${imported}`)
}

describe('the order in the README of derive', () => {
  const files = SOURCE_FILES.filter(isInDerive)

  it('names each folder and file once', () => {
    expect(ORDER.toSorted()).toEqual([...new Set(files.map(entryOf))].toSorted())
  })

  it('is kept by every import', () => {
    expect(files.flatMap((file) => importsAgainstOrder(file))).toEqual([])
  })

  it.each(["import type { X } from '../why/x.ts'", "export { x } from '#derive/why/x.ts'", "import('../why/x.ts')"])(
    'refuses %s in the history',
    (text) => {
      expect(importsAgainstOrder('derive/history/a.ts', text)).toEqual(['derive/history/a.ts imports derive/why/x.ts'])
    },
  )
})
