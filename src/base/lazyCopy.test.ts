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
