/**
 * Agents with room that are not offered: roles, quota, filters, other frameworks, disconnected agents, lost
 * messages.
 */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, marathon, quota, row } from './table.fixture.ts'

const web = { app: '/web' }
const jobs = { framework: 'jobs' }
const app = (atMs: number, more: object = {}) => submit(atMs, { id: '/web', cpus: 1, ...more })
const PUBLIC = { ...agents(1, 'cpus(slave_public):1;mem(slave_public):4096;ports(slave_public):[1-32000]'), id: 'pub' }
const tiny = { ...agents(1, 'cpus:0.1;mem:64'), id: 'tiny' }
const idle = Array.from({ length: 9 }, (_, n) => batch(`idle-${n}`, [], { startAtMs: 5000 }))

export const OFFERS = [
  row(
    'marathon#5234: the public agent is too small',
    cluster(
      [agents(3), PUBLIC],
      [app(2000, { cpus: 2, acceptedResourceRoles: ['slave_public'] })],
      frameworks(marathon({ role: 'slave_public' })),
    ),
    web,
    40,
    'InsufficientCpus',
    { agent: 'pub', does: 'ask' },
  ),
  row(
    'there is no public agent',
    cluster(
      [agents(3)],
      [app(2000, { acceptedResourceRoles: ['slave_public'] })],
      frameworks(marathon({ role: 'slave_public' })),
    ),
    web,
    40,
    'UnfulfilledRole',
    { does: 'anyRole' },
  ),
  row(
    'Yelp/paasta#757: agents are reserved before their maintenance',
    cluster(
      [agents(2)],
      [
        act(5000, 'reserve', { agent: 'n-1', role: 'maintenance', resources: 'cpus:4;mem:4096' }),
        act(5000, 'reserve', { agent: 'n-2', role: 'maintenance', resources: 'cpus:4;mem:4096' }),
        app(9000),
      ],
    ),
    web,
    40,
    'OtherRole',
    { others: 'maintenance', does: 'unreserve' },
  ),
  row(
    'reserved agents that have GPUs, too',
    cluster([agents(2, 'cpus(ml):4;mem(ml):4096;gpus(ml):1')], [app(2000)]),
    web,
    40,
    'OtherRole',
    { does: 'addAgent' },
  ),
  row(
    'apache/mesos#240: another app of the role has used the limit up',
    cluster([agents(5)], [submit(2000, { id: '/first', cpus: 4 }), app(12_000)], {
      ...quota('dev', 'cpus:4'),
      ...frameworks(marathon({ role: 'dev' })),
    }),
    web,
    40,
    'QuotaLimit',
    { used: '4', does: 'raiseLimit' },
  ),
  row(
    'the limit is reached, and the cluster is full',
    cluster([agents(1, 'cpus:2;mem:4096')], [app(2000, { instances: 4 })], {
      ...quota('dev', 'cpus:2'),
      ...frameworks(marathon({ role: 'dev' })),
    }),
    web,
    40,
    'QuotaLimit',
    { does: 'raiseAndAdd' },
  ),
  row(
    'a limit of a parent role does not bind its child',
    cluster([agents(2)], [app(2000, { instances: 2 })], {
      ...quota('eng', 'cpus:1'),
      ...frameworks(marathon({ role: 'eng/web' })),
    }),
    web,
    40,
    null,
  ),
  row(
    'two frameworks share the limit of their role',
    cluster([agents(5)], [], {
      ...quota('dev', 'cpus:4'),
      ...frameworks(
        batch('first', [{ id: 'a', cpus: 4 }], { roles: ['dev'] }),
        batch('jobs', [{ id: 'b' }], { roles: ['dev'], startAtMs: 5000 }),
      ),
    }),
    jobs,
    30,
    'QuotaLimit',
    { does: 'raiseLimit' },
  ),
  row(
    'mesos/storm#132: a framework forgets its offers',
    cluster([agents(2)], [app(8000)], frameworks({ id: 'storm', kind: 'hoarder' }, marathon())),
    web,
    30,
    'HeldByOthers',
    { framework: 'storm', does: 'offerTimeout' },
  ),
  row(
    'apache/spark#10924: many small frameworks are asked first',
    cluster(
      [agents(1, 'cpus:8;mem:8192')],
      [],
      frameworks(
        batch('jobs', [
          { id: 'a', cpus: 2 },
          { id: 'b', atMs: 15_000 },
        ]),
        ...idle,
      ),
    ),
    jobs,
    60,
    'HeldByOthers',
    { how: 'passed', does: 'longerDeclines' },
  ),
  row(
    'mesos/chronos#509: declined for long before there was work',
    cluster([agents(1)], [], frameworks(batch('jobs', [{ id: 't', atMs: 20_000 }], { refuseMs: 600_000 }))),
    jobs,
    40,
    'Filtered',
    { does: 'shorterDecline' },
  ),
  row(
    'jenkinsci/mesos-plugin#312: a scheduler slower than the offer timeout',
    cluster([agents(1)], [], {
      master: { offerTimeoutMs: 2000 },
      ...frameworks(batch('jobs', [{ id: 't', count: 3 }], { callbackMs: 4000 })),
    }),
    jobs,
    30,
    'NoOffers',
    { how: 'expires', does: 'longerOffers' },
  ),
  row(
    'an offer is lost on its way',
    cluster(
      [agents(1)],
      [act(0, 'loseNext', { from: 'master', to: 'driver:jobs', name: 'ResourceOffersMessage' })],
      frameworks(batch('jobs', [{ id: 't' }])),
    ),
    jobs,
    30,
    'NoOffers',
    { how: 'unanswered', does: 'offerTimeout' },
  ),
  row(
    'a framework that suppressed its offers',
    cluster(
      [agents(1)],
      [act(5000, 'suppress', { framework: 'jobs' })],
      frameworks(batch('jobs', [{ id: 't', atMs: 20_000 }])),
    ),
    jobs,
    40,
    'OffersSuppressed',
    { does: 'revive' },
  ),
  row(
    'agents with room are drained',
    cluster([agents(1), tiny], [act(5000, 'drainAgent', { agent: 'n' }), app(9000)]),
    web,
    40,
    'AgentsUnavailable',
    { standing: 'draining', does: 'reactivateAgent' },
  ),
  row(
    'an agent that was shut down does not count',
    cluster(
      [agents(2, 'cpus:2;mem:2048')],
      [app(2000, { cpus: 2, instances: 2 }), act(20_000, 'unregisterAgent', { agent: 'n-1' })],
    ),
    web,
    60,
    'InsufficientCpus',
    { does: 'restartAgent' },
  ),
  row(
    'an agent that is gone for good does not come back',
    cluster(
      [agents(2, 'cpus:2;mem:2048')],
      [app(2000, { cpus: 2, instances: 2 }), act(20_000, 'markAgentGone', { agent: 'n-1' })],
    ),
    web,
    60,
    'InsufficientCpus',
    { does: 'addAgentLike' },
  ),
  row(
    'a restarted master waits for its agents',
    cluster(
      [agents(4)],
      [
        act(10_000, 'crashAgent', { agent: 'n-1' }),
        act(10_000, 'crashAgent', { agent: 'n-2' }),
        act(11_000, 'crashMaster', {}),
        act(20_000, 'restartMaster', {}),
        app(40_000),
      ],
      quota('dev', 'cpus:9', 'cpus:1'),
    ),
    web,
    70,
    'NoOffers',
    { how: 'recovers', does: 'restartAgent' },
  ),
  row(
    'the master hears Marathon, and is not heard',
    cluster([agents(1)], [act(5000, 'cutOneWay', { from: 'master', to: 'marathon' }), app(9000)]),
    web,
    60,
    'MasterUnreachable',
    { how: 'cut', does: 'healAndRestart' },
  ),
  row(
    'mesos/elasticsearch#530: old tasks keep their cpus after a redeploy',
    cluster(
      [agents(2)],
      [act(15_000, 'crashScheduler', { framework: 'old' })],
      frameworks(
        batch('old', [{ id: 'x', cpus: 4, count: 2 }], { failoverTimeoutMs: 604_800_000 }),
        batch('jobs', [{ id: 'y' }], { startAtMs: 20_000 }),
      ),
    ),
    jobs,
    50,
    'ClusterFull',
    { abandoned: 'old', does: 'removeAbandoned' },
  ),
  row(
    'a Marathon that lost its store registers anew',
    cluster(
      [agents(1)],
      [
        app(2000, { cpus: 4 }),
        ask(20_000, 'crashScheduler', {}),
        ask(22_000, 'restartScheduler', { forgets: true }),
        app(30_000, { cpus: 4 }),
      ],
    ),
    web,
    60,
    'InsufficientCpus',
    { does: 'addAgentLike' },
  ),
]
