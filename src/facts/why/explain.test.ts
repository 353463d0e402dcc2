// @module-tag long
import { describe, expect, it } from 'vitest'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { explain } from './explain.ts'

const ONE = [{ id: 'a', resources: 'cpus:4;mem:4096' }]
const TWO = [...ONE, { id: 'b', resources: 'cpus:1;mem:1024' }]
const WEB = submit(20_000, { id: '/web', cpus: 2 })
const act = (atMs: number, action: object) => ({ atMs, ...action })
const jobs = (more: object) => ({ id: 'jobs', kind: 'batch', tasks: [{ id: 't', cpus: 2 }], ...more })
const marathon = (more: object = {}) => ({ id: 'marathon', kind: 'marathon', ...more })

/** Title, scenario, subject, seconds, cause, and some of its facts. */
type Row = readonly [
  title: string,
  document: ScenarioDocument,
  subject: Subject,
  at: number,
  why: string,
  facts?: object,
]

const web = { app: '/web' }
const CAUSES: readonly Row[] = [
  ['the app was never submitted', cluster(ONE, []), web, 20, 'NotDeployed'],
  [
    'the framework starts later',
    cluster(ONE, [], { frameworks: [jobs({ startAtMs: 30_000 })] }),
    { framework: 'jobs' },
    20,
    'NotDeployed',
  ],
  [
    'an inactive instance on a lost agent still occupies its rack',
    cluster(
      ['a', 'b'].map((id) => ({
        id,
        resources: 'cpus:4;mem:4096',
        attributes: { rack: 'r1' },
        startAtMs: id === 'a' ? 0 : 15_000,
      })),
      [
        submit(2000, {
          id: '/web',
          constraints: [['rack', 'UNIQUE']],
          unreachableStrategy: { inactiveAfterSeconds: 0, expungeAfterSeconds: 600 },
        }),
        act(20_000, { do: 'crashAgent', agent: 'a' }),
      ],
      { master: { agentPingTimeoutMs: 2000, maxAgentPingTimeouts: 2 } },
    ),
    web,
    50,
    'UnfulfilledConstraint',
  ],
  [
    'the scheduler crashed',
    cluster(ONE, [submit(2000, { id: '/web' }), act(20_000, { do: 'crashScheduler', framework: 'marathon' })]),
    web,
    40,
    'SchedulerGone',
    { how: 'ended' },
  ],
  [
    'its program failed, and the delay goes on',
    cluster(ONE, [submit(2000, { id: '/web', cmd: 'exit 3' })]),
    web,
    42,
    'Backoff',
    { message: 'Command exited with status 3' },
  ],
  [
    'its program failed, and the next offer has not come since the delay',
    cluster(ONE, [submit(2000, { id: '/web', cmd: 'exit 3' })]),
    web,
    45,
    'Backoff',
    { how: 'over', message: 'Command exited with status 3' },
  ],
  [
    'small instances took the agent that is large enough',
    cluster(TWO, [submit(2000, { id: '/small', cpus: 1, instances: 4 }), submit(20_000, { id: '/web', cpus: 4 })]),
    web,
    40,
    'InsufficientCpus',
    { busy: 'a' },
  ],
  ['there is no master', cluster(ONE, [act(15_000, { do: 'crashMaster' }), WEB]), web, 40, 'MasterGone'],
  [
    'scheduler and master do not reach each other, in one direction',
    cluster(ONE, [act(15_000, { do: 'cutOneWay', from: 'marathon', to: 'master' }), WEB]),
    web,
    40,
    'MasterUnreachable',
    { how: 'cut' },
  ],
  [
    'the master has restarted, and nobody told the scheduler',
    cluster(ONE, [act(15_000, { do: 'crashMaster' }), act(16_000, { do: 'restartMaster' }), WEB], {
      master: { detector: 'standalone' },
    }),
    web,
    40,
    'MasterUnreachable',
    { how: 'unheard' },
  ],
  [
    'the app that it depends on is not there yet',
    cluster(ONE, [
      act(2000, {
        do: 'submitGroup',
        framework: 'marathon',
        group: {
          id: '/shop',
          apps: [
            { id: 'db', cmd: 'sleep 600', cpus: 9 },
            { id: 'ui', cmd: 'sleep 600', dependencies: ['/shop/db'] },
          ],
        },
      }),
    ]),
    { app: '/shop/ui' },
    30,
    'DeploymentWaits',
    { app: '/shop/db' },
  ],
  [
    'another framework holds the offers',
    cluster(ONE, [submit(5000, { id: '/web', cpus: 1 })], {
      frameworks: [{ id: 'hoarder', kind: 'hoarder' }, marathon()],
    }),
    web,
    30,
    'HeldByOthers',
    { framework: 'hoarder', agent: 'a' },
  ],
  [
    'a filter hides the agent that has become free',
    cluster(ONE, [], {
      frameworks: [
        jobs({ id: 'first', tasks: [{ id: 'x', cpus: 4, runMs: 10_000 }] }),
        jobs({ startAtMs: 2000, refuseMs: 60_000, tasks: [{ id: 't', cpus: 2 }] }),
      ],
      master: { allocationIntervalMs: 1000 },
    }),
    { framework: 'jobs' },
    8,
    'ClusterFull',
    { resource: 'cpus' },
  ],
  [
    'the agent with room is deactivated',
    cluster(TWO, [act(10_000, { do: 'deactivateAgent', agent: 'a' }), WEB]),
    web,
    40,
    'AgentsUnavailable',
    { agent: 'a', standing: 'deactivated' },
  ],
  [
    'the agent with room is drained',
    cluster(TWO, [act(10_000, { do: 'drainAgent', agent: 'a' }), WEB]),
    web,
    40,
    'AgentsUnavailable',
    { agent: 'a', standing: 'draining' },
  ],
  [
    'the agent with room has crashed',
    cluster(TWO, [act(10_000, { do: 'crashAgent', agent: 'a' }), WEB]),
    web,
    40,
    'AgentsUnavailable',
    { agent: 'a', standing: 'unreachable' },
  ],
  [
    'the agent with room is not on the whitelist',
    cluster(TWO, [WEB], { master: { whitelist: ['b'] } }),
    web,
    40,
    'AgentsUnavailable',
    { agent: 'a', standing: 'unlisted' },
  ],
  [
    'what is free is reserved for another role',
    cluster(
      [
        { id: 'pub', resources: 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[31000-32000]' },
        TWO[1] ?? {},
      ],
      [WEB],
    ),
    web,
    40,
    'OtherRole',
    { others: 'slave_public', agent: 'pub' },
  ],
  [
    'running tasks use all cpus',
    cluster(ONE, [], {
      frameworks: [jobs({ id: 'first', tasks: [{ id: 'x', cpus: 3, runMs: null }] }), jobs({ startAtMs: 5000 })],
    }),
    { framework: 'jobs' },
    30,
    'ClusterFull',
    { resource: 'cpus', needed: '2', offered: '1' },
  ],
  [
    'the limit of a batch framework’s role is reached',
    cluster(ONE, [], { roles: { dev: { quota: { limits: 'cpus:1' } } }, frameworks: [jobs({ roles: ['dev'] })] }),
    { framework: 'jobs' },
    30,
    'QuotaLimit',
    { role: 'dev', resource: 'cpus', limit: '1', used: '0', needed: '2' },
  ],
  [
    'what is free is kept for the guarantee of another role',
    cluster(ONE, [WEB], { roles: { prod: { quota: { guarantees: 'cpus:3', limits: 'cpus:4' } } } }),
    web,
    40,
    'Headroom',
    { others: 'prod', resource: 'cpus', kept: '3' },
  ],
  [
    'the framework’s own constraints exclude the agent',
    cluster([{ ...ONE[0], attributes: { rack: 'a' } }], [], {
      frameworks: [jobs({ offerConstraints: { '*': [[{ attribute: 'rack', predicate: 'notExists' }]] } })],
    }),
    { framework: 'jobs' },
    30,
    'OfferConstraints',
  ],
  [
    'offers must be larger than what is free',
    cluster(ONE, [submit(20_000, { id: '/web', cpus: 1 })], { master: { minAllocatableResources: ['cpus:8'] } }),
    web,
    40,
    'MinAllocatable',
  ],
  [
    'the agent is in another region',
    cluster([{ ...ONE[0], domain: { region: 'eu', zone: 'a' } }], [WEB], {
      master: { domain: { region: 'us', zone: 'a' } },
    }),
    web,
    40,
    'Region',
    { region: 'eu' },
  ],
  [
    'no agent is that large',
    cluster(ONE, [submit(2000, { id: '/web', cpus: 6 })]),
    web,
    30,
    'InsufficientCpus',
    { needed: '6', offered: '4' },
  ],
  [
    'a file is fetched',
    cluster([{ ...ONE[0], fetchMs: 40_000 }], [submit(2000, { id: '/web', fetch: [{ uri: 'http://example.com/a' }] })]),
    web,
    30,
    'Pulling',
    { agent: 'a' },
  ],
  [
    'its container starts',
    cluster([{ ...ONE[0], containerLaunchMs: 40_000 }], [submit(2000, { id: '/web' })]),
    web,
    30,
    'Starting',
    { agent: 'a' },
  ],
  ['there is no agent', cluster([{ ...ONE[0], startAtMs: 50_000 }], [WEB]), web, 40, 'NoOffers'],
]

describe('waits', () => {
  const rows = CAUSES.map(([title, document, subject, at, why, facts = {}]) => ({
    title,
    document,
    subject,
    at,
    why,
    facts,
  }))
  it.each(rows)('because $title', ({ document, subject, at, why, facts }) => {
    const result = explain(momentOf(document, at * 1000), subject)
    expect(result).toMatchObject({ ...subject, waiting: true, why, facts })
  })
})

it('reports the free resources, not that another app used the offer up', () => {
  const first = submit(2000, { id: '/first', cpus: 1, mem: 256 })
  const document = cluster(
    [{ id: 'a', resources: 'cpus:1;mem:256;ports:[31000-31000]' }],
    [first, submit(2001, { id: '/web', cpus: 0.5, mem: 512 })],
  )
  for (const seed of [1, 2, 3, 4, 5, 6])
    expect(explain(momentOf({ ...document, seed }, 30_000), web).why).toMatch(/InsufficientCpus|InsufficientMemory/)
})

describe('the first run', () => {
  const document = cluster(ONE, [submit(3000, { id: '/my-app' })])
  const moment = momentOf(document, 20_000)
  const at = (ms: number) => explain({ ...moment, ordinal: moment.trace.ordinalAt(ms), at: ms }, { app: '/my-app' })
  const running = moment.trace.series.get('app/marathon//my-app')?.timesMs.at(-1) ?? 0

  it('reports a launch in progress from the accepted offer to the running task', () => {
    for (let ms = running - 60; ms < running; ms += 10) expect(at(ms).why, `${ms} ms`).toMatch(/Starting|NoOffers/)
    expect(at(running)).toMatchObject({ waiting: false, since: null, why: null })
  })
})

describe('an app that runs', () => {
  it('does not wait while the master is down', () => {
    const document = cluster(ONE, [submit(2000, { id: '/web' }), act(20_000, { do: 'crashMaster' })])
    expect(explain(momentOf(document, 40_000), web)).toMatchObject({
      waiting: false,
      instances: { wanted: 1, running: 1 },
    })
  })

  it('waits once its agent is unreachable, before Marathon detects it', () => {
    const document = cluster(ONE, [
      submit(2000, { id: '/web' }),
      act(20_000, { do: 'cutLink', between: ['a', 'master'] }),
    ])
    expect(explain(momentOf(document, 30_000), web)).toMatchObject({ waiting: true, why: 'Unreachable', since: 20_000 })
  })

  it('waits after the repair of a link, until Marathon learns that its task has ended', () => {
    const between = ['marathon', 'master']
    const document = cluster(ONE, [
      submit(2000, { id: '/web', cmd: 'sleep 20; exit 1' }),
      act(15_000, { do: 'cutLink', between }),
      act(60_000, { do: 'healLink', between }),
    ])
    expect(explain(momentOf(document, 70_000), web)).toMatchObject({
      instances: { wanted: 1, running: 0 },
      why: 'MasterUnreachable',
      facts: { how: 'missed', agent: 'a' },
    })
  })
})

describe('a framework with apps', () => {
  it('waits with the cause of its first waiting app, and the instances of all', () => {
    const document = cluster(ONE, [submit(2000, { id: '/small', cpus: 1 }), submit(3000, { id: '/web', cpus: 9 })])
    const result = explain(momentOf(document, 30_000), { framework: 'marathon' })
    expect(result).toMatchObject({
      framework: 'marathon',
      why: 'InsufficientCpus',
      instances: { wanted: 2, running: 1 },
    })
  })
})
