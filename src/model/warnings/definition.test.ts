import { expect, it } from 'vitest'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import { parseScenario } from '../scenario/parse.ts'
import { hostWarningsAt } from './hosts.ts'
import { scenarioWarnings } from './scenario.ts'

function scenarioOf(...actions) {
  return {
    version: 1,
    agents: [{ id: 'a', hostname: 'node-1', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'm', kind: 'marathon' }],
    actions: actions.map((action, k) => ({ atMs: 1000 * (k + 1), framework: 'm', ...action })),
  }
}

function warningsOf(...actions) {
  const document = scenarioOf(...actions)
  const warnings = scenarioWarnings(document, parseScenario(document).value, 60_000)
  return warnings.map(
    (one) => `${one.path.replace(/^\/actions\/\d\/\w+/, '')}: ${warningText(wordsFor('en', 'warnings'))(one)}`,
  )
}

const app = (keys) => ({ id: 'web', cmd: 'sleep 9', ...keys })
const submit = (keys) => ({ do: 'submitApp', app: app(keys) })
const update = (keys) => ({ do: 'updateApp', app: { id: '/web', ...keys } })
const group = (keys) => ({ do: 'submitGroup', group: { id: '/shop', ...keys } })
const pod = (container, keys) => {
  const containers = [{ name: 'c', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'x' } }, ...container }]
  return { do: 'request', method: 'POST', path: '/v2/pods', body: { id: '/pod', containers, ...keys } }
}
const docker = (keys, more) => ({ container: { type: 'DOCKER', docker: { image: 'dns', ...keys }, ...more } })
const mapping = (protocol, hostPort = 5353) => ({ containerPort: 53, hostPort, protocol })
const BRIDGE = { networks: [{ mode: 'container/bridge' }] }
const TWICE = { portMappings: [mapping('tcp'), mapping('udp')] }
const ONCE = { portMappings: [mapping('udp,tcp')] }
const MAPPED = { ...BRIDGE, ...docker({}, { portMappings: [{ containerPort: 80, hostPort: 0, servicePort: 10_001 }] }) }
const zero = (protocol) => ({ healthChecks: [{ protocol, portIndex: 0, maxConsecutiveFailures: 0 }] })

it.each([
  [[submit(docker({ network: 'BRIDGE', ...TWICE }))], /^\/container\/docker\/portMappings: host port 5353 .*"udp,tcp"/],
  [[submit({ ...docker({}, ONCE), ...BRIDGE }), update(docker({}, TWICE))], /^\/container\/portMappings: host port/],
  [[submit(docker(ONCE))], /^\/container\/docker\/portMappings: Marathon deletes port mappings/],
  [[update(docker({}, ONCE))], /^\/container\/portMappings: Marathon deletes/],
  [[group({ apps: [app(BRIDGE)] }), update({ id: '/shop/web', ...docker({}, TWICE) })], /host port 5353/],
  [[group({ apps: [app(docker({}, ONCE))] })], /^\/apps\/0\/container\/portMappings: Marathon deletes/],
  [[submit({ ...MAPPED, portDefinitions: [{ port: 8088 }], requirePorts: true })], /^\/portDefinitions: .*"hostPort"/],
  [[submit({ ...docker({ network: 'BRIDGE' }), ports: [8088] })], /^\/ports: outside host networking/],
  [[submit({ ...MAPPED, ports: [10_001], requirePorts: true })], /^\/requirePorts: outside host networking/],
  [[submit(MAPPED), update({ requirePorts: true })], /^\/requirePorts: outside host networking/],
  [[group({ apps: [app({ ...MAPPED, ports: [80] })] })], /^\/apps\/0\/ports: outside host networking/],
  [[submit({ dependencies: ['/db'] })], /^\/dependencies\/0: no app or group here has the id "\/db"/],
  [
    [group({ apps: [app({ id: 'database' }), app({ dependencies: ['databse'] })] })],
    /^\/apps\/1\/dependencies\/0: .*"\/shop\/databse".*did you mean "\/shop\/database"\?$/,
  ],
  [[submit(), group({ dependencies: ['/web'], apps: [app()] })], /^\/dependencies\/0: .*only on groups/],
  [[pod(), submit({ dependencies: ['/pod'] })], /no app or group here has the id "\/pod"/],
  [[submit(docker({}, { mem: 2048 }))], /^\/container\/mem: Marathon ignores this key; move it to the top level$/],
  [[group({ apps: [app(docker({ instances: 2 }))] })], /^\/apps\/0\/container\/docker\/instances: .*top level$/],
  [[submit({ image: 'dns' })], /move it into container\.docker$/],
  [[submit({ maximumOverCapacity: 0 })], /move it into upgradeStrategy$/],
  [[submit({ mem: 64, ...docker({}, { mem: 2048 }) })], /Marathon ignores this key$/],
  [[pod({ disk: 5 })], /^\/containers\/0\/disk: .*move it into containers\[0\]\.resources$/],
  [[pod({}, { instances: 5 })], /move it into scaling$/],
  [[submit(zero('MESOS_TCP'))], /^\/healthChecks\/0\/maxConsecutiveFailures: in a check that Mesos runs, 0 kills/],
  [[submit(zero('mesos_tcp'))], /0 kills the task/],
  [[submit({ dependencies: ['/b'] })], /ignores this dependency$/],
  [[submit({ id: '/storage/db' }), submit({ dependencies: ['db'] })], /did you mean "\/storage\/db"/],
  [
    [
      group({
        groups: [
          { id: 'page-cache', apps: [app({ id: 'main' })] },
          { id: 'storefront', dependencies: ['page-cache'], apps: [app({ id: 'cache' })] },
        ],
      }),
    ],
    /did you mean "\/shop\/page-cache"/,
  ],
  [[submit(), update(zero('MESOS_HTTP'))], /0 kills the task/],
  [[pod({ healthCheck: { exec: { command: { shell: 'x' } }, maxConsecutiveFailures: 0 } })], /0 kills the task/],
])('warns once: %#', (actions, text) => expect(warningsOf(...actions)).toEqual([expect.stringMatching(text)]))

it.each([
  [[submit({ ...docker({}, ONCE), ...BRIDGE }), update(docker({}, ONCE))]],
  [[submit({ ...docker({}, { portMappings: [mapping('tcp', 0), mapping('udp', 0)] }), ...BRIDGE })]],
  [[submit({ dependencies: ['/shop', '/shop/web'] }), group({ apps: [app()] })]],
  [[submit(zero('TCP'))]],
  [[submit({ ...MAPPED, ports: [10_001], portDefinitions: [{ port: 10_001 }], requirePorts: true })]],
  [[submit({ ...MAPPED, portDefinitions: [], requirePorts: false })]],
])('does not warn: %#', (actions) => expect(warningsOf(...actions)).toEqual([]))

it('finds the constraint that names an agent’s id for as long as the app has it', () => {
  const pinned = submit({ constraints: [['hostname', 'CLUSTER', 'a']] })
  const { value } = parseScenario(scenarioOf(pinned, update({ instances: 2 }), update({ constraints: [] })))
  expect([0, 1000, 2000, 3000].map((atMs) => hostWarningsAt(value, '/web', atMs).length)).toEqual([0, 1, 1, 0])
})

it('warns of a health check that the real Marathon finds no port for', () => {
  expect(warningsOf(submit({ healthChecks: [{}] }))).toEqual([expect.stringMatching(/^\/healthChecks\/0: .*portIndex/)])
  expect(warningsOf(submit({ healthChecks: [{}], portDefinitions: [{}] }))).toEqual([])
})

const NO_IMAGE = { cmd: undefined, args: ['/opt/server'], container: { type: 'MESOS' } }

it.each([
  [[submit({ executor: '/opt/bin/my-executor' }), update({ instances: 2 })], [/^\/executor: a real cluster starts/]],
  [[submit({ executor: '//cmd' }), update({ executor: '' })], []],
  [[submit(NO_IMAGE), update({ instances: 2 })], [/^\/args: .* every launch of this app fails/]],
  [[group({ apps: [app(NO_IMAGE)] })], [/^\/apps\/0\/args: /]],
  [[submit({}), update({ constraints: [['rack', 'GROUP_BY']] })], [/^\/constraints: .* finds no offer for this app/]],
  [[submit({ ...docker({}, { ...ONCE, type: 'MESOS' }), ...BRIDGE })], [/^\/container: .*"udp,tcp" as one protocol/]],
  [[submit({ ...docker({}, ONCE), ...BRIDGE })], []],
])('warns once of an app that a real cluster treats differently: %#', (actions, expected) => {
  expect(warningsOf(...actions)).toEqual(expected.map((text) => expect.stringMatching(text)))
})
