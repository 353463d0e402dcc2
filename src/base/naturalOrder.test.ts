import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { naturalOrder } from './naturalOrder.ts'

it('sorts names of agents like the collator of English', async () => {
  const name = fc.stringMatching(/^[a-cA-C]{1,2}(-[1-9]\d{0,3}){0,2}$/)
  const { compare } = new Intl.Collator('en', { numeric: true })
  await fc.assert(
    fc.property(fc.array(name), (names) => {
      expect(names.toSorted(naturalOrder)).toEqual(names.toSorted(compare))
    }),
    { seed: 1 },
  )
})
