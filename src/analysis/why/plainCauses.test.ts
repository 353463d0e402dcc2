import { describe, expect, it } from 'vitest'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { unknownSubject } from './explainWithFixes.ts'
import { cluster, runOf, submit } from './incidents.fixture.ts'
import { act, ask, frameworks, marathon } from './retold/table.fixture.ts'

const AGENT = { id: 'a', resources: 'cpus:4;mem:4096;disk:20000' }
const WEB = { app: '/web' }
const VOLUME = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'd', mode: 'RW', persistent: { size: 200 } }] },
}
const powerOff = act(20_000, 'powerOff', { agent: 'a' })
const web = (more: object) => submit(3000, { id: '/web', cpus: 0.5, ...more })
const update = (atMs: number) => ask(atMs, 'updateApp', { app: { id: '/web', env: { VERSION: '2' } } })

describe('a host without power', () => {
  it('has killed the instances that ran, and not those that were sent there later', () => {
    const scale = ask(30_000, 'scaleApp', { app: '/web', instances: 5 })
    const { facts, en } = answerAt(cluster([AGENT], [web({ instances: 2 }), powerOff, scale]), 60, WEB)
    expect([facts.count, facts.tasks?.length, facts.sentLater?.length, facts.fromMs]).toEqual([2, 2, 3, 20_000])
    expect(en).toMatch(/2 instances died when a lost power at 20 s, .* 3 instances were assigned to a,/)
  })

  it('stays the cause when an app with its volume there is updated', { tags: 'long' }, () => {
    const actions = [web({ cpus: 3, instances: 2, ...VOLUME }), powerOff, update(120_000)]
    const document = cluster([AGENT, { ...AGENT, id: 'b' }], actions, frameworks(marathon({ role: 'data' })))
    expect(answerAt(document, 150, WEB)).toMatchObject({ why: 'Unreachable', facts: { agent: 'a', how: 'volume' } })
  })
})

describe('a crashed daemon of BCS', () => {
  const uris = [{ value: 'http://registry.example.com/x.tar.gz', outputDir: '/x' }]
  const resources = { limits: { cpu: '0.1', memory: '3500' } }
  const process = {
    kind: 'process',
    metadata: { name: 'x' },
    restartPolicy: { policy: 'OnFailure', interval: 5 },
    spec: {
      template: { spec: { processes: [{ procName: 'x', startCmd: './start.sh', pidFile: 'x.pid', uris, resources }] } },
    },
  }
  const answer = (...actions: readonly object[]) => {
    const all = [act(3000, 'submitProcess', { framework: 'bcs', process }), ...actions]
    return answerAt(
      cluster([AGENT], all, frameworks({ id: 'bcs', kind: 'bcs' })),
      120,
      { app: 'x' },
      { ...FULL_BUDGET, maxRuns: 0, nextEvents: 0 },
    )
  }
  const crash = (atMs: number) => act(atMs, 'crashDaemon', { agent: 'a' })

  it('does not download any more', () => {
    expect(answer(crash(5000)).en).toContain('the process daemon on a is down')
    expect(answer(crash(5000), act(20_000, 'restartDaemon', { agent: 'a' })).facts.how).toBe('daemonLost')
  })

  it('leaves executors behind, which are no tasks', () => {
    const { facts, en } = answer(crash(2000))
    expect([facts.busy, facts.executorsOn]).toEqual([undefined, 'a'])
    expect(en).toContain('a has no task, but executors there are using the resources.')
  })
})

describe('an app that is too large', () => {
  it(
    'does not blame other tasks for its own instances, and gets the largest request with which all run',
    { tags: 'long' },
    () => {
      const { facts, fixes } = answerAt(cluster([AGENT], [web({ cpus: 1.5, instances: 3 })]), 60, WEB, FULL_BUDGET)
      expect(facts.busy).toBeUndefined()
      expect(fixes.filter(({ does }) => does === 'ask')).toMatchObject([{ facts: { resources: 'cpus:1.3' } }])
    },
  )

  it('gets a request that leaves room for another app', { tags: 'long' }, () => {
    const actions = [submit(1000, { id: '/db', cpus: 1 }), submit(20_000, { id: '/web', cpus: 6, instances: 3 })]
    const [first] = answerAt(cluster([{ ...AGENT, count: 3 }], actions), 60, WEB, FULL_BUDGET).fixes
    expect(first).toMatchObject({ does: 'ask', facts: { resources: 'cpus:3' }, price: { missing: 0 } })
  })
})

it('names the role for which the ports are reserved', { tags: 'long' }, () => {
  const agent = { id: 'a', resources: 'cpus:4;mem:4096;ports(search):[31000-31500]' }
  const { en } = answerAt(cluster([agent], [web({})], frameworks(marathon({ role: 'books' }))), 60, WEB)
  expect(en).toContain('It has role books. a has enough resources, but only for role search.')
})

it('says once that instances are running, but fail their checks', { tags: 'long' }, () => {
  const checks = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, healthChecks: [{ protocol: 'TCP', portIndex: 0 }] }
  const { en } = answerAt(cluster([AGENT], [web({ instances: 2, ...checks })]), 120, WEB)
  expect(en).toMatch(/0 of 2 serving at 120 s\.\n2 instances on \S+ are running, but .* health check/)
})

it('calls instances ready only if the app has a readiness check', { tags: 'long' }, () => {
  const checks = {
    env: { MESOSCOPE_READY_AFTER: 'never' },
    portDefinitions: [{ port: 0, name: 'http' }],
    readinessChecks: [{ portName: 'http' }],
  }
  const { en } = answerAt(cluster([AGENT], [web({ instances: 2, ...checks })]), 60, WEB)
  expect(en).toMatch(/0 of 2 serving at 60 s\.\n2 instances on \S+ are running, but .* readiness checks/)
})

it('says that a real Marathon needs a principal to reserve', () => {
  const { en } = answerAt(cluster([AGENT], [web(VOLUME)]), 60, WEB, FULL_BUDGET)
  expect(en).toMatch(/Give Marathon the role apps .*--mesos_authentication_principal/)
})

describe('an agent with a fault domain, if the master has none', () => {
  const document = (more: object) => cluster([{ ...AGENT, domain: { region: 'north', zone: 'n1' } }], [web(more)])

  it.each([{}, { constraints: [['@region', 'IS', 'north']] }])('is ignored until the master gets one: %o', (more) => {
    const { en, fixes } = answerAt(document(more), 60, WEB, FULL_BUDGET)
    expect(en).toContain('a has enough resources, but the master ignores it')
    expect(fixes[0]).toMatchObject({ does: 'masterDomain', facts: { region: 'north', zone: 'n1' } })
  })

  it('does not join', () => {
    const titles = overviewOfRun(document({})).chapters.map(({ title }) => title)
    expect(titles.filter((title) => title.includes('join'))).toEqual([expect.stringMatching(/^Marathon joins/)])
  })
})

it('finds an upgrade that stalls because only Marathon checks the health', { tags: 'long' }, () => {
  const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 4 }]
  const asReleased = frameworks(marathon({ role: 'data', asImplemented: true }))
  const document = cluster([AGENT], [web({ ...VOLUME, healthChecks }), update(35_000)], asReleased)
  const { why, facts, fixes } = answerAt(document, 150, WEB, FULL_BUDGET)
  expect([why, facts.how]).toEqual(['OldVersion', 'unchecked'])
  expect(fixes.map(({ does }) => does)).toEqual(['mesosChecks', 'killOld'])
})

it('names the apps of a group that is asked about', () => {
  const group = { id: '/shop', apps: ['api', 'worker'].map((id) => ({ id, cmd: 'serve' })) }
  const document = cluster([AGENT], [ask(3000, 'submitGroup', { group })])
  expect(unknownSubject({ app: '/shop' }, document, runOf(document))).toBe(
    '/shop is a group; name one of its apps: /shop/api, /shop/worker',
  )
})
