import { expect, it } from 'vitest'
import { closestName } from './closest.ts'

const KNOWN = ['cpus', 'instances', 'instance', 'healthChecks']

it.each([
  ['CPU', 'cpus'],
  ['cp', null],
  ['instanses', 'instances'],
  ['instanse', 'instance'],
  ['xyhealthCheck', 'healthChecks'],
  ['healthyProbe', null],
])('%s is taken for %s', (name, meant) => expect(closestName(name, KNOWN)).toBe(meant))

it('allows no more edits than the caller does', () => {
  expect([3, 2].map((maxEdits) => closestName('xyhealthCheck', KNOWN, maxEdits))).toEqual(['healthChecks', null])
})
