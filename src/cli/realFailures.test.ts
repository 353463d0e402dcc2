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
  [{ protocol: 'MESOS_HTTP', port: 8080 }, 1, []],
  [{ protocol: 'MESOS_HTTP', port: 31_080 }, 0, ['checkOnHostPort']],
  [{ protocol: 'MESOS_TCP', port: 31_080 }, 0, ['checkOnHostPort']],
])('in bridge mode, the check %j lets %i deployments end', (check, count, codes) => {
  const container = { docker: { image: 'nginx' }, portMappings: [{ containerPort: 80, hostPort: 31_080 }] }
  const app = { container, networks: [{ mode: 'container/bridge' }], healthChecks: [{ ...check, ...TIMING }] }
  const run = simulate(scenarioWith(app))
  expect([deploymentsEnded(run), codesOf(run)]).toEqual([count, codes])
})

it.each([
  [{ protocol: 'HTTP', portIndex: 0 }, { containerPort: 80, hostPort: 0 }, ['checkOnContainerNetwork']],
  [{ protocol: 'TCP' }, { containerPort: 80, hostPort: 31_080 }, ['checkOnContainerNetwork']],
  [{ protocol: 'HTTP', port: 31_080 }, { containerPort: 80, hostPort: 31_080 }, ['checkOnContainerNetwork']],
  [{ protocol: 'HTTP', port: 80 }, { containerPort: 80, hostPort: 0 }, []],
  [{ protocol: 'MESOS_HTTP', portIndex: 0 }, { containerPort: 80, hostPort: 0 }, []],
  [{ protocol: 'HTTP', portIndex: 0 }, { containerPort: 80 }, []],
  [{ protocol: 'HTTP', portIndex: 0 }, { containerPort: 0, hostPort: 0 }, []],
  [{ protocol: 'HTTP', portIndex: 0 }, { containerPort: 31_080, hostPort: 31_080 }, []],
])('on a container network, the check %j of the mapping %j has the warnings %j', (check, mapping, codes) => {
  const container = { docker: { image: 'nginx' }, portMappings: [mapping] }
  const app = { container, networks: [{ mode: 'container', name: 'dcos' }], healthChecks: [{ ...check, ...TIMING }] }
  expect(codesOf(simulate(scenarioWith(app)))).toEqual(codes)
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

describe('a Mesos check on a host port', () => {
  const mappedTo = (containerPort: number) => {
    const portMappings = [{ containerPort: 22 }, { containerPort, hostPort: 31_500 }]
    const healthChecks = [{ protocol: 'MESOS_HTTP', port: 31_500, ...TIMING }]
    const networks = [{ mode: 'container/bridge' }]
    return scenarioWith({ container: { docker: { image: 'nginx' }, portMappings }, networks, healthChecks })
  }

  it.each([0, 31_500])('passes if the container port is %i', (containerPort) => {
    const run = simulate(mappedTo(containerPort))
    expect([deploymentsEnded(run), codesOf(run)]).toEqual([1, []])
  })

  it('is corrected by the index of its mapping', async () => {
    const text = await explanationOf(mappedTo(80))
    expect(text).toContain('replace "port" with "portIndex": 1')
    expect(text).toMatch(/^- Set portIndex in the health check of \/web: /m)
  })
})

describe('an agent with a host name of its own', () => {
  const killOn = (host: string) => {
    const kill = act(20_000, 'request', {
      method: 'DELETE',
      path: '/v2/apps/web/tasks',
      query: { host, scale: 'true' },
    })
    return simulate(scenarioWith({}, { hostname: '10.0.0.7' }, [kill]))
  }

  it('is selected by that name, and not by its id', () => {
    const killsOn = (host: string) =>
      killOn(host)
        .ofType('sent')
        .filter(({ name }) => name === 'KILL').length
    expect(['10.0.0.7', 'box'].map(killsOn)).toEqual([1, 0])
  })

  it('has that name in events and in HOST, and its id in the records', () => {
    const run = killOn('10.0.0.7')
    const hosts = JSON.stringify(run.ofType('sent')).match(/"host":"[^"]*"/gi)
    expect(new Set(hosts)).toEqual(new Set(['"HOST":"10.0.0.7"', '"host":"10.0.0.7"']))
    expect(new Set(run.ofType('task').map(({ agent }) => agent))).toEqual(new Set(['box']))
  })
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

  it.each([
    ['F1', false],
    ['F9', true],
  ])('of /v2/info with the id %s says that no Marathon matches: %s', async (id, isNoted) => {
    await shell.run('import', ...filesOf([stateWith('F1'), info('1.8.222', id)]))
    expect(/matches no imported Marathon.*1\.json/.test(shell.problems.join())).toBe(isNoted)
  })

  const configured = (config: object) => ({ ...info('1.8.222', 'F1'), marathon_config: config })

  it.each([
    ['agents', [{ slaves: [agent] }], 'prod'],
    ['no cluster', [], 'prod'],
    ['a state, which has the role', [stateWith('F1')], undefined],
  ])('of /v2/info with %s uses its role and flags', async (_, cluster, role) => {
    const config = { mesos_role: 'prod', decline_offer_duration: 30_000, max_instances_per_offer: 2, launch_token: 100 }
    await shell.run('import', ...filesOf([APP, ...cluster, configured(config)]))
    const [marathon] = JSON.parse(shell.out).frameworks
    expect(marathon.role).toBe(role)
    expect(marathon.flags).toMatchObject({ declineOfferDurationMs: 30_000, maxInstancesPerOffer: 2 })
    expect(marathon.flags).not.toHaveProperty('launchTokens')
  })

  it('runs an app on resources that are reserved for the role in /v2/info', async () => {
    const slaves = [{ ...agent, reserved_resources: { prod: agent.resources }, unreserved_resources: {} }]
    await shell.run('import', ...filesOf([{ apps: [APP] }, { slaves }, configured({ mesos_role: 'prod' })]))
    expect(await explanationOf(JSON.parse(shell.out))).toContain('/web is not waiting: 1 of 1 running')
  })

  it('names the settings of /v2/info that are invalid', async () => {
    const config = { max_instances_per_offer: 0, local_port_min: 30_000, local_port_max: 40_000, mesos_user: null }
    await shell.run('import', ...filesOf([APP, configured(config)]))
    expect(JSON.parse(shell.out).frameworks[0].flags).toMatchObject({ maxInstancesPerOffer: 100, localPortMin: 30_000 })
    expect(shell.problems.join()).toMatch(/were not used: max_instances_per_offer$/)
  })

  it('uses the failover timeout of /v2/info, and names the settings that have no key', async () => {
    const config = { failover_timeout: 60, env_vars_prefix: 'X_', webui_url: null, mesos_role: 'prod', ha: false }
    await shell.run('import', ...filesOf([APP, configured(config)]))
    expect(JSON.parse(shell.out).frameworks[0].flags.failoverTimeoutMs).toBe(60_000)
    expect(shell.problems.join()).toMatch(/no key in a scenario, and were not used: env_vars_prefix, ha$/)
  })

  it('of Marathon 1.10 warns that its upgrades hang too', async () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
    const app = { ...APP, instances: 2, healthChecks: [{ protocol: 'HTTP', portIndex: 0 }], upgradeStrategy }
    await shell.run('import', ...filesOf([app, info('1.10.26', 'F1')]))
    expect(shell.problems.join()).toContain('on a real Marathon 1.10 or 1.11, upgrades of this app hang')
  })

  const pools = (text: (value: string) => unknown) =>
    ['web', 'batch'].map((value) => ({ name: 'pool', type: 'TEXT', text: text(value) }))
  const offer = { agentId: 'S0', hostname: 'box', resources: [{ name: 'cpus', scalar: 4 }], attributes: pools(String) }
  const agentInfo = { id: { value: 'S0' }, hostname: 'box', attributes: pools((value) => ({ value })) }

  it.each([
    ['a queue', { queue: [{ count: 1, app: APP, lastUnusedOffers: [{ offer }] }] }],
    ['GET_AGENTS', { type: 'GET_AGENTS', get_agents: { agents: [{ agent_info: agentInfo }] } }],
  ])('of %s keeps the first value of a repeated attribute', async (_, document) => {
    await shell.run('import', ...filesOf([document]))
    expect(JSON.parse(shell.out).agents[0].attributes).toEqual({ pool: 'web' })
    expect(shell.problems.join()).toContain('the others were left out: box (pool:batch)')
  })

  it('keeps a saved app that Marathon refuses, so that explain says why', async () => {
    const apps = [{ ...APP, constraints: [['hostname', 'UNIQUE', '']] }]
    await shell.run('import', ...filesOf([{ apps }, { slaves: [agent] }]))
    expect(await explanationOf(JSON.parse(shell.out))).toMatch(/Marathon rejected it: .*UNIQUE does not accept a value/)
  })
})
