import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { resultAt } from './result.ts'

const framework = 'marathon'
const broken = {
  id: '/web',
  env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
  healthChecks: [{ protocol: 'COMMAND', command: { value: 'false' } }],
}
const scale = (atMs: number) => ({ atMs, do: 'scaleApp', framework, app: '/web', instances: 4 })

function textsAt(times: readonly number[], ...later: object[]) {
  const actions = [...RUNNING_CLUSTER.actions, { atMs: 65_000, do: 'updateApp', framework, app: broken }, ...later]
  const scenario = scenarioOf({ ...RUNNING_CLUSTER, actions, untilMs: 150_000 })
  const { trace } = simulate(scenario)
  return times.map((at) => {
    const { after, headline, subject } = resultAt({ trace, scenario, ordinal: trace.ordinalAt(at), at }, WORDS)
    return { after, headline, subject: subject?.id }
  })
}

it('reports a request that an upgrade has locked out, and then the upgrade again', () => {
  const [refused, ...later] = textsAt([71_100, 80_000, 140_000], scale(70_000), scale(71_000))
  expect(refused.headline).toBe('Marathon rejects the request')
  expect(later).toEqual(textsAt([80_000, 140_000]))
})
