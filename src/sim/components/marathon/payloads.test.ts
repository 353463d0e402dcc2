import { parseApp } from '#model/marathon/answer.ts'
import { releaseBugs } from '#model/marathon/releaseBugs.ts'
import { Placeholders } from '#model/secrets/placeholders.ts'
import { describe, expect, it } from 'vitest'
import { runMarathon, submit } from './marathon.fixture.ts'

const AGENT = { id: 'agent-1', resources: 'cpus:4;mem:2048;disk:1000;ports:[31000-32000]' }
const NGINX = { type: 'DOCKER', docker: { image: 'nginx:1.27' } }
const BRIDGE = [{ mode: 'container/bridge' }]
const NAMED = [{ mode: 'container', name: 'dcos' }]

const launch = (app, story = {}) =>
  runMarathon({ actions: [submit(7000, { id: '/web', cpus: 0.5, ...app })], untilMs: 20_000, ...story })
const request = (method, path, body) =>
  runMarathon({
    agents: [AGENT],
    actions: [{ atMs: 7000, do: 'request', framework: 'marathon', method, path, body }],
    untilMs: 9000,
  })
const bodyOf = (run, name) => run.sent(name)[0].body
const statesOf = (run) => run.sent('status_update_event').map(({ body }) => body.taskStatus)

describe('the executor of a command task', () => {
  it.each([
    [{ cmd: 'python3 -m http.server' }, "sh -c 'python3 -m h...'"],
    [{ cmd: 'sleep infinity' }, "sh -c 'sleep infinity'"],
    [{ args: ['sleep', '5'] }, '[sleep, sleep, 5]'],
    [{ container: NGINX }, 'NO EXECUTABLE'],
  ])('is mesos-executor for %j', (app, summary) => {
    const run = launch({ ...app, user: 'www', fetch: [{ uri: 'https://example.org/a.tgz' }] })
    const { task } = bodyOf(run, 'RunTaskMessage')
    const { executorInfo } = bodyOf(run, 'ExecutorRegisteredMessage')
    expect(executorInfo.name).toBe(`Command Executor (Task: ${task.taskId}) (Command: ${summary})`)
    expect(executorInfo.command).toEqual({
      shell: false,
      value: '/usr/libexec/mesos/mesos-executor',
      arguments: ['mesos-executor', '--launcher_dir=/usr/libexec/mesos'],
      environment: task.command.environment,
      uris: ['https://example.org/a.tgz'],
      user: 'www',
    })
    expect(executorInfo).not.toHaveProperty('api')
  })
})

describe('the process of a task', () => {
  it('runs an image without a made-up command', () => {
    const run = launch({ container: NGINX })
    expect(bodyOf(run, 'fork')).toEqual({ image: 'nginx:1.27' })
    expect(statesOf(run).at(-1)).toBe('TASK_RUNNING')
  })

  it.each([{}, { container: NGINX }])('gets all arguments with %j', (app) => {
    const run = launch({ ...app, args: ['sleep', '5'] })
    expect(bodyOf(run, 'fork').command).toBe('sleep 5')
    expect(statesOf(run)).toContain('TASK_FINISHED')
  })

  it.each([{}, { container: NGINX }])('runs the script of sh -c, also after redaction, with %j', (app) => {
    const args = new Placeholders('', new Set()).redactArguments(['sh', '-c', 'exit 1; login secret'])
    expect(args).toEqual(['sh', '-c', 'exit 1; redacted-1'])
    expect(statesOf(launch({ ...app, args }))).toContain('TASK_FAILED')
  })

  it('has no executable in a container without an image, as Marathon is implemented', () => {
    const container = { type: 'MESOS', volumes: [{ containerPath: 'data', hostPath: '/srv/data', mode: 'RO' }] }
    const app = { id: '/files', args: ['/usr/bin/python3', '-m', 'http.server'], container }
    expect(statesOf(launch(app))).not.toContain('TASK_FAILED')
    const run = launch(app, { asImplemented: true })
    expect(bodyOf(run, 'fork')).toEqual({})
    expect(statesOf(run)).toContain('TASK_FAILED')
    const bugs = [container, NGINX, undefined].map((one) => releaseBugs(parseApp({ ...app, container: one }).value))
    expect(bugs).toEqual([['noExecutable'], [], []])
  })
})

describe('the container of a launch', () => {
  const portMappings = [
    { containerPort: 80, hostPort: 0 },
    { containerPort: 0, hostPort: 0, protocol: 'udp' },
  ]

  it.each([
    ['DOCKER', BRIDGE, { network: 'BRIDGE' }],
    ['DOCKER', NAMED, { network: 'USER', networkInfos: [{ name: 'dcos' }] }],
    ['MESOS', BRIDGE, { networkInfos: [{ name: 'mesos-bridge' }] }],
  ])('has its network and port mappings: %s, %j', (type, networks, fields) => {
    const run = launch({ networks, container: { ...NGINX, type, portMappings } }, { untilMs: 9000 })
    const { container, discovery } = bodyOf(run, 'RunTaskMessage').task
    const [first, second] = discovery.ports
    expect(container).toEqual({
      type,
      image: 'nginx:1.27',
      forcePullImage: false,
      ...fields,
      portMappings: [
        { hostPort: first, containerPort: 80, protocol: 'tcp' },
        { hostPort: second, containerPort: second, protocol: 'udp' },
      ],
    })
  })

  it('has those of a pod in its executor', () => {
    const endpoints = [
      { name: 'admin', containerPort: 81 },
      { name: 'http', containerPort: 80, hostPort: 31_005 },
    ]
    const containers = [
      { name: 'web', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'serve' } }, endpoints },
    ]
    const run = request('POST', '/v2/pods', { id: '/pod', networks: NAMED, containers })
    expect(bodyOf(run, 'RunTaskGroupMessage').executor.container).toMatchObject({
      networkInfos: [{ name: 'dcos' }],
      portMappings: [{ hostPort: 31_005, containerPort: 80, protocol: 'tcp' }],
    })
  })
})

describe('a service port of 0', () => {
  const app = { id: '/web', cmd: 'sleep 900' }

  it('is still 0 in the response to a POST and in its event', () => {
    const run = request('POST', '/v2/apps', app)
    expect(bodyOf(run, '201').body.portDefinitions).toMatchObject([{ port: 0 }])
    expect(bodyOf(run, 'api_post_event').appDefinition.portDefinitions).toMatchObject([{ port: 0 }])
    expect(bodyOf(run, 'RunTaskMessage').task.command.environment).toHaveProperty('PORT_10000')
  })

  it('is assigned in the event of a PUT', () => {
    const run = request('PUT', '/v2/apps/web', { ...app, portDefinitions: [{ port: 0 }] })
    expect(bodyOf(run, 'api_post_event').appDefinition.portDefinitions).toMatchObject([{ port: 10_000 }])
  })
})

it('places an app by an attribute that Marathon rounds up', () => {
  const agents = [{ ...AGENT, attributes: 'v:1.1005' }]
  expect(statesOf(launch({ cmd: 'sleep 900', constraints: [['v', 'LIKE', '1.101']] }, { agents }))).toContain(
    'TASK_RUNNING',
  )
})

it.each([
  ['POST', '/v2/apps'],
  ['PUT', '/v2/apps/web'],
])('publishes the version of an app after a %s', (method, path) => {
  const run = request(method, path, { id: '/web', cmd: 'sleep 100' })
  const { version } = bodyOf(run, 'api_post_event').appDefinition
  expect(version).toMatch(/T00:00:07/)
  expect(version).toBe(bodyOf(run, '201').body.version)
})
