import { expect, it } from 'vitest'
import { StringTable } from './stringTable.ts'

it('keeps all ids when it continues a table that holds a string twice', () => {
  const table = StringTable.continuing(['a', 'a', 'b'])
  expect([table.intern('b'), table.intern('c')]).toEqual([2, 3])
  expect(table.takeNew()).toEqual({ stringsFirst: 3, strings: ['c'] })
})
