import { expect, it } from 'vitest'
import { dotKindOf, fieldGrid } from './field.ts'

it.each([300, 2000, 10_000, 50_000])('gives each of %i agents a place within the area', (count) => {
  const { pitch, columns, rows } = fieldGrid(count, 291, 220)
  expect(columns * rows).toBeGreaterThanOrEqual(count)
  expect(columns * pitch).toBeLessThanOrEqual(291)
  expect(rows * pitch).toBeLessThanOrEqual(220)
  expect(Math.floor(291 / (pitch + 1)) * Math.floor(220 / (pitch + 1))).toBeLessThan(count)
})

it.each([
  ['down', 1, ['a'], 'unavailable'],
  ['joining', 0, [], 'joining'],
  ['active', 1, ['b', 'a'], 'offeredToSubject'],
  ['active', 1, ['b'], 'used'],
  ['active', 0, ['b'], 'offered'],
  ['active', 0, [], 'free'],
])('draws an agent that is %s, with %i CPUs in use and offers to %j, as %s', (status, cpus, offers, kind) => {
  const agent = { status, used: { cpus, mem: 0 }, total: { cpus: 4, mem: 0 }, offeredTo: offers.map((id) => [id]) }
  expect(dotKindOf(agent, 'a')).toBe(kind)
})
