import { expect, it } from 'vitest'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { agentViews, sumUsage } from './agents.ts'
import { withHeadroom } from './headroom.ts'

/** Eight CPUs. dev takes all that it can get, and prod has a guarantee of five. */
function cpusWith(prodTasks: number) {
  const team = (id: string, count: number) => ({
    id,
    kind: 'batch',
    role: id,
    startAtMs: 2000,
    refuseMs: id === 'prod' ? 0 : 5000,
    tasks: count > 0 ? [{ id, count, cpus: 1, mem: 64 }] : [],
  })
  const { trace, scenario, end } = runOf({
    version: 1,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
    roles: { prod: { quota: { guarantees: 'cpus:5' } } },
    frameworks: [team('dev', 20), team('prod', prodTasks)],
    untilMs: 20_500,
  })
  const moment = { trace, scenario, ordinal: end, at: 20_500 }
  const { unused, heldBackFor } = sumUsage(withHeadroom(moment, agentViews(moment)))
  return { unused: unused.cpus, heldBack: heldBackFor.map(([role, { cpus }]) => [role, cpus]) }
}

it.each([
  [0, { unused: 5, heldBack: [['prod', 5]] }],
  [3, { unused: 2, heldBack: [['prod', 2]] }],
  [5, { unused: 0, heldBack: [] }],
])('is what the allocator keeps from a waiting role while the guaranteed one runs %i tasks', (count, expected) => {
  expect(cpusWith(count)).toEqual(expected)
})
