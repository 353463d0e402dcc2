// @module-tag long
/** What fails on a real cluster fails in a run too, and its warning explains why. */
import { describe, expect, it } from 'vitest'
import { simulate } from './library.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const RESOURCES = 'cpus:4;mem:4096;ports:[31000-32000]'
const APP = { id: '/web', cmd: './web', cpus: 0.1 }
const TIMING = { gracePeriodSeconds: 10, intervalSeconds: 5, timeoutSeconds: 2, delaySeconds: 0 }
const act = (atMs, name, keys) => ({ atMs, do: name, framework: 'marathon', ...keys })

function scenarioWith(app, agent = {}, later = []) {
  return {
    version: 1,
    agents: [{ id: 'box', resources: RESOURCES, ...agent }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [act(1000, 'submitApp', { app: { ...APP, ...app } }), ...later],
    untilMs: 90_000,
  }
}

const codesOf = (run) => run.warnings.map(({ code }) => code)
const deploymentsEnded = (run) => run.ofType('sent').filter(({ name }) => name === 'deployment_success').length
const hasLaunched = (run) => run.timeline().workloads.some(({ tasks }) => tasks.length > 0)

async function explanationOf(scenario): Promise<string> {
  await shell.run('explain', shell.file('scenario.json', scenario), '--app', '/web', '--format', 'text')
  return shell.out
}

describe('a constraint on hostname', () => {
  it.each([
    [['IS', 'box'], false, ['pinnedToId']],
    [['UNLIKE', 'box'], true, ['pinnedToId']],
    [['IS', '10.0.0.7'], true, []],
  ])('%j compares the host name and not the id', (constraint, launches, codes) => {
    const run = simulate(scenarioWith({ constraints: [['hostname', ...constraint]] }, { hostname: '10.0.0.7' }))
    expect([hasLaunched(run), codesOf(run)]).toEqual([launches, codes])
  })

  it('of a pod does too', () => {
    const containers = [{ name: 'main', resources: { cpus: 0.1, mem: 32 }, exec: { command: { shell: './web' } } }]
    const placement = { constraints: [{ fieldName: 'hostname', operator: 'IS', value: 'box' }] }
    const body = { id: '/web', containers, scheduling: { placement } }
    const actions = [act(1000, 'request', { method: 'POST', path: '/v2/pods', body })]
    const run = simulate({ ...scenarioWith({}, { hostname: '10.0.0.7' }), actions })
    expect([hasLaunched(run), codesOf(run)]).toEqual([false, ['pinnedToId']])
  })
})

describe('a health check without a port', () => {
  const withCheck = (protocol, later = []) => scenarioWith({ healthChecks: [{ protocol, ...TIMING }] }, {}, later)

  it.each(['HTTP', 'TCP'])('fails until Marathon kills the task (%s)', async (protocol) => {
    const run = simulate(withCheck(protocol))
    expect([deploymentsEnded(run), codesOf(run)]).toEqual([0, ['checkWithoutPort']])
    const kill = run.ofType('sent').find(({ name }) => name === 'unhealthy_instance_kill_event')
    expect(kill.body.reason).toContain("unable to get the task's effectivePort")
    expect(await explanationOf(withCheck(protocol))).toContain('the check names no port, so it never passes')
  })

  it('is not sent to Mesos, so the deployment waits for ever', async () => {
    const run = simulate(withCheck('MESOS_HTTP'))
    expect(deploymentsEnded(run)).toBe(0)
    expect(run.timeline().workloads[0].tasks).toHaveLength(1)
    const explanation = await explanationOf(withCheck('MESOS_HTTP'))
    expect(explanation).toContain('the check names no port')
    expect(explanation).not.toContain('assumed to pass')
  })

  it('gets the first port from any update, which restarts the app', async () => {
    const scenario = withCheck('MESOS_HTTP', [act(30_000, 'scaleApp', { app: '/web', instances: 2, force: true })])
    const run = simulate(scenario)
    expect(deploymentsEnded(run)).toBe(1)
    expect(run.timeline().workloads[0].tasks).toHaveLength(3)
    expect(await explanationOf(scenario)).not.toContain('names no port')
  })

  it('has the first port if PUT creates the app', () => {
    const actions = [act(1000, 'updateApp', { app: { ...APP, healthChecks: [{ protocol: 'HTTP', ...TIMING }] } })]
    const run = simulate({ ...scenarioWith({}), actions })
    expect([deploymentsEnded(run), codesOf(run)]).toEqual([1, []])
  })
})

it.each([
  [{ protocol: 'HTTP', port: 80 }, 0, ['checkPortUnmapped']],
  [{ protocol: 'TCP', port: 80 }, 0, ['checkPortUnmapped']],
  [{ protocol: 'HTTP', port: 31_080 }, 1, []],
  [{ protocol: 'MESOS_HTTP', port: 80 }, 1, []],
])('in bridge mode, the check %j lets %i deployments end', (check, count, codes) => {
  const container = { docker: { image: 'nginx' }, portMappings: [{ containerPort: 80, hostPort: 31_080 }] }
  const app = { container, networks: [{ mode: 'container/bridge' }], healthChecks: [{ ...check, ...TIMING }] }
  const run = simulate(scenarioWith(app))
  expect([deploymentsEnded(run), codesOf(run)]).toEqual([count, codes])
})

it.each([
  [31_080, /^- Set portIndex in the health check of \/web: /m],
  [80, /^- Offer port 80 on box.* set portIndex in the health check of \/web/im],
])('corrects an unmapped check in its fixes, with the host port %i', async (hostPort, fix) => {
  const container = { docker: { image: 'nginx' }, portMappings: [{ containerPort: 3000, hostPort }] }
  const healthChecks = [{ protocol: 'HTTP', port: 3000, ...TIMING }]
  const app = { container, networks: [{ mode: 'container/bridge' }], healthChecks }
  expect(await explanationOf(scenarioWith(app))).toMatch(fix)
})

describe('an agent with an attribute that Mesos refuses', () => {
  const attributes = { disks: '[ssd,hdd]' }

  it('never registers', async () => {
    expect(hasLaunched(simulate(scenarioWith({}, { attributes })))).toBe(false)
    expect(await explanationOf(scenarioWith({}, { attributes }))).toContain('box: the agent refuses to start')
  })

  it.each([
    { do: 'restartAgent', agent: 'box' },
    { do: 'addAgent', agent: { id: 'new', resources: RESOURCES, attributes: 'rack:a; ' } },
  ])('does not start with $do either', (action) => {
    const run = simulate(scenarioWith({}, { attributes }, [{ atMs: 9000, ...action }]))
    expect(hasLaunched(run)).toBe(false)
    expect(run.warnings.at(-1).message).toContain('would not start: Mesos refuses its attribute')
  })
})

describe('"residency" without a volume', () => {
  const residency = { taskLostBehavior: 'WAIT_FOREVER' }

  it.each([
    [{ unreachableStrategy: { inactiveAfterSeconds: 3, expungeAfterSeconds: 6 } }, 'must be disabled for resident'],
    [{ upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 1 } }, 'got 1.0, expected 0.0'],
    [{ acceptedResourceRoles: ['*', 'db'] }, 'A resident app must have'],
  ])('is refused with %j', (keys, message) => {
    const run = simulate(scenarioWith({ residency, ...keys }))
    expect(hasLaunched(run)).toBe(false)
    expect(run.warnings[0].message).toContain(message)
  })

  it('is not stored, so that a later update passes', () => {
    const run = simulate(scenarioWith({ residency }, {}, [act(30_000, 'updateApp', { app: { id: '/web', mem: 64 } })]))
    expect([deploymentsEnded(run), codesOf(run)]).toEqual([2, ['residency']])
  })
})

describe('an import', () => {
  const framework = (id) => ({ id, name: `marathon-${id}`, active: true, tasks: [] })
  const agent = { id: 'S0', hostname: 'box', active: true, resources: { cpus: 4, mem: 4096, ports: '[31000-32000]' } }
  const stateWith = (...ids) => ({
    id: 'M',
    version: '1.11.0',
    flags: {},
    slaves: [agent],
    frameworks: ids.map(framework),
  })
  const info = (version, frameworkId) => ({ name: 'marathon', version, frameworkId, marathon_config: {} })
  const filesOf = (documents) => documents.map((document, i) => shell.file(`${i}.json`, document))

  it.each([
    ['1.11 and its state', [stateWith('F1'), info('1.11.30', 'F1')], [true]],
    ['1.11 and only apps', [APP, info('1.11.30', 'F1')], [true]],
    ['1.11 and only agents', [APP, { slaves: [agent] }, info('1.11.30', 'F1')], [true]],
    ['1.11 beside another Marathon', [stateWith('F1', 'F2'), info('1.11.30', 'F2')], [undefined, true]],
    ['1.11 of another cluster', [stateWith('F1'), info('1.11.30', 'F9')], [undefined]],
    ['1.1.1', [stateWith('F1'), info('1.1.1', 'F1')], [undefined]],
    ['an unknown version', [stateWith('F1'), APP], [undefined]],
  ])('of %s sets asImplemented to %j', async (_, documents, expected) => {
    await shell.run('import', ...filesOf(documents))
    expect(JSON.parse(shell.out).frameworks.map(({ asImplemented }) => asImplemented)).toEqual(expected)
    expect(shell.problems.join().includes('known bugs of Marathon 1.11')).toBe(expected.includes(true))
  })

  it('keeps a saved app that Marathon refuses, so that explain says why', async () => {
    const apps = [{ ...APP, constraints: [['hostname', 'UNIQUE', '']] }]
    await shell.run('import', ...filesOf([{ apps }, { slaves: [agent] }]))
    expect(await explanationOf(JSON.parse(shell.out))).toMatch(/Marathon rejected it: .*UNIQUE does not accept a value/)
  })
})
