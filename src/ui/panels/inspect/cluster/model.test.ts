import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { clusterModel } from './model.ts'

it('shows the fit of the selected app, even if the list of waiting apps leaves it out', () => {
  const framework = 'marathon'
  const apps = ['/a', '/b', '/c', '/d'].map((id) => ({ id, cmd: 'sleep 1000', cpus: 8, mem: 64 }))
  const { value: scenario } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions: apps.map((app) => ({ atMs: 1000, do: 'submitApp', framework, app })),
    untilMs: 10_000,
  })
  const { trace } = simulate(scenario)
  const moment = { trace, scenario, ordinal: trace.count - 1, at: 10_000 }
  expect(clusterModel(moment, null)).toMatchObject({ moreWaiting: 1, fit: { owner: { app: '/d' } } })
  expect(clusterModel(moment, { framework, app: '/a' }).fit.owner.app).toBe('/a')
})
