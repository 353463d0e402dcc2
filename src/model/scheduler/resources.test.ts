import { makeRng, nextInt } from '#base/rng.ts'
import { expect, it } from 'vitest'
import { containsResources, resourcesOf } from '../resources.ts'
import { readResources, resourcesProtobuf } from './resources.ts'

it('keeps the id and the path of a volume, whatever their characters', () => {
  const rng = makeRng(1, 'volumes')
  const pieces = [...'a0:;,[](){}% ', '%3a']
  const text = () => Array.from({ length: 5 }, () => pieces[nextInt(rng, 0, pieces.length - 1)]).join('')
  for (const [id, path] of [['pg:0', 'data'], ...Array.from({ length: 200 }, () => [text(), text()])]) {
    const disk = { persistence: { id }, volume: { mode: 'RW', container_path: path } }
    const read = readResources([], [{ name: 'disk', scalar: { value: 100 }, role: 'db', disk }])
    expect(resourcesProtobuf(resourcesOf(read))).toMatchObject([{ disk }])
  }
})

it('reads a set as something that an agent lacks', () => {
  const errors: string[] = []
  const read = readResources(errors, [{ name: 'bugs', type: 'SET', set: { item: ['a'] } }])
  expect(errors).toEqual([])
  expect(containsResources(resourcesOf('cpus:4'), resourcesOf(read))).toBe(false)
})
