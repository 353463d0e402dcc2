import { expect, it } from 'vitest'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { withSubmits } from '#model/import/submits.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import type { Session } from '#store/session/session.ts'
import { marathonViewAtCursor } from './predictResponse.ts'

it("an app in a DC/OS cluster is validated against the existing apps, although their role differs from Marathon's default", () => {
  const app = { id: '/web', cmd: 'sleep 60' }
  const scenario = parseScenario({ ...withSubmits(DCOS_CLUSTER, [{ do: 'submitApp', app }]), untilMs: 4000 })
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const { trace } = simulate(scenario.value)
  const branches = { main: { trace, scenario: scenario.value } }
  const session = { current: 'main', branches, cursor: { ordinal: trace.count - 1 } } as unknown as Session
  expect(marathonViewAtCursor(session, 'marathon').apps).toMatchObject([{ id: '/web', role: 'slave_public' }])
})
