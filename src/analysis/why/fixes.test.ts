// @module-tag long
import { describe, expect, it } from 'vitest'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { explain } from '#facts/why/explain.ts'
import { cluster, explainAt as explained, momentOf, submit } from './incidents.fixture.ts'

const HELD = cluster(
  [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
  [submit(5000, { id: '/web', cpus: 1 })],
  {
    frameworks: [
      { id: 'hoarder', kind: 'hoarder' },
      { id: 'marathon', kind: 'marathon' },
    ],
  },
)
const FULL = cluster(
  [{ id: 'node', count: 3, resources: 'cpus:2;mem:2048' }],
  [
    submit(2000, { id: '/small', instances: 3, cpus: 1, constraints: [['hostname', 'UNIQUE']] }),
    submit(12_000, { id: '/big', cpus: 2, mem: 256 }),
  ],
)
const SPREAD = cluster(
  [
    { id: 'small', resources: 'cpus:1;mem:1024', attributes: { rack: 'a' } },
    { id: 'large', resources: 'cpus:8;mem:8192', attributes: { rack: 'b' } },
  ],
  [submit(2000, { id: '/spread', instances: 4, cpus: 1, mem: 128, constraints: [['rack', 'GROUP_BY', '2']] })],
)
const PORT = cluster(
  [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  [submit(2000, { id: '/lb', cpus: 0.5, portDefinitions: [{ port: 0 }], requirePorts: true })],
)
const ROLE = cluster(
  [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  [submit(2000, { id: '/lb', acceptedResourceRoles: ['slave_public'] })],
  { frameworks: [{ id: 'marathon', kind: 'marathon', role: 'slave_public' }] },
)
const RESTART = cluster(
  [{ id: 'a', resources: 'cpus:1;mem:1024' }],
  [submit(2000, { id: '/one', cpus: 1 }), { atMs: 15_000, do: 'restartApp', framework: 'marathon', app: '/one' }],
)
const BACKOFF = cluster(
  [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  [submit(2000, { id: '/b', backoffSeconds: 30 }), { atMs: 9000, do: 'failTask', task: '/b' }],
)
const LATE = cluster(
  [{ id: 'a', resources: 'cpus:4;mem:4096', startAtMs: 50_000 }],
  [submit(2000, { id: '/b', cpus: 3 })],
)

/** Caches the answer to each question. */
const answers = new Map<string, ReturnType<typeof explained>>()
function explainAt(document: ScenarioDocument, app: string, atMs: number): ReturnType<typeof explained> {
  const key = JSON.stringify([document, app, atMs])
  const known = answers.get(key) ?? explained(document, app, atMs)
  answers.set(key, known)
  return known
}

const add = (path: string, value: unknown) => [{ op: 'add', path, value }]
const updateAt = (atMs: number, app: object) =>
  add('/actions/-', { atMs, do: 'updateApp', framework: 'marathon', app, force: true })

const STORIES: readonly (readonly [string, ScenarioDocument, string, number, string, readonly unknown[]])[] = [
  ['somebody sits on its offers', HELD, '/web', 30_000, 'HeldByOthers', add('/master', { offerTimeoutMs: 10_000 })],
  [
    'it fits on no agent, though the cluster has room',
    FULL,
    '/big',
    40_000,
    'InsufficientCpus',
    updateAt(40_000, { id: '/big', cpus: 1 }),
  ],
  [
    'one agent is full, the other has its share',
    SPREAD,
    '/spread',
    40_000,
    'UnfulfilledConstraint',
    updateAt(40_000, { id: '/spread', constraints: [] }),
  ],
  [
    'its service port is wanted on the agent',
    PORT,
    '/lb',
    30_000,
    'InsufficientPorts',
    updateAt(30_000, { id: '/lb', requirePorts: false }),
  ],
  [
    'what is offered is not of its role',
    ROLE,
    '/lb',
    20_000,
    'UnfulfilledRole',
    updateAt(20_000, { id: '/lb', acceptedResourceRoles: ['*', 'slave_public'] }),
  ],
  [
    'the new one waits for the old one',
    RESTART,
    '/one',
    30_000,
    'InsufficientCpus',
    updateAt(30_000, { id: '/one', upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 1 } }),
  ],
  [
    'it failed once and is held back',
    BACKOFF,
    '/b',
    12_000,
    'Backoff',
    updateAt(12_000, { id: '/b', backoffSeconds: 0 }),
  ],
  [
    'there is no agent',
    LATE,
    '/b',
    20_000,
    'NoOffers',
    add('/actions/-', { atMs: 20_000, do: 'addAgent', agent: { id: 'agent-2', resources: 'cpus:4;mem:4096' } }),
  ],
]

describe('an app that waits', () => {
  it.each(STORIES)('because %s', (_, document, app, at, why, change) => {
    const explanation = explainAt(document, app, at)
    expect(explanation).toMatchObject({ app, at, waiting: true, why })
    expect(explanation.fixes.map((fix) => fix.change)).toContainEqual(change)
  })

  it.each(STORIES)('because %s: every fix launches it in a separate run', (_, document, app, at) => {
    for (const { change, launchesAtMs } of explainAt(document, app, at).fixes) {
      const patched = applyPatch(document, change)
      if (!patched.ok) throw new Error(patched.error.message)
      const untilMs = launchesAtMs + 10
      const cured = explain(momentOf({ ...(patched.value as ScenarioDocument), untilMs }, untilMs), { app })
      expect(cured.instances.running, JSON.stringify(change)).toBeGreaterThan(0)
    }
  })
})

describe('a cause with precedence over the offers', () => {
  it('is that the scheduler requests no offers', () => {
    expect(explainAt(FULL, '/small', 4000)).toMatchObject({ why: 'OffersSuppressed', waiting: true, since: 2001 })
  })

  it('is that no launch is allowed at that time', () => {
    const flags = { launchTokens: 1, launchTokenRefreshIntervalMs: 300_000 }
    const document = cluster(
      [{ id: 'a', resources: 'cpus:4;mem:4096' }],
      [submit(2000, { id: '/b', cpus: 0.1, instances: 8 })],
      { frameworks: [{ id: 'marathon', kind: 'marathon', flags }] },
    )
    const moment = momentOf(document, 60_000)
    const { trace } = moment
    const empty = trace.series.get('app/marathon//b')
    const k = empty?.points.findIndex((_, n) => (trace.pointBody(empty, n) as { tokens: number }).tokens === 0) ?? -1
    const at = empty?.timesMs[k] as number
    const then = { ...moment, ordinal: empty?.ordinals[k] as number, at }
    expect(explain(then, { app: '/b' })).toMatchObject({ why: 'LaunchTokens' })
  })
})

describe('additional evidence', () => {
  it('includes the funnel: all ten reasons in Marathon’s order, over all offers and over the newest of each agent', () => {
    const { funnel, funnelLastOffers, offers, since } = explainAt(FULL, '/big', 40_000)
    expect(funnel.map(({ reason }) => reason)).toEqual(NO_MATCH_REASONS)
    const cpus = (steps: typeof funnel) => steps.find(({ reason }) => reason === 'InsufficientCpus')
    expect(cpus(funnel)).toEqual({ reason: 'InsufficientCpus', processed: 6, declined: 6 })
    expect(cpus(funnelLastOffers)).toEqual({ reason: 'InsufficientCpus', processed: 3, declined: 3 })
    expect(offers.map(({ agent, reasons }) => [agent, ...reasons])).toEqual(
      ['node-1', 'node-2', 'node-3'].map((agent) => [agent, 'InsufficientCpus']),
    )
    expect(since).toBeGreaterThanOrEqual(12_000)
  })

  it('includes each active filter, with its end', () => {
    const { filters } = explainAt(FULL, '/big', 40_000)
    expect(filters.map(({ agent }) => agent)).toEqual(['node-1', 'node-2', 'node-3'])
    for (const { untilMs } of filters) expect(untilMs).toBeGreaterThan(130_000)
  })

  it('is empty for an app that runs; one that was never submitted is NotDeployed', () => {
    const running = explainAt(FULL, '/small', 40_000)
    expect(running).toMatchObject({
      waiting: false,
      since: null,
      why: null,
      fixes: [],
      instances: { wanted: 3, running: 3 },
    })
    expect(explainAt(FULL, '/other', 40_000)).toMatchObject({ why: 'NotDeployed', waiting: true, fixes: [] })
    expect(explainAt(FULL, '/big', 1000)).toMatchObject({ why: 'NotDeployed' })
  })

  it('shows that the image is pulled, and after the app was destroyed, that no scheduler has it', () => {
    const image = { container: { type: 'DOCKER', docker: { image: 'redis' } } }
    const destroy = { atMs: 30_000, do: 'destroyApp', framework: 'marathon', app: '/img' }
    const document = cluster(
      [{ id: 'a', resources: 'cpus:4;mem:4096', imagePullMs: 15_000 }],
      [submit(2000, { id: '/img', ...image }), destroy],
    )
    expect(explainAt(document, '/img', 15_000)).toMatchObject({
      waiting: true,
      why: 'Pulling',
      instances: { running: 0 },
    })
    expect(explainAt(document, '/img', 59_000)).toMatchObject({ why: 'NotDeployed', instances: { wanted: 0 } })
  })

  it('lists fewer operations first, then smaller changes, each once', () => {
    const { fixes } = explainAt(FULL, '/big', 40_000)
    expect(fixes.map(({ does }) => does)).toEqual(['ask', 'addAgentLike'])
  })

  it('changes the value that the last update set', () => {
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 9 } }
    const document = cluster(
      [{ id: 'a', resources: 'cpus:4;mem:4096' }],
      [submit(2000, { id: '/web', cpus: 5 }), { ...update, force: true }],
    )
    expect(explainAt(document, '/web', 40_000).fixes[0]?.change).toEqual(updateAt(40_000, { id: '/web', cpus: 4 }))
  })

  it('makes a volume small enough, or adds an agent with enough disk', () => {
    const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 500 } }]
    const document = cluster(
      [{ id: 'a', resources: 'cpus:4;mem:4096;disk:300' }],
      [submit(2000, { id: '/db', disk: 20, container: { type: 'MESOS', volumes } })],
      { frameworks: [{ id: 'marathon', kind: 'marathon', role: 'prod' }] },
    )
    const { why, fixes } = explainAt(document, '/db', 40_000)
    expect(why).toBe('InsufficientDisk')
    expect(fixes.flatMap(({ change }) => change)).toMatchObject([
      { value: { atMs: 40_000, do: 'destroyApp' } },
      { value: { do: 'submitApp', app: { container: { volumes: [{ persistent: { size: 280 } }] } } } },
      {
        op: 'add',
        path: '/actions/-',
        value: {
          atMs: 40_000,
          do: 'addAgent',
          agent: { id: 'agent-2', resources: 'cpus:4;mem:4096;disk:520;ports:[31000-32000]' },
        },
      },
    ])
  })
})
