import { expect, it } from 'vitest'
import { timesOfAnyChange } from './changeTimes.ts'
import { cluster, momentOf } from './incidents.fixture.ts'

it('lists the start and the end of a maintenance window that is cancelled later', () => {
  const actions = [
    { atMs: 3000, do: 'scheduleMaintenance', agent: 'a', startMs: 5123, durationMs: 1000 },
    { atMs: 8000, do: 'cancelMaintenance', agent: 'a' },
  ]
  const run = momentOf(cluster([{ id: 'a', resources: 'cpus:1;mem:64' }], actions, { untilMs: 9000 }), 9000)
  expect(timesOfAnyChange(run, 4000, 9000)).toEqual(expect.arrayContaining([5123, 6123]))
})
