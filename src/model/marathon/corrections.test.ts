import { expect, it } from 'vitest'
import { applyPatch } from '../patch.ts'
import { EMPTY_CLUSTER } from './answer.ts'
import { correctDefinition, operationOf } from './corrections.ts'

const APP = { id: '/web', cmd: 'serve' }
const UNIQUE = ['hostname', 'UNIQUE']
const RACK = ['rack', 'IS', 'a']
const strategy = (minimumHealthCapacity: number, maximumOverCapacity?: number) => ({
  upgradeStrategy: { minimumHealthCapacity, ...(maximumOverCapacity !== undefined && { maximumOverCapacity }) },
})
const check = (more: object) => ({ healthChecks: [{ protocol: 'MESOS_HTTP', path: '/', portIndex: 0, ...more }] })
const ready = (more: object) => ({ portDefinitions: [{ name: 'http' }], readinessChecks: [more] })
const docker = (more: object) => ({ container: { docker: { image: 'a', ...more } } })

function corrected(definition: Record<string, unknown>) {
  const operations = correctDefinition(definition, EMPTY_CLUSTER).map((correction) => operationOf(correction))
  const patched = applyPatch(definition, operations)
  return patched.ok && patched.value
}

it.each([
  [strategy(0), strategy(0, 1)],
  [strategy(50, 0), strategy(0.5, 0)],
  [{ ...strategy(0), labels: { MARATHON_SINGLE_INSTANCE_APP: 'true' } }, strategy(0, 0)],
  [{ constraints: [RACK, [...UNIQUE, '']] }, { constraints: [RACK, UNIQUE] }],
  [{ constraints: UNIQUE }, { constraints: [UNIQUE] }],
  [{ constraints: ['hostname:UNIQUE', ['rack', 'GROUPBY', 2]] }, { constraints: [UNIQUE, ['rack', 'GROUP_BY', '2']] }],
  [{ constraints: [['a', 'LIKE', '('], ['b', 'LIKE', '('], UNIQUE] }, { constraints: [UNIQUE] }],
  [
    { cpus: '0.5', instances: '2', env: { A: 1, B: 'b' } },
    { cpus: 0.5, instances: 2, env: { A: '1', B: 'b' } },
  ],
  [check({ protocol: 'MESOS-HTTP' }), check({})],
  [check({ portIndex: 3 }), check({})],
  [check({ gracePeriodSeconds: -1 }), check({})],
  [
    { healthChecks: [{ protocol: 'COMMAND', command: 'ok' }] },
    { healthChecks: [{ protocol: 'COMMAND', command: { value: 'ok' } }] },
  ],
  [ready({ portName: 'web' }), ready({ portName: 'http' })],
  [{ portDefinitions: [{ port: 80, name: 'My_Port' }] }, { portDefinitions: [{ port: 80, name: 'my-port' }] }],
  [{ acceptedResourceRoles: ['*', 'other'] }, { acceptedResourceRoles: ['*'] }],
  [docker({ privileged: 'true' }), docker({ privileged: true })],
])('corrects %j', (refused, accepted) => {
  expect(corrected({ ...APP, ...refused })).toEqual({ ...APP, ...refused, ...accepted })
})

it('corrects a pod', () => {
  const pod = (constraint: object) => ({
    id: '/web',
    containers: [{ name: 'a', resources: { cpus: 1, mem: 32 }, exec: { command: { shell: 'serve' } } }],
    scheduling: { placement: { constraints: [{ fieldName: 'hostname', operator: 'UNIQUE', ...constraint }] } },
  })
  expect(corrected(pod({ value: '' }))).toEqual(pod({}))
})

it.each([[APP], [{ id: '/web' }], [{ ...APP, ...docker({ image: '' }) }], [{ ...APP, instances: -1 }]])(
  'leaves %j alone',
  (definition) => expect(correctDefinition(definition, EMPTY_CLUSTER)).toEqual([]),
)
