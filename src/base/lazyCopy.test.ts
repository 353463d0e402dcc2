import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { lazyCopy } from './lazyCopy.ts'

function data() {
  const shared = { n: 1, list: [1, 2] }
  return {
    map: new Map([['a', shared]]),
    other: new Map([['b', shared]]),
    set: new Set([shared]),
    bytes: new Uint8Array(2),
  }
}

it.each([
  ['get', (map) => map.get('a')],
  ['values', (map) => [...map.values()][0]],
  ['iteration', (map) => [...map][0][1]],
  ['a new map', (map) => new Map(map).get('a')],
])('a value of a copied map that is reached by %s is a copy, and stays shared', (_, reach) => {
  const original = data()
  const copy = lazyCopy(original)
  reach(copy.map).list.push(3)
  copy.bytes[0] = 9
  expect(original).toEqual(data())
  expect(copy.other.get('b').list).toEqual([1, 2, 3])
  expect(copy.set.has(copy.map.get('a'))).toBe(true)
})

it('shares immutable objects with the original, also as values of a map', () => {
  const original = data()
  const copy = lazyCopy(original, (object) => 'list' in object)
  expect(copy.map).not.toBe(original.map)
  expect(copy.map.get('a')).toBe(original.map.get('a'))
  expect(copy.set.has(original.map.get('a'))).toBe(true)
})

it('does not read the values of a map that nobody asks for', () => {
  const trap = {
    get read() {
      throw new Error('read')
    },
  }
  const copy = lazyCopy(
    new Map([
      ['trap', trap],
      ['own', {}],
    ]),
  )
  const mine = {}
  copy.set('own', mine)
  expect(copy.get('own')).toBe(mine)
  expect([...copy.keys()]).toEqual(['trap', 'own'])
})

it('a copied map behaves like a map under any sequence of operations, and leaves its original alone', async () => {
  const key = fc.integer({ min: 0, max: 7 })
  const operation = fc.tuple(fc.constantFrom('get', 'has', 'set', 'set', 'delete', 'delete', 'keys', 'values'), key)
  const entries = () => new Map([1, 2, 3, 4].map((k) => [k, { k }]))
  const apply = (map, [name, k]) => {
    const result = map[name](k, { set: k })
    return [name === 'keys' || name === 'values' ? [...result] : name === 'set' ? null : result, map.size]
  }
  const property = fc.property(fc.array(operation, { maxLength: 20 }), (operations) => {
    const [original, plain] = [entries(), entries()]
    const copy = lazyCopy(original)
    for (const one of operations) expect(apply(copy, one)).toEqual(apply(plain, one))
    expect([[...copy], [...original]]).toEqual([[...plain], [...entries()]])
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})
