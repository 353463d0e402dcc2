/** Inputs modelled on public reports, and on differences that were found in the sources of Mesos and Marathon. */
import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const APP = { id: '/web', cmd: './serve', cpus: 0.5, mem: 128, portDefinitions: [{ port: 0, name: 'http' }] }
const CHECK = 'app --check'
const EXPLAIN = 'explain --app /web --format text'
const RUN = 'run --format summary'

async function answer(command, document) {
  Object.assign(shell, { out: '', problems: [] })
  const code = await shell.run(...command.split(' '), shell.file('input', document))
  return { code, out: shell.out.replaceAll('\u00A0', ' '), notes: shell.problems.join('\n') }
}

const onMarathon = (atMs, action) => ({ atMs, framework: 'marathon', ...action })
const scenario = (count, actions, untilMs, more = {}) => ({
  version: 1,
  agents: [{ id: 'host', resources: 'cpus:2;mem:4096;ports:[31000-32000]', count }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions,
  untilMs,
  ...more,
})

describe('a dead host with a health check', () => {
  const healthChecks = [{ protocol: 'HTTP', intervalSeconds: 10, timeoutSeconds: 5, maxConsecutiveFailures: 2 }]
  const app = { ...APP, instances: 2, constraints: [['hostname', 'UNIQUE']], healthChecks }
  const failoverAt = (atMs) => [
    { atMs, do: 'crashMaster' },
    { atMs: atMs + 10_000, do: 'restartMaster' },
  ]
  const deadHost = (actions) =>
    scenario(
      2,
      [onMarathon(2000, { do: 'submitApp', app }), { atMs: 40_000, do: 'powerOff', agent: 'host-1' }, ...actions],
      200_000,
      { master: { maxAgentPingTimeouts: 20 } },
    )

  it.each([[[]], [failoverAt(40_000)], [failoverAt(100_000)]])('waits for the master: %j', async (actions) => {
    for (const command of [EXPLAIN, RUN]) {
      const { out } = await answer(command, deadHost(actions))
      expect(out).toContain(
        command === RUN
          ? 'host-1 lost power, and Marathon does not know yet'
          : 'The master has not marked host-1 unreachable yet',
      )
      expect(out).not.toMatch(/pass the health check|timeoutSeconds|grace period|in a row|Remove the health check/)
    }
  })

  it('cannot confirm the kill', async () => {
    expect((await answer(EXPLAIN, deadHost([]))).out).toContain('the agent cannot confirm Marathon’s kill')
  })
})

describe('a saved queue without offers', () => {
  const pod = {
    id: '/web',
    containers: [{ name: 'a', resources: { cpus: 1, mem: 64 }, image: { id: 'a', kind: 'DOCKER' } }],
  }
  const processedOffersSummary = { rejectSummaryLastOffers: [{ reason: 'InsufficientPorts', declined: 3 }] }

  it.each([
    [{ app: APP, processedOffersSummary }, ': Marathon declined its offers (InsufficientPorts)'],
    [{ pod, processedOffersSummary }, ': Marathon declined its offers (InsufficientPorts)'],
    [{ app: APP }, ''],
  ])('is answered with its wait: %#', async (entry, reason) => {
    const { out } = await answer(EXPLAIN, { queue: [{ count: 1, ...entry }] })
    expect(out).toContain(`On the real cluster, /web was waiting${reason}. In this run, /web has 1 of 1`)
    expect(out).toContain('import the master’s /state, or /v2/queue?embed=lastUnusedOffers')
    expect(out).not.toContain('is not waiting')
  })
})

it('explains a refused pod', async () => {
  const container = (name) => ({
    name,
    resources: { cpus: 0.2, mem: 64 },
    exec: { command: { shell: './serve' } },
    endpoints: [{ name, hostPort: 9400 }],
  })
  const pod = { id: '/web', containers: [container('a'), container('b')], networks: [{ mode: 'host' }] }
  const { code, out } = await answer(EXPLAIN, pod)
  expect(code).toBe(0)
  expect(out).toContain('/web is not deployed at 60 s.\nMarathon rejected it: host ports must be unique')
})

it.each([
  [4, /stop 2 old instances first .*has only 3 of 4 .*; later upgrades stop 2 at once/],
  [2, /stop all old instances first .*has only 1 of 2 (?!.*later upgrades)/],
])('says how many of %i instances later upgrades stop', async (instances, sentence) => {
  const healthChecks = [{ protocol: 'MESOS_HTTP', intervalSeconds: 5, timeoutSeconds: 2, delaySeconds: 0 }]
  const upgradeStrategy = { minimumHealthCapacity: 0.8, maximumOverCapacity: 0 }
  const app = { ...APP, cpus: 2, instances, healthChecks, upgradeStrategy }
  const actions = [onMarathon(2000, { do: 'submitApp', app }), onMarathon(30_000, { do: 'restartApp', app: '/web' })]
  expect((await answer(EXPLAIN, scenario(instances, actions, 90_000))).out).toMatch(sentence)
})

it('tells a group under "apps" to move to "groups"', async () => {
  const data = { id: '/store/data', apps: [{ ...APP, id: '/store/data/primary' }] }
  const { out } = await answer(CHECK, { id: '/store', apps: [data] })
  expect(out).toMatch(/must either contain .*; this entry has its own "apps", so it is a group/)
  expect(await answer(CHECK, { id: '/store', groups: [data] })).toEqual({ code: 0, out: '', notes: '' })
})

it.each([
  [{}, /\/residency: without a persistent volume.*"unreachableStrategy": "disabled"/],
  [{ unreachableStrategy: 'disabled' }, /^$/],
  [{ residency: null }, /^$/],
  [{ container: { type: 'MESOS', volumes: [{ containerPath: 'd', mode: 'RW', persistent: { size: 1 } }] } }, /^$/],
])('judges "residency" beside %j', async (more, notes) => {
  const app = { ...APP, residency: { taskLostBehavior: 'WAIT_FOREVER' }, ...more }
  expect(await answer(`${CHECK} --dcos`, app)).toEqual({ code: 0, out: '', notes: expect.stringMatching(notes) })
})

it.each([
  { portDefinitions: [{ port: 0 }] },
  { ports: [0] },
  { networks: [{ mode: 'container/bridge' }], container: { docker: { image: 'a' }, portMappings: [{ hostPort: 0 }] } },
])('names the default port of a readiness check: %j', async (ports) => {
  const app = { id: '/web', cmd: './serve', readinessChecks: [{ path: '/ready' }], ...ports }
  expect((await answer(CHECK, app)).out).toMatch(/add "name": "http-api" to a port .* is "http-api" by default/)
  expect((await answer(EXPLAIN, app)).out).toContain('a port needs "name": "http-api"')
})

describe('a post without a complete app', () => {
  const post = (body) => `It is refused:\n\n~~~sh\ncurl -X PUT http://example.com/v2/apps/web -d '${body}'\n~~~\n`

  it.each(['{"readinessChecks": [{"path": "/up"}]}', '{"mem": 768}'])('has only the update %s', async (body) => {
    const run = await answer(RUN, post(body))
    const check = await answer(CHECK, post(body))
    expect([run.code, check.code]).toEqual([2, 1])
    for (const text of [run.notes, check.out]) {
      expect(text).toContain('This is only a partial update')
      expect(text).not.toMatch(/not JSON|comments|AppDefinition/)
    }
  })

  it('is no broken JSON if it quotes an answer', async () => {
    const { out } = await answer(CHECK, 'From http://example.com I get {"message": "no"}')
    expect(out).toBe('input:1: this is no app, group or list of apps\n')
  })
})

it('advises a folder only for an extra file', async () => {
  expect(await shell.run('link', 'first-app', '12')).toBe(2)
  expect(shell.problems.join()).toMatch(/12: one word too many$/)
})
