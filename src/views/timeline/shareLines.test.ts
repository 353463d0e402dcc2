import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { expect, it } from 'vitest'
import { shareLines } from './shareLines.ts'
import { seenRun, seenUntil } from './timeline.fixture.ts'

const resources = 'cpus:4;mem:4096;ports:[31000-32000]'

/** Marathon's share at the end, long after it has suppressed offers. */
function finalShare(...actions: NonNullable<ScenarioDocument['actions']>) {
  const app = { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 128 }
  const run = seenRun({
    version: 1,
    agents: [{ id: 'agent-1', resources }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 3000, do: 'submitApp', framework: 'marathon', app }, ...actions],
    untilMs: 60_000,
  })
  return shareLines(run)[0]?.steps.at(-1)?.[1]
}

it('halves the share of an idle framework when the cluster doubles', () => {
  expect(finalShare()).toBe(0.25)
  expect(finalShare({ atMs: 30_000, do: 'addAgent', agent: { id: 'agent-2', resources } })).toBe(0.125)
})

it('keeps the share of an idle framework through a restart of the master', () => {
  expect(finalShare({ atMs: 30_000, do: 'crashMaster' }, { atMs: 31_000, do: 'restartMaster' })).toBe(0.25)
})

it('rises task by task, without the spikes of answered offers', () => {
  const run = seenRun(TWO_FRAMEWORKS)
  const percents = (at: number) =>
    shareLines(seenUntil(run, at)).map(({ steps }) => [...new Set(steps.map(([, share]) => Math.round(share * 100)))])
  expect(percents(3005).toSorted()).toEqual([
    [0, 22, 44],
    [0, 33],
  ])
  expect(percents(6900).toSorted()).toEqual([
    [0, 22, 44, 67],
    [0, 33, 67],
  ])
})
