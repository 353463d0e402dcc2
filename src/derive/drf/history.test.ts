import { expect, it } from 'vitest'
import { overviewOfRun } from '../overview/overview.fixture.ts'
import { shareHistories } from './history.ts'

const resources = 'cpus:4;mem:4096;ports:[31000-32000]'

/** Marathon's share at the end, long after it has suppressed offers. */
function finalShare(...actions) {
  const app = { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 128 }
  const { trace, scenario, end } = overviewOfRun({
    version: 1,
    agents: [{ id: 'agent-1', resources }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 3000, do: 'submitApp', framework: 'marathon', app }, ...actions],
    untilMs: 60_000,
  })
  return shareHistories({ trace, scenario, ordinal: end, at: 60_000 }, 1)[0].steps.at(-1)[1]
}

it('halves the share of an idle framework when the cluster doubles', () => {
  expect(finalShare()).toBe(0.25)
  expect(finalShare({ atMs: 30_000, do: 'addAgent', agent: { id: 'agent-2', resources } })).toBe(0.125)
})

it('keeps the share of an idle framework through a restart of the master', () => {
  expect(finalShare({ atMs: 30_000, do: 'crashMaster' }, { atMs: 31_000, do: 'restartMaster' })).toBe(0.25)
})
