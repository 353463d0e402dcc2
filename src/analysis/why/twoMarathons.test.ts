import { explain } from '#facts/why/explain.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { planSearch } from './plan.ts'

it('explains and changes the app of the Marathon that was asked about', () => {
  const submit = (framework, atMs, cpus) => ({
    atMs,
    do: 'submitApp',
    framework,
    app: { id: '/web', cmd: 'serve', cpus },
  })
  const document = {
    version: 1,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-31009]' }],
    frameworks: ['first', 'second'].map((id) => ({ id, kind: 'marathon' })),
    actions: [submit('second', 2000, 9), submit('first', 3000, 1)],
  }
  const scenario = parseScenario(document).value
  const { trace } = simulate(scenario, { untilMs: 20_000 })
  const moment = { trace, scenario, at: 20_000, ordinal: trace.count - 1 }
  const explanation = explain(moment, { app: '/web', scheduler: 'second' })
  expect([explanation.why, explain(moment, { app: '/web', scheduler: 'first' }).why]).toEqual([
    'InsufficientCpus',
    null,
  ])
  const { problem } = planSearch(document, moment, explanation, { candidates: 10 })
  expect([problem.workload.framework, problem.settings.values.cpus]).toEqual(['second', 9])
})
