import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { decideForceAlone } from './force.ts'

const framework = 'marathon'
const submit = (id, cpus) => ({ atMs: 2000, do: 'submitApp', framework, app: { id, cmd: 'sleep 999', cpus } })
const scenario = scenarioOf({
  version: 1,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: framework, kind: 'marathon' }],
  actions: [submit('/shop/big', 99), submit('/other', 1)],
  untilMs: 8000,
})
const { trace } = simulate(scenario)
const moment = { trace, scenario, ordinal: trace.count - 1, at: 8000 }

it.each([
  [{ do: 'updateApp', app: { id: '/other', mem: 99 } }, null],
  [{ do: 'restartApp', app: '/other' }, null],
  [{ do: 'submitGroup', group: { id: '/bank' } }, null],
  [{ do: 'request', method: 'PUT', path: '/v2/pods/other' }, null],
  [{ do: 'updateApp', app: { id: '/shop/big', mem: 99 } }, 'upgrade'],
  [{ do: 'submitGroup', group: { id: 'shop' } }, 'upgrade'],
])('while %j is on its way, forcing a waiting app to scale abandons: %s', (earlier, abandons) => {
  const request = { do: 'scaleApp', framework, app: '/shop/big', instances: 0 }
  const decision = decideForceAlone(moment, request, [{ ...earlier, framework }])
  expect([decision.abandons, decision.request.force ?? false]).toEqual([abandons, abandons === null])
})
