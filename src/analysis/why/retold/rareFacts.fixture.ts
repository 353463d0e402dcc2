/** Situations with the facts that none of the public reports has. */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, marathon, quota, type Retold, row } from './table.fixture.ts'

const WEB = { app: '/web' }
const GAME = { app: 'game' }
const web = (more: object = {}, atMs = 3000) => submit(atMs, { id: '/web', cpus: 0.5, ...more })
const withVolume = (persistent: object) => ({
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent }] },
})
const WITH_DISK = agents(1, 'cpus:4;mem:4096;disk:10000')
const IN_ROLE = frameworks(marathon({ role: 'data' }))
const FIXED_PORT = { requirePorts: true, portDefinitions: [{ port: 31_080 }] }
const UNIQUE = { instances: 2, constraints: [['hostname', 'UNIQUE']] }

/** /db keeps 3 of the 4 CPUs reserved while it is scaled to 0. */
const STOPPED_DB = [
  submit(3000, { id: '/db', cpus: 3, ...withVolume({ size: 100 }) }),
  ask(20_000, 'scaleApp', { app: '/db', instances: 0 }),
  web({ cpus: 2 }, 30_000),
]

function bcs(restartPolicy: object, spec: object, ...actions: readonly object[]) {
  const process = {
    kind: 'process',
    metadata: { name: 'game' },
    restartPolicy,
    spec: { procName: 'game', startCmd: './start.sh', pidFile: '/run/game.pid', ...spec },
  }
  const submission = act(3000, 'submitProcess', { framework: 'bcs', process })
  return cluster([WITH_DISK], [...actions, submission], frameworks({ id: 'bcs', kind: 'bcs' }))
}

const POWER_OFF = [web({ instances: 2 }), act(20_000, 'powerOff', { agent: 'n' })]
const REPORTED = { cpus: 8, lastUnusedOffers: [{ reason: ['InsufficientCpus'] }] }

export const RARE_FACTS: readonly Retold[] = [
  row(
    'refused for a misspelt value',
    cluster([agents(1)], [web({ killSelection: 'oldest-first' })]),
    WEB,
    10,
    'NotDeployed',
    { how: 'refused' },
  ),
  row(
    'launches go to a host without power',
    cluster([agents(1)], [...POWER_OFF, ask(30_000, 'scaleApp', { ...WEB, instances: 5 })]),
    WEB,
    60,
    'Unreachable',
    { count: 2 },
  ),
  row(
    'the only agent is too small, and has crashed',
    cluster([agents(1)], [web({ cpus: 99 }), act(20_000, 'crashAgent', { agent: 'n' })]),
    WEB,
    30,
    'InsufficientCpus',
    { unusable: 'unreachable' },
  ),
  row(
    'another app has the port',
    cluster([agents(1)], [submit(2000, { id: '/proxy', ...FIXED_PORT }), web(FIXED_PORT, 10_000)]),
    WEB,
    30,
    'InsufficientPorts',
    { how: 'taken' },
  ),
  row('Marathon has yet to ask for offers', cluster([agents(1)], [web()]), WEB, 4, 'OffersSuppressed', {
    how: 'revives',
  }),
  row(
    'tasks that will end hold the room',
    cluster(
      [agents(1)],
      [web({ cpus: 2 }, 10_000)],
      frameworks(marathon(), batch('ci', [{ id: 'job', cpus: 3, runMs: 60_000 }])),
    ),
    WEB,
    30,
    'InsufficientCpus',
    { turnover: 'ci' },
  ),
  row(
    'a delay grows',
    cluster([agents(1)], [web({ cmd: 'exit 1', backoffSeconds: 5, backoffFactor: 3 })]),
    WEB,
    40,
    'Backoff',
    { factor: 3 },
  ),
  row(
    'a restart policy is used up',
    bcs({ policy: 'OnFailure', maxtimes: 1 }, { simulate: { runMs: 5000, exitCode: 2 } }),
    GAME,
    60,
    'NotRescheduled',
    { maxtimes: 1 },
  ),
  row(
    'executors outlive their failed launches',
    bcs(
      { policy: 'OnFailure' },
      { resources: { limits: { cpu: 1, memory: 3900 } } },
      act(2000, 'crashDaemon', { agent: 'n' }),
    ),
    GAME,
    60,
    'InsufficientMemory',
    { executorsOn: 'n' },
  ),
  row(
    'no agent has a mount disk',
    cluster([WITH_DISK], [web(withVolume({ type: 'mount', size: 100 }))], IN_ROLE),
    WEB,
    30,
    'InsufficientDisk',
    { disk: 'mount' },
  ),
  row('it lacks CPUs and memory', cluster([WITH_DISK], [web({ cpus: 6, mem: 6144 })]), WEB, 30, 'InsufficientCpus', {
    alsoShort: 'mem:6144',
  }),
  row('a stopped app keeps its reservation', cluster([WITH_DISK], STOPPED_DB, IN_ROLE), WEB, 60, 'InsufficientCpus', {
    reservedOn: 'n',
  }),
  row(
    'that reservation fills the quota',
    cluster([{ ...WITH_DISK, count: 2 }], STOPPED_DB, { ...IN_ROLE, ...quota('data', 'cpus:4') }),
    WEB,
    60,
    'QuotaLimit',
    { reservedFor: '/db' },
  ),
  row(
    'the second host is deactivated',
    cluster([agents(2)], [act(2000, 'deactivateAgent', { agent: 'n-2' }), web(UNIQUE)]),
    WEB,
    30,
    'AgentsUnavailable',
    { excluded: 'n-1' },
  ),
  row(
    'the second host is cut off',
    cluster([agents(2)], [act(2000, 'crashAgent', { agent: 'n-2' }), web(UNIQUE)]),
    WEB,
    30,
    'UnfulfilledConstraint',
    { unreachable: 'n-2' },
  ),
  row(
    'a quota allows only some taskgroups',
    {
      ...bcs({}, { instance: 4, resources: { limits: { cpu: 2 } } }),
      agents: [{ ...WITH_DISK, count: 3 }],
      frameworks: [{ id: 'bcs', kind: 'bcs', role: 'games' }],
      ...quota('games', 'cpus:5'),
      seed: 4, // The rest of the quota is offered in pieces that are too small.
    },
    GAME,
    40,
    'QuotaLimit',
    { allowed: 1, missing: 3 },
  ),
  row(
    'one zone has its share, and the other is full',
    cluster(
      [
        { id: 'small', resources: 'cpus:0.5;mem:512', attributes: { zone: 'east' } },
        agents(1, undefined, { attributes: { zone: 'west' } }),
      ],
      [web({ instances: 4, constraints: [['zone', 'GROUP_BY', '2']] })],
    ),
    WEB,
    30,
    'UnfulfilledConstraint',
    { groups: 'west: 2, east: 1', fullGroup: 'west', eligible: 'small', lacks: 'cpus:0.5' },
  ),
  row(
    'the kill of a destroyed app cannot arrive',
    cluster(
      [agents(1)],
      [
        submit(2000, { id: '/old', cpus: 3 }),
        act(10_000, 'cutOneWay', { from: 'master', to: 'n' }),
        ask(15_000, 'destroyApp', { app: '/old' }),
        web({ cpus: 3 }, 20_000),
      ],
    ),
    WEB,
    40,
    'InsufficientCpus',
    { stopping: '/old', stoppingOn: 'n' },
  ),
  row('a real Marathon has given its reasons', cluster([agents(1)], [web(REPORTED)]), WEB, 30, 'InsufficientCpus', {
    reported: 'InsufficientCpus',
  }),
]
