// @module-tag long
/** Runs in which a summary or an explanation could give advice that is needless or cannot help. */
import { describe, expect, it } from 'vitest'
import { submitProcess } from '#verification/truth/userCluster.fixture.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const RESOURCES = 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]'
const APP = { id: '/web', cmd: './web', cpus: 0.5 }
const act = (seconds: number, name: string, keys: object) => ({ atMs: seconds * 1000, do: name, ...keys })
const submit = (app: object) => act(5, 'submitApp', { framework: 'marathon', app: { ...APP, ...app } })
const update = (app: object, keys = {}) =>
  act(30, 'updateApp', { framework: 'marathon', app: { id: '/web', ...app }, ...keys })

function cluster(actions: readonly object[], keys = {}) {
  const agents = [{ id: 'agent', count: 3, resources: RESOURCES }]
  return { version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions, untilMs: 60_000, ...keys }
}

async function outputOf(command: string, scenario: object, ...options: string[]): Promise<string> {
  await shell.run(command, shell.file('scenario.json', scenario), ...options)
  return shell.out.replaceAll('\u00a0', ' ')
}
const summaryOf = (scenario: object) => outputOf('run', scenario, '--format', 'summary')
const explanationOf = (scenario: object) => outputOf('explain', scenario, '--app', '/web', '--format', 'text')

it('an agent that answers again does not delay the removal of the next one', async () => {
  const between = ['master', 'agent-2']
  const actions = [
    act(20, 'powerOff', { agent: 'agent-1' }),
    act(40, 'cutLink', { between }),
    act(60, 'powerOff', { agent: 'agent-3' }),
    act(150, 'healLink', { between }),
  ]
  const text = await summaryOf(cluster(actions, { master: { agentRemovalRateLimit: '1/2mins' }, untilMs: 400_000 }))
  expect(text).toContain('the master marks agent-3 unreachable. [60.0–225.9 s]')
})

describe('an upgrade whose old instances are in its way', () => {
  const healthChecks = [
    { protocol: 'MESOS_HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 3, delaySeconds: 0 },
  ]
  const onFixedPort = { portDefinitions: [{ port: 31_080 }], requirePorts: true }
  const upgrade = (app: object, change = {}) => [
    submit({ instances: 3, healthChecks, ...app }),
    update({ cmd: './web2', ...change }),
  ]

  it.each([onFixedPort, { cpus: 3 }])('needs one more agent with %j', async (app) => {
    const advice = (await explanationOf(cluster(upgrade(app)))).match(/^- Add [^:]*/gm)
    expect(advice).toEqual(['- Add an empty agent like agent-1'])
  })

  it('still gets an agent for each instance if the present agents cannot take the new version', async () => {
    const actions = upgrade(onFixedPort, { cpus: 6 })
    expect(await explanationOf(cluster(actions))).toMatch(/^- Add 3 agents/m)
  })

  it('is not said to be waiting while it advances', async () => {
    const added = act(60, 'addAgent', { agent: { id: 'agent-4', resources: RESOURCES } })
    const text = await summaryOf(cluster([...upgrade(onFixedPort), added], { untilMs: 100_000 }))
    const [, afterAddition] = text.split('agent-4 is added')
    expect(afterAddition).toContain('Version 2 of /web is running')
    expect(afterAddition).not.toContain('is waiting')
  })
})

it('an ended wait says that BCS has abandoned the launch, and keeps the case of its name', async () => {
  const submission = submitProcess('zone', 3, { resources: { limits: { cpu: 3, memory: 128 } } })
  const actions = [{ atMs: 5000, ...submission }, act(70, 'powerOff', { agent: 'agent-1' })]
  const agents = [{ id: 'agent', count: 2, resources: RESOURCES }]
  const text = await summaryOf(cluster(actions, { agents, frameworks: [{ id: 'bcs', kind: 'bcs' }], untilMs: 200_000 }))
  expect(text).toContain('zone is waiting: no agent has 3.01 CPUs free; bcs has abandoned the launch')
  expect(text).not.toMatch(/from 6 s on|Zone/)
})

it('a line that counts missing instances has no launch time', async () => {
  const kill = act(40, 'killTask', { framework: 'marathon', task: '/web' })
  const slow = { portDefinitions: [{ name: 'http-api' }], readinessChecks: [{}], env: { MESOSCOPE_READY_AFTER: '25' } }
  const text = await summaryOf(cluster([submit(slow), kill]))
  expect(text).toMatch(/Kill an instance .* It has 0 of 1 instance serving/)
  expect(text).not.toMatch(/serving \(took/)
})

describe('an update that omits a key', () => {
  const env = { DEBUG: '1' }
  const constraints = [['rack', 'IS', 'a']]

  it.each([
    [{ env }, APP, 'omits env, so Marathon keeps it. To remove it, send "env": {} or replace the app.'],
    [{ env }, { ...APP, cmd: './web2' }, 'omits env, so Marathon keeps it.'],
    [{ env, labels: env }, APP, 'omits env and labels, so Marathon keeps them.'],
    [{ constraints }, APP, 'omits constraints, so Marathon keeps it. To remove it, send "constraints": []'],
  ])('of %j says that Marathon keeps it', async (before, sent, sentence) => {
    const text = await summaryOf(cluster([submit(before), update(sent, { force: true })]))
    expect(text).toContain(sentence)
    expect(text).not.toContain('restart the app')
  })

  it.each([
    [{ cmd: './web2' }, {}],
    [{ ...APP, env: {} }, {}],
    [APP, { replace: true }],
  ])('has no such remark for %j with %j', async (sent, keys) => {
    const text = await summaryOf(cluster([submit({ env }), update(sent, keys)]))
    expect(text).toContain('Version 2 is running')
    expect(text).not.toContain('omits')
  })

  it('has no such remark after a PUT that replaces the app', async () => {
    const put = { framework: 'marathon', method: 'PUT', path: '/v2/apps/web', body: APP }
    const text = await summaryOf(
      cluster([submit({ env }), act(30, 'request', { ...put, query: { partialUpdate: 'false' } })]),
    )
    expect(text).toContain('Version 2 is running')
    expect(text).not.toContain('omits')
  })

  const image = { cmd: undefined, cpus: 0.5, container: { type: 'DOCKER', docker: { image: 'example/proxy:2' } } }

  it.each([
    ['cmd', './proxy --debug'],
    ['args', ['--debug']],
    ['user', 'nobody'],
    ['acceptedResourceRoles', ['*']],
    ['upgradeStrategy', { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }],
  ])('says that only replacing the app removes %s', async (key, value) => {
    const text = await summaryOf(cluster([submit({ ...image, [key]: value }), update(image)]))
    expect(text).toContain(`The update omits ${key}, so Marathon keeps it. To remove it, replace the app.`)
    expect(text).not.toMatch(/new image tag|Version 2/)
  })

  it.each([
    ['cmd', { cmd: './web' }, { args: ['./web'] }],
    ['args', { cmd: undefined, args: ['./web'] }, { cmd: './web' }],
  ])('names the kept %s that makes Marathon refuse it', async (key, before, sent) => {
    const text = await summaryOf(cluster([submit(before), update(sent)]))
    expect(text).toContain("must either contain one of 'cmd' or 'args'")
    expect(text).toContain(`The update omits ${key}, so Marathon keeps it. To remove it, replace the app.`)
  })

  it('does not name the default strategy of an app with a volume', async () => {
    const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 10 } }]
    const app = { ...APP, container: { type: 'MESOS', volumes } }
    const frameworks = [{ id: 'marathon', kind: 'marathon', role: 'db' }]
    expect(await summaryOf(cluster([submit(app), update(app)], { frameworks }))).toContain(
      'The definition is unchanged',
    )
  })

  it.each([
    [{ uris: [] }, 'omits fetch, so Marathon keeps it. To remove it, send "fetch": []', false],
    [{ fetch: [] }, 'fetch changed', true],
  ])('removes the files only with an empty fetch: %j', async (sent, sentence, restarts) => {
    const text = await summaryOf(
      cluster([submit({ uris: ['https://example.org/a.tgz'] }), update({ ...APP, ...sent })]),
    )
    expect(text).toContain(sentence)
    expect(text.includes('Version 2')).toBe(restarts)
  })
})

it('launches a command with an echo again after it has ended', async () => {
  const text = await summaryOf(cluster([submit({ cmd: 'echo good morning; sleep 8' })]))
  expect(text).toMatch(/\/web finishes .*launched again/)
})

describe('a scale-down', () => {
  const scale = (seconds: number, instances: number) =>
    act(seconds, 'scaleApp', { framework: 'marathon', app: '/web', instances })

  it.each([
    [{}, 2, 'Marathon killed the newest instance (killSelection).'],
    [{}, 1, 'Marathon killed the 2 newest instances (killSelection).'],
    [{ killSelection: 'OLDEST_FIRST' }, 2, 'Marathon killed the oldest instance (killSelection).'],
  ])('of %j to %i says that age chose the instances', async (app, instances, sentence) => {
    expect(await summaryOf(cluster([submit(app), scale(15, 3), scale(30, instances)]))).toContain(sentence)
  })

  it.each([
    ['a constraint chose', { constraints: [['hostname', 'GROUP_BY']] }, 2],
    ['no instance is left', {}, 0],
    ['the third instance still waits', { constraints: [['hostname', 'LIKE', 'agent-1']], cpus: 2 }, 1],
  ])('does not name killSelection if %s', async (_, app, instances) => {
    const forced = { ...scale(30, instances), force: true }
    expect(await summaryOf(cluster([submit(app), scale(15, 3), forced]))).not.toContain('killSelection')
  })
})

it.each([
  [{ protocol: 'HTTP' }, '0', true],
  [{ protocol: 'MESOS_HTTP' }, '20', true],
  [{ protocol: 'MESOS_HTTP' }, 'never', false],
  [{ protocol: 'MESOS_HTTP', delaySeconds: 100 }, '10', false],
])(
  'a wait for the check %j of an app that is healthy after %s names the interval: %s',
  async (check, after, isNamed) => {
    const container = { type: 'DOCKER', docker: { image: 'httpd' } }
    const app = { container, healthChecks: [{ ...check, portIndex: 0 }], env: { MESOSCOPE_HEALTHY_AFTER: after } }
    const text = await explanationOf(cluster([submit(app)]))
    expect(text).toContain('has not passed a health check yet')
    expect(text.includes('The check runs only every 60 s; a lower intervalSeconds shortens this wait.')).toBe(isNamed)
  },
)
