import { expect, it } from 'vitest'
import { runToCompletion } from '#base/steps.ts'
import { explain } from '#facts/why/explain.ts'
import { FULL_BUDGET } from './budget.ts'
import { actionsRefusedByLock } from './changes/locked.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { runTo } from './forks.ts'
import { requiredUptimeMs } from './trialDurations.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { planSearch } from './plan.ts'

const AGENTS = [{ id: 'a', resources: 'cpus:2;mem:2048' }]
const WEB = { app: '/web' }

it('forces only the change that Marathon refused, also if its id has no slash', () => {
  const update = (id: string) => ({ atMs: 2500, do: 'updateApp', framework: 'marathon', app: { id, cpus: 1 } })
  const document = cluster(AGENTS, [submit(2000, { id: 'web', cpus: 3 }), update('web'), submit(2500, { id: 'db' })], {
    untilMs: 9000,
  })
  const moment = momentOf(document, 9000)
  const withoutBodies = runToCompletion(runTo(moment.scenario, WEB, 9000)).momentAt(9000)
  expect([moment, withoutBodies].map((one) => actionsRefusedByLock(document, one))).toEqual([[1], [1]])
  const { candidates } = planSearch(document, moment, explain(moment, WEB), FULL_BUDGET)
  expect(candidates[0].change.operations).toEqual([
    { op: 'add', path: '/actions/-', value: { ...update('web'), atMs: 9000, force: true } },
  ])
})

it.each([
  [5000, 8001],
  [7_200_000, 0],
])('asks an app that finished after %i ms to stay up for %i ms', (ranMs, expected) => {
  const appState = { id: '/web', failures: { kind: 'finished', ranMs } }
  expect(requiredUptimeMs({ moment: { scenario: { actions: [] }, at: 0 }, workload: { appState } })).toBe(expected)
})

it.each([
  [{ do: 'crashMaster' }, 40_000, ['restartMaster']],
  [{ do: 'crashScheduler', framework: 'batch' }, 15_000, ['restartScheduler', 'addAgentLike']],
])('restarts what %j took from a queue of batch tasks', (crash, at, parts) => {
  const tasks = [{ id: 'job', count: 12, cpus: 1, mem: 64, runMs: 25_000 }]
  const frameworks = [{ id: 'batch', kind: 'batch', failoverTimeoutMs: 600_000, tasks }]
  const document = cluster(AGENTS, [{ atMs: 12_000, ...crash }], { frameworks })
  const budget = { ...FULL_BUDGET, horizonMs: 15_000, nextEvents: 0 }
  const [fix] = explainWithFixes(document, momentOf(document, at), { framework: 'batch' }, budget).fixes
  expect([fix, ...(fix.also ?? [])].map(({ does }) => does)).toEqual(parts)
})
