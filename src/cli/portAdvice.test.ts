import { expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const APP = { id: '/ledger', cmd: 'sleep 9000', cpus: 0.25, mem: 192 }
const bridged = (hostPort) => ({
  ...APP,
  networks: [{ mode: 'container/bridge' }],
  container: {
    type: 'DOCKER',
    docker: { image: 'example/ledger:2' },
    portMappings: [{ containerPort: 3000, hostPort }],
  },
})
const pod = (container, rest = {}) => ({
  id: '/ledger',
  containers: [
    { name: 'a', exec: { command: { shell: 'sleep 9000' } }, resources: { cpus: 1, mem: 64 }, ...container },
  ],
  ...rest,
})
const resources = 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]'
const onMesos = (app, { actions = [], agents = [] } = {}) => ({
  version: 1,
  agents: [{ id: 'db-host', resources }, { id: 'node', resources, count: 2 }, ...agents],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }, ...actions],
  untilMs: 60_000,
})

async function output(command, document) {
  shell.out = ''
  expect(await shell.run(...command.split(' '), shell.file('input.json', document))).toBe(0)
  return shell.out.replaceAll('\u00a0', ' ')
}
const explain = (document) => output('explain --app /ledger --format text', document)
const fixesOf = async (document) => (await explain(document)).split('\n').filter((line) => line.startsWith('- '))

it.each([
  ['a port mapping', 80, bridged(80)],
  ['a port in a gap of the ranges', 8080, bridged(8080)],
  ['requirePorts', 80, { ...APP, requirePorts: true, ports: [80, 9000] }],
  ['a pod', 443, pod({ endpoints: [{ name: 'tls', hostPort: 443 }] })],
])('names the port that only the public agent has: %s', { tags: 'long' }, async (_, port, app) => {
  const text = await explain(app)
  expect(text).toMatch(
    new RegExp(`It needs port ${port}, which .* public has the port, but only for role slave_public`),
  )
  expect(text).toMatch(
    new RegExp(`Offer port ${port} on private-1 .set ports:.*-32000. in --resources and restart the agent`),
  )
  expect(await output('run --format summary', app)).toContain(`port ${port} is offered only for role slave_public`)
})

it('names a port that is reserved for a role that Marathon does not have', { tags: 'long' }, async () => {
  const agents = [{ id: 'edge', resources: 'cpus:4;mem:4096;ports(lb):[80-80]' }]
  expect(await explain(onMesos(bridged(80), { agents }))).toMatch(/port 80.* edge has the port.* role lb/)
})

it('says which cluster it assumes for a bare app, and which ports depend on that', { tags: 'long' }, async () => {
  expect(await explain(bridged(6379))).toMatch(/assumes a default DC\/OS cluster.* Port 6379 is outside .*31000–32000/)
  expect(await explain(bridged(31_500))).toMatch(/assumes a default DC\/OS cluster.*16 GB\.\n/)
  expect(await explain(onMesos(bridged(6379)))).not.toContain('DC/OS')
  const { assumedCluster } = JSON.parse(await output('explain --app /ledger', bridged(6379)))
  expect(assumedCluster).toEqual({ name: 'DC/OS', nonDefaultPorts: [6379] })
  await output('run --format summary', bridged(6379))
  expect(shell.problems).toEqual([expect.stringMatching(/assumes a default DC\/OS cluster.* Port 6379/)])
})

it('offers the port on the host to which the app is pinned, and adds no second host of that name', async () => {
  expect(await fixesOf(onMesos({ ...bridged(5432), constraints: [['hostname', 'CLUSTER', 'db-host']] }))).toEqual([
    expect.stringContaining('Use any free host port'),
    expect.stringMatching(/Offer port 5432 on db-host .*new agent ID.*1 of 1 is running within \d s/),
  ])
})

it('offers the port on one agent for each instance, unless it is only in use', { tags: 'long' }, async () => {
  expect(await explain(onMesos({ ...bridged(5432), instances: 2 }))).toMatch(/Offer port 5432 on 2 agents.*2 of 2/)
  expect(await explain(onMesos({ ...bridged(31_500), instances: 4 }))).not.toContain('Offer port')
})

const NO_SURGE = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
const CHECKED = {
  ...bridged(0),
  healthChecks: [{ protocol: 'MESOS_HTTP', portIndex: 0, intervalSeconds: 10, timeoutSeconds: 5 }],
  upgradeStrategy: NO_SURGE,
}
const LARGE_CONTAINER = { resources: { cpus: 6, mem: 64 }, healthCheck: { exec: { command: { shell: 'true' } } } }

it.each([
  ['Lower /ledger from 6 CPUs to 4 CPUs', { ...CHECKED, cpus: 6 }],
  [
    'Lower /ledger from 6 CPUs to 4 CPUs',
    { ...CHECKED, cpus: 6, instances: 3, upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0.2 } },
  ],
  ['Drop the constraint', { ...CHECKED, constraints: [['hostname', 'CLUSTER', 'privat-1']] }],
  ['Change the constraint', { ...CHECKED, constraints: [['hostname', 'CLUSTER', 'privat-1']] }],
  ['Lower', pod(LARGE_CONTAINER, { scheduling: { upgrade: NO_SURGE } })],
])('resubmits an app whose update would never start: %s', { tags: 'long' }, async (fix, app) => {
  expect(await explain(app)).toMatch(new RegExp(`- ${fix}.*, and delete and resubmit it: `))
})

it('updates the app if its strategy allows an extra instance', { tags: 'long' }, async () => {
  expect(await explain({ ...CHECKED, cpus: 6, upgradeStrategy: undefined })).toContain(
    '- Lower /ledger from 6 CPUs to 4 CPUs: ',
  )
})

it.each([
  [4, '- Delete /ledger and resubmit its newest version'],
  [5, '- Request 4 CPUs, and delete and resubmit it'],
])('resubmits an app whose forced update to %i CPUs is stuck', { tags: 'long' }, async (cpus, fix) => {
  const actions = [{ atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/ledger', cpus }, force: true }]
  expect(await fixesOf(onMesos({ ...CHECKED, cpus: 6 }, { actions }))).toEqual([expect.stringContaining(fix)])
})
