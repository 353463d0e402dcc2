import { expect, it } from 'vitest'
import { parseStoredFields } from './useDraft.ts'

it('fields of a stored draft are used if they have the type of the form’s field', () => {
  const first = { id: '/web', count: '2', force: false }
  expect(parseStoredFields('{"count":"7","force":true}', first)).toEqual({ id: '/web', count: '7', force: true })
  expect(parseStoredFields('{"id":3,"force":"yes","more":1}', first)).toEqual(first)
  for (const text of ['', '{', '[]', 'null', '"x"']) expect(parseStoredFields(text, first)).toEqual(first)
})
