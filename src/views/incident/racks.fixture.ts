/** A team's cluster: twelve hosts in three racks, six apps, and then one incident. */
import { API } from './twoApps.fixture.ts'

const framework = 'marathon'
const resources = 'cpus:4;mem:8192;disk:20000;ports:[31000-32000]'
const { healthChecks } = API
const UNIQUE = [['hostname', 'UNIQUE']]

const docker = (image: string) => ({ container: { type: 'DOCKER', docker: { image } } })
const app = (name: string, fields: object) => ({ id: `/${name}`, ...docker(`${name}:1`), ...fields })
const APPS = [
  app('db', { cpus: 2, mem: 4096, instances: 1, healthChecks }),
  app('cache', { cpus: 1, mem: 1024, instances: 2 }),
  app('api', { cpus: 1, mem: 1024, instances: 6, healthChecks, constraints: UNIQUE }),
  app('web', { cpus: 0.5, mem: 512, instances: 6, healthChecks, constraints: [['rack', 'GROUP_BY', '3']] }),
  app('worker', { cpus: 1, mem: 512, instances: 8 }),
  app('proxy', { cpus: 0.5, mem: 256, instances: 3, constraints: UNIQUE }),
]
const DEPENDENCIES = [[], [], ['/shop/db', '/shop/cache'], ['/shop/api']]
const SHOP = {
  id: '/shop',
  apps: DEPENDENCIES.map((dependencies, k) => ({ ...APPS[k], id: `/shop${APPS[k].id}`, dependencies })),
}

export const FAULT_MS = 180_000

const request = (name: string, fields: object, atMs = FAULT_MS) => ({ atMs, do: name, framework, ...fields })

/** One action for each host, by default those of rack a. */
export const onHosts = (atMs: number, name: string, hosts = ['a-1', 'a-2', 'a-3', 'a-4']) =>
  hosts.map((agent) => ({ atMs, do: name, ...(name.endsWith('Link') ? { between: ['master', agent] } : { agent }) }))

export function threeRacks(...incident: readonly (object | readonly object[])[]) {
  return {
    version: 1,
    seed: 2,
    agents: ['a', 'b', 'c'].map((rack) => ({ id: rack, count: 4, resources, attributes: { rack } })),
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions: [...APPS.map((one, k) => request('submitApp', { app: one }, 10_000 + 20_000 * k)), ...incident.flat()],
    untilMs: 480_000,
  }
}

export const RACK_RUNS = {
  drain: threeRacks(onHosts(FAULT_MS, 'drainAgent', ['a-1'])),
  group: { ...threeRacks(), actions: [request('submitGroup', { group: SHOP })] },
  'host-off': threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-1'])),
  'host-reboot': threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-1']), onHosts(220_000, 'restartAgent', ['a-1'])),
  'master-failover': threeRacks({ atMs: FAULT_MS, do: 'crashMaster' }, { atMs: 200_000, do: 'restartMaster' }),
  'rack-back': threeRacks(onHosts(FAULT_MS, 'powerOff'), onHosts(330_000, 'restartAgent')),
  'rack-cut': threeRacks(onHosts(FAULT_MS, 'cutLink'), onHosts(300_000, 'healLink')),
  'rack-off': threeRacks(onHosts(FAULT_MS, 'powerOff')),
  'scale-out': threeRacks(request('scaleApp', { app: '/worker', instances: 16 })),
  'submit-all': { ...threeRacks(), actions: APPS.map((one) => request('submitApp', { app: one })) },
  'too-many': threeRacks(request('scaleApp', { app: '/api', instances: 14 })),
  upgrade: threeRacks(request('updateApp', { app: { id: '/api', ...docker('api:2') } })),
}

const rackOff = RACK_RUNS['rack-off']
const afterPowerOff = (host: string) => threeRacks(onHosts(170_000, 'powerOff', [host]), onHosts(FAULT_MS, 'powerOff'))
const BUILDS = { id: 'builds', kind: 'batch', tasks: [{ id: 'build', count: 8, cpus: 1, mem: 256 }] }

/** Other groups of hosts, and groups whose hosts do not all fare alike. */
export const RACK_VARIANTS = {
  zone: {
    ...rackOff,
    agents: rackOff.agents.map((one) => ({
      ...one,
      attributes: { rack: one.id, zone: one.id === 'c' ? 'west' : 'east' },
    })),
    actions: [...rackOff.actions, ...onHosts(FAULT_MS, 'powerOff', ['b-1', 'b-2', 'b-3', 'b-4'])],
  },
  'two-hosts': threeRacks(onHosts(FAULT_MS, 'powerOff', ['a-1', 'b-2'])),
  'first-dead': afterPowerOff('a-1'),
  'second-dead': afterPowerOff('a-2'),
  'rack-drain': threeRacks(onHosts(FAULT_MS, 'drainAgent')),
  'rack-gone': threeRacks(onHosts(FAULT_MS, 'markAgentGone')),
  'rack-crash': threeRacks(onHosts(FAULT_MS, 'crashAgent')),
  batch: { ...rackOff, frameworks: [...rackOff.frameworks, BUILDS] },
  'one-back': threeRacks(onHosts(FAULT_MS, 'powerOff'), onHosts(200_000, 'restartAgent', ['a-1'])),
  'mixed-restart': threeRacks(
    onHosts(FAULT_MS, 'powerOff', ['a-1', 'a-2']),
    onHosts(FAULT_MS, 'crashAgent', ['a-3', 'a-4']),
    onHosts(200_000, 'restartAgent'),
  ),
}
