/**
 * Unusual cases: locked deployments, nested groups, volumes, several roles and constraints, slow starts, agents that
 * return with changes.
 */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, marathon, quota, row } from './table.fixture.ts'

const web = { app: '/web' }
const jobs = { framework: 'jobs' }
const app = (atMs: number, more: object = {}) => submit(atMs, { id: '/web', cpus: 1, ...more })
const rack = (id: string, value: string, resources?: string) => ({
  ...agents(1, resources),
  id,
  attributes: { rack: value },
})
const volume = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 500 } }] },
}
const checked = (healthyAfter: string) => ({
  env: { MESOSCOPE_HEALTHY_AFTER: healthyAfter },
  healthChecks: [
    {
      protocol: 'HTTP',
      portIndex: 0,
      gracePeriodSeconds: 10,
      intervalSeconds: 5,
      timeoutSeconds: 2,
      maxConsecutiveFailures: 3,
    },
  ],
})
const DISKS = 'cpus:4;mem:4096;disk:10000'
const PUBLIC = { ...agents(1, 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[1-32000]'), id: 'pub' }
const GPUS = frameworks(marathon({ flags: { enableFeatures: ['gpu_resources'] } }))

export const SHAPES = [
  row(
    'it is larger than every agent, and its program would never pass its health check',
    cluster([agents(2)], [app(2000, { cpus: 9, ...checked('never') })]),
    web,
    50,
    'InsufficientCpus',
    { does: 'dropHealthChecksAndAdd' },
  ),
  row(
    'it is larger than every agent, and its program starts more slowly than its health check allows',
    cluster([agents(2)], [app(2000, { cpus: 9, ...checked('40') })]),
    web,
    50,
    'InsufficientCpus',
    { does: 'longerGraceAndAdd' },
  ),
  row(
    'marathon#1481: the smaller demand was refused, for a deployment has the app locked',
    cluster([agents(1)], [app(2000, { cpus: 9 }), ask(20_000, 'updateApp', { app: { id: '/web', cpus: 1 } })]),
    web,
    50,
    'InsufficientCpus',
    { needed: '9', does: 'force' },
  ),
  row(
    'marathon#4335: scaled to more instances than there are hosts',
    cluster(
      [agents(3)],
      [app(2000, { constraints: [['hostname', 'UNIQUE']] }), ask(20_000, 'scaleApp', { app: '/web', instances: 5 })],
    ),
    web,
    50,
    'UnfulfilledConstraint',
    { does: 'addAgentLike' },
  ),
  row(
    'marathon#652: GROUP_BY over three racks, and one of them is full',
    cluster(
      [rack('a', '1'), rack('b', '2'), rack('c', '3', 'cpus:1;mem:4096')],
      [
        submit(2000, { id: '/full', cpus: 1, constraints: [['rack', 'IS', '3']] }),
        app(12_000, { instances: 3, constraints: [['rack', 'GROUP_BY', '3']] }),
      ],
    ),
    web,
    50,
    'UnfulfilledConstraint',
    { does: 'addAgentLike' },
  ),
  row(
    'a pattern for an attribute that no agent matches',
    cluster(
      [{ ...agents(3), attributes: { os: 'ubuntu16' } }],
      [app(2000, { constraints: [['os', 'LIKE', 'centos.*']] })],
    ),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'correctConstraint' },
  ),
  row(
    'CLUSTER holds all instances in one rack, which is full',
    cluster(
      [rack('a', '1', 'cpus:2;mem:4096'), rack('b', '2')],
      [app(2000, { instances: 3, constraints: [['rack', 'CLUSTER', '1']] })],
    ),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'dropConstraint' },
  ),
  row(
    'marathon#4292: a volume, and Marathon has no role',
    cluster([agents(1, DISKS)], [app(2000, volume)]),
    web,
    40,
    'NotDeployed',
    { how: 'refused', does: 'joinRole' },
  ),
  row(
    'marathon#5284: the agent that has the volume is away',
    cluster(
      [agents(2, DISKS)],
      [app(2000, volume), act(20_000, 'crashAgent', { agent: 'n-1' })],
      frameworks(marathon({ role: 'prod' })),
    ),
    web,
    200,
    'Unreachable',
    { how: 'volume', does: 'restartAgent' },
  ),
  row(
    'marathon#6070: Marathon waits five minutes before it starts another',
    cluster(
      [agents(1), { ...agents(1), id: 'spare', startAtMs: 50_000 }],
      [
        app(2000, { unreachableStrategy: { inactiveAfterSeconds: 300, expungeAfterSeconds: 600 } }),
        act(20_000, 'crashAgent', { agent: 'n' }),
      ],
    ),
    web,
    200,
    'Unreachable',
    { how: 'strategy', ms: 300_000, does: 'restartAgent' },
  ),
  row(
    'an app of a nested group, in a role with a limit',
    cluster(
      [agents(2)],
      [
        ask(2000, 'submitGroup', {
          group: { id: '/a', groups: [{ id: 'b', apps: [{ id: 'c', cmd: 'sleep 600', cpus: 2, instances: 3 }] }] },
        }),
      ],
      { ...quota('dev', 'cpus:4'), ...frameworks(marathon({ role: 'dev' })) },
    ),
    { app: '/a/b/c' },
    40,
    'QuotaLimit',
    { used: '4', does: 'raiseLimit' },
  ),
  row(
    'one instance is larger than the whole limit',
    cluster([agents(2)], [app(2000, { cpus: 3 })], {
      ...quota('dev', 'cpus:2'),
      ...frameworks(marathon({ role: 'dev' })),
    }),
    web,
    40,
    'QuotaLimit',
    { how: 'large', does: 'raiseLimit' },
  ),
  row(
    'most CPUs are guaranteed to two other roles',
    cluster([agents(2)], [app(2000, { cpus: 2 })], {
      roles: {
        a: { quota: { guarantees: 'cpus:4', limits: 'cpus:4' } },
        b: { quota: { guarantees: 'cpus:3', limits: 'cpus:3' } },
      },
    }),
    web,
    40,
    'Headroom',
    { others: 'a, b', does: 'addAgentLike' },
  ),
  row(
    'a framework in two roles, and all agents are of a third',
    cluster([PUBLIC], [], frameworks(batch('jobs', [{ id: 't' }], { roles: ['dev', 'qa'] }))),
    jobs,
    30,
    'OtherRole',
    { others: 'slave_public', does: 'joinRole' },
  ),
  row(
    'another framework has reserved most of the agent',
    cluster(
      [agents(1)],
      [act(1000, 'reserve', { agent: 'n', role: 'kafka', resources: 'cpus:3;mem:3000' }), app(2000, { cpus: 2 })],
    ),
    web,
    40,
    'OtherRole',
    { others: 'kafka', does: 'unreserve' },
  ),
  row(
    'Marathon takes unreserved resources unless an app says otherwise',
    cluster(
      [PUBLIC],
      [app(2000)],
      frameworks(marathon({ role: 'slave_public', flags: { acceptedResourceRolesDefaultBehavior: 'unreserved' } })),
    ),
    web,
    40,
    'UnfulfilledRole',
    { offered: 'slave_public', does: 'takeRole' },
  ),
  row(
    'the service port of an app is in use by another',
    cluster(
      [agents(1, 'cpus:4;mem:4096;ports:[80-90]')],
      [
        submit(2000, { id: '/nginx', portDefinitions: [{ port: 80 }], requirePorts: true }),
        app(12_000, { portDefinitions: [{ port: 80 }], requirePorts: true }),
      ],
    ),
    web,
    40,
    'InsufficientPorts',
    { how: 'taken', does: 'anyPort' },
  ),
  row(
    'the only GPU is in use',
    cluster(
      [agents(1, 'cpus:8;mem:8192;gpus:1')],
      [submit(2000, { id: '/ml', gpus: 1, cpus: 1 }), app(12_000, { gpus: 1 })],
      GPUS,
    ),
    web,
    40,
    'InsufficientGpus',
    { does: 'addAgentLike' },
  ),
  row(
    'the agent comes back with fewer resources',
    cluster(
      [agents(1)],
      [
        app(2000, { cpus: 3 }),
        act(20_000, 'crashAgent', { agent: 'n' }),
        act(22_000, 'restartAgent', { agent: 'n', newId: true, rebooted: true, resources: 'cpus:2;mem:2048' }),
      ],
    ),
    web,
    60,
    'InsufficientCpus',
    { offered: '2', does: 'ask' },
  ),
  row(
    'the agent comes back under a new id, and the app runs there again',
    cluster(
      [agents(1)],
      [app(2000), act(20_000, 'crashAgent', { agent: 'n' }), act(22_000, 'restartAgent', { agent: 'n', newId: true })],
    ),
    web,
    50,
    null,
  ),
  row(
    'marathon#1095: its framework was torn down, and the new process is refused',
    cluster(
      [agents(1)],
      [app(2000), act(20_000, 'teardown', { framework: 'marathon' }), ask(30_000, 'restartScheduler', {})],
    ),
    web,
    60,
    'SchedulerGone',
    { how: 'removed', does: 'restartAnewAndSubmit' },
  ),
  row(
    'a batch framework that an operator tore down',
    cluster(
      [agents(1)],
      [act(5000, 'teardown', { framework: 'jobs' })],
      frameworks(batch('jobs', [{ id: 't', atMs: 8000, runMs: null }])),
    ),
    jobs,
    40,
    'SchedulerGone',
    { how: 'removed', does: 'restartAnew' },
  ),
  row(
    'an image that takes minutes, for several instances',
    cluster(
      [agents(2, undefined, { imagePullMs: 400_000 })],
      [app(2000, { instances: 3, container: { type: 'DOCKER', docker: { image: 'big/one' } } })],
    ),
    web,
    40,
    'Pulling',
  ),
  row(
    'it starts slowly, and its health check kills it before it is ready',
    cluster([agents(1)], [app(2000, checked('60'))]),
    web,
    50,
    'Unhealthy',
    { check: 'fails' },
  ),
]
