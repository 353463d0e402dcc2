import { expect, it } from 'vitest'
import { cluster, read, submit } from '../overview/chapters.fixture.ts'
import { historyOf } from './history.ts'
import { serviceOutagesOf } from './service.ts'

const cut = (from: string) => ({ atMs: 30_000, do: 'cutLink', between: [from, 'agent-1'] })

function outagesOf(app: object, actions: readonly object[]) {
  const { trace, scenario, end } = read({
    ...cluster([submit(2000, { id: '/web', instances: 1, ...app }), ...actions]),
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    untilMs: 150_000,
  })
  const moment = { trace, scenario, ordinal: end, at: 150_000 }
  return serviceOutagesOf(historyOf(moment).workload('/web'), moment)
}

it('an instance serves while its probes are lost', () => {
  const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 10, timeoutSeconds: 2 }]
  expect(outagesOf({ healthChecks }, [cut('master'), cut('marathon')])).toEqual([])
})

it('a kill that cannot reach the agent begins no outage', () => {
  const kill = { atMs: 40_000, do: 'killTask', framework: 'marathon', task: '/web' }
  expect(outagesOf({}, [cut('master'), kill])).toEqual([])
})
