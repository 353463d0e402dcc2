import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseAttributeValue, valueInMesos } from './attributes.ts'
import { attributeJson } from './scheduler/events.ts'

it.each([
  ['Ubuntu 22.04', 'Ubuntu22.04', 'text'],
  ['22.10', '22.1', 'scalar'],
  ['1e3', '1000', 'scalar'],
  ['1 000', '1000', 'scalar'],
  ['-1.50', '-1.50', 'text'],
  ['0x10de', '0x10de', 'text'],
  ['1e999', '1e999', 'text'],
  ['f(x)', 'f(x)', 'text'],
  ['[11-20, 1-10]', '[1-20]', 'ranges'],
  ['[7-9,1-5,2-3]', '[1-5,7-9]', 'ranges'],
  ['[1,0x10]', '[1-16]', 'ranges'],
  ['[]', '[]', 'ranges'],
])('an agent reads %s as %s', (written, value, type) => {
  expect([valueInMesos(written), parseAttributeValue(value).type]).toEqual([value, type])
})

it.each(['[ssd,hdd]', '{ssd,hdd}', '[1-5,7]', 'a[0]', 'a{b}', 'a)', ' ', '1e-320'])(
  'an agent refuses %j',
  (written) => {
    expect(valueInMesos(written)).toBeNull()
  },
)

it('reads its own result unchanged', async () => {
  const isStable = (written: string): void => {
    const value = valueInMesos(written)
    if (value !== null) expect(valueInMesos(value)).toBe(value)
  }
  const texts = fc.oneof(fc.stringMatching(/^[\d .e+x[\]{},-]{1,8}$/), fc.stringMatching(/^\[(\d\d?-\d\d?,){1,4}\]$/))
  await fc.assert(fc.property(texts, isStable), { seed: 1, numRuns: 500 })
})

it('gives ranges their type in an offer', () => {
  expect(attributeJson('vlan', '[1-5, 7-7]')).toEqual({
    name: 'vlan',
    type: 'RANGES',
    ranges: {
      range: [
        { begin: 1, end: 5 },
        { begin: 7, end: 7 },
      ],
    },
  })
})
