/**
 * Agents that are disconnected or in maintenance, and schedulers that are slow, have lost their id, or share the
 * cluster with a framework that keeps its offers.
 */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, batch, frameworks, marathon, row } from './table.fixture.ts'

const web = { app: '/web' }
const jobs = { framework: 'jobs' }
const app = (atMs: number, more: object = {}) => submit(atMs, { id: '/web', cpus: 1, ...more })
const FORGETS = [
  act(20_000, 'crashScheduler', { framework: 'jobs' }),
  act(30_000, 'restartScheduler', { framework: 'jobs', forgets: true }),
]
const maintained = (agent: string, startMs: number, atMs = 5000) => act(atMs, 'scheduleMaintenance', { agent, startMs })
const storm = { id: 'storm', kind: 'hoarder' }
const onBoth = { instances: 2, constraints: [['hostname', 'UNIQUE']] }

export const AWAY = [
  row(
    'sent to an agent whose link has just been cut',
    cluster([agents(2)], [act(9000, 'cutLink', { between: ['n-1', 'master'] }), app(9200, onBoth)]),
    web,
    20,
    'Unreachable',
    { how: 'launching', agent: 'n-1', does: 'healAndRestartAgent' },
  ),
  row(
    'the launch is lost, and its agent is there',
    cluster(
      [agents(2)],
      [act(1900, 'loseNext', { from: 'master', to: 'n-1', name: 'RunTaskMessage' }), app(2000, onBoth)],
    ),
    web,
    40,
    'Starting',
    { how: 'unheard', does: 'restartApp' },
  ),
  row(
    'tasks of the last registration have the same ids, and keep their cpus',
    cluster(
      [agents(1)],
      FORGETS,
      frameworks(
        batch('other', []),
        batch('jobs', [{ id: 't', count: 3, runMs: null }], { failoverTimeoutMs: 604_800_000 }),
      ),
    ),
    jobs,
    40,
    'ClusterFull',
    { does: 'addAgentLike' },
  ),
  row(
    'tasks of the last registration were killed, and another framework was faster',
    cluster(
      [agents(1)],
      FORGETS,
      frameworks(
        batch('jobs', [{ id: 't', cpus: 3, runMs: null }]),
        batch('other', [{ id: 'x', cpus: 4, runMs: null }]),
      ),
    ),
    jobs,
    40,
    'ClusterFull',
    { does: 'addAgentLike' },
  ),
  row(
    'Marathon is slower than the offer timeout',
    cluster([agents(1)], [app(2000)], {
      master: { offerTimeoutMs: 2000 },
      ...frameworks(marathon({ callbackMs: 4000 })),
    }),
    web,
    40,
    'NoOffers',
    { how: 'expires', does: 'fasterScheduler' },
  ),
  row(
    'a Marathon that reads each message for 2 s never catches up',
    cluster([agents(1)], [app(2000)], frameworks(marathon({ callbackMs: 2000 }))),
    web,
    90,
    'NoOffers',
    { how: 'slow', does: 'fasterScheduler' },
  ),
  row(
    'another framework holds all offers, and no agent has so much memory anyway',
    cluster([agents(2)], [app(8000, { mem: 9000 })], frameworks(storm, marathon())),
    web,
    30,
    'InsufficientMemory',
    { offered: '4096', does: 'addAgent' },
  ),
  row(
    'marathon#5435: the only agent with room is in maintenance',
    cluster([agents(1), { ...agents(1, 'cpus:0.1;mem:64'), id: 'tiny' }], [maintained('n', 6000), app(9000)]),
    web,
    40,
    'AgentsUnavailable',
    { agent: 'n', standing: 'maintenance', does: 'addAgentLike' },
  ),
  row(
    'maintenance is near, and Marathon keeps away from the agent before it',
    cluster(
      [agents(1)],
      [maintained('n', 100_000), app(9000)],
      frameworks(marathon({ flags: { drainingSeconds: 200 } })),
    ),
    web,
    40,
    'AgentsUnavailable',
    { standing: 'maintenance', does: 'addAgentLike' },
  ),
  row(
    'maintenance that is far away keeps nobody out',
    cluster([agents(1)], [maintained('n', 100_000), app(9000)]),
    web,
    40,
    null,
  ),
  row(
    'marathon#2414: the machine was taken down while the app ran there',
    cluster([agents(1)], [app(2000), maintained('n', 20_000, 15_000), act(20_000, 'startMaintenance', { agent: 'n' })]),
    web,
    60,
    'AgentsUnavailable',
    { standing: 'down', does: 'addAgentLike' },
  ),
  row(
    'the maintenance is over, and nobody has started the agent',
    cluster(
      [agents(1)],
      [
        maintained('n', 100, 50),
        act(1000, 'startMaintenance', { agent: 'n' }),
        act(20_000, 'stopMaintenance', { agent: 'n' }),
      ],
      frameworks(batch('jobs', [{ id: 't', atMs: 5000 }])),
    ),
    jobs,
    40,
    'AgentsUnavailable',
    { standing: 'down', does: 'restartAgent' },
  ),
  row(
    'all agents are in maintenance, and none is large enough anyway',
    cluster([agents(2)], [maintained('n-1', 6000), maintained('n-2', 6000), app(9000, { cpus: 6 })]),
    web,
    40,
    'InsufficientCpus',
    { offered: '4', does: 'addAgent' },
  ),
  row(
    'a role with a guarantee is asked first every second, and has nothing to run',
    cluster([agents(1)], [], {
      roles: { dev: { quota: { guarantees: 'cpus:1', limits: 'cpus:4' } } },
      ...frameworks(
        batch('idle', [], { roles: ['dev'], refuseMs: 0 }),
        batch('jobs', [{ id: 't', atMs: 5000 }], { refuseMs: 0 }),
      ),
    }),
    jobs,
    40,
    'HeldByOthers',
    { how: 'passed', framework: 'idle', does: 'longerDeclines' },
  ),
]
