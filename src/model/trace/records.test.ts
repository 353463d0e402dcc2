import { expect, it } from 'vitest'
import { RECORD, RECORD_TYPES } from './records.ts'

it('finds each record type by its number', () => {
  expect(RECORD_TYPES.map((type) => RECORD[type])).toEqual([...RECORD_TYPES.keys()])
})
