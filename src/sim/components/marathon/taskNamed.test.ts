import { parseScenario } from '#model/scenario/parse.ts'
import { expect, it } from 'vitest'
import { simulate } from '../../simulate.ts'
import { MarathonRun, submit } from './marathon.fixture.ts'

function runTwoMarathons(...actions): MarathonRun {
  const scenario = parseScenario({
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: ['marathon', 'm2'].map((id) => ({ id, kind: 'marathon' })),
    actions: [submit(2000, { id: '/web', cmd: 'serve' }), ...actions],
    untilMs: 21_000,
  })
  return new MarathonRun(simulate(scenario.value).trace)
}

it('does not take an app’s task from another Marathon', () => {
  const run = runTwoMarathons({ atMs: 20_000, do: 'killTask', framework: 'm2', task: '/web' })
  expect(run.lives('web')[0]).toMatch(/Running$/)
  expect(run.records.findLast(({ type }) => type === 'action')).toMatchObject({ impossible: '/web has no task now' })
})

it('finds the only task of an app while two Marathons are down', () => {
  const run = runTwoMarathons(
    ...['marathon', 'm2'].map((framework) => ({ atMs: 15_000, do: 'crashScheduler', framework })),
    { atMs: 20_000, do: 'failTask', task: '/web' },
  )
  expect(run.records.filter(({ impossible }) => impossible)).toEqual([])
  expect(run.records.findLast(({ type }) => type === 'task')).toMatchObject({ state: 'TASK_FAILED' })
})
