import { parseScenario } from '#model/scenario/parse.ts'
import { expect, it } from 'vitest'
import { simulate } from '../../simulate.ts'
import { MarathonRun, submit } from './marathon.fixture.ts'

it('does not take an app’s task from another Marathon', () => {
  const scenario = parseScenario({
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: ['marathon', 'm2'].map((id) => ({ id, kind: 'marathon' })),
    actions: [
      submit(2000, { id: '/web', cmd: 'serve' }),
      { atMs: 20_000, do: 'killTask', framework: 'm2', task: '/web' },
    ],
    untilMs: 21_000,
  })
  const run = new MarathonRun(simulate(scenario.value).trace)
  expect(run.lives('web')[0]).toMatch(/Running$/)
  expect(run.records.findLast(({ type }) => type === 'action')).toMatchObject({ impossible: '/web has no task now' })
})
