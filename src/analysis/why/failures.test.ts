// @module-tag long
import { describe, expect, it } from 'vitest'
import { explain } from '#facts/why/explain.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { applyPatch } from '#model/patch.ts'
import { cluster, explainWithShortForecast, momentOf, submit } from './incidents.fixture.ts'

const AGENT = { id: 'a', resources: 'cpus:4;mem:4096;disk:10000' }
const DOCKER = { type: 'DOCKER', docker: { image: 'example/web', forcePullImage: true } }
const web = (app, atMs = 2000) => submit(atMs, { id: '/web', cmd: 'serve', cpus: 1, mem: 256, ...app })
const deeds = ({ fixes }) => fixes.map(({ does }) => does)

/** Explains /web, and checks in a separate run that with each fix all instances stay up without a new failure. */
function ask(given, seconds) {
  const document = { ...given, untilMs: seconds * 1000 }
  const result = explainWithShortForecast(document, momentOf(document, seconds * 1000), { app: '/web' })
  for (const { change, launchesAtMs, does } of result.fixes) {
    const untilMs = Math.max(launchesAtMs, seconds * 1000) + 90_000
    const later = explain(momentOf({ ...applyPatch(document, change).value, untilMs }, untilMs), { app: '/web' })
    expect(later.instances.running, does).toBeGreaterThan(0)
    expect(later.failures?.atMs ?? 0, does).toBeLessThanOrEqual(launchesAtMs)
  }
  return result
}

describe('an app in a crash loop', () => {
  const document = cluster(
    [AGENT],
    [web({ cmd: 'sleep 8; exit 1', container: { ...DOCKER, docker: { image: 'db' } } })],
  )

  it('has its failures at every moment, and never looks recovered', () => {
    const end = momentOf({ ...document, untilMs: 120_000 }, 120_000)
    const seen = new Set()
    for (let at = 40_000; at < 120_000; at += 1000) {
      const { failures, why } = explain({ ...end, at, ordinal: end.trace.ordinalAt(at) }, { app: '/web' })
      expect(failures).toMatchObject({ state: 'TASK_FAILED', message: 'Container exited with status 1', looping: true })
      seen.add(why)
    }
    expect([...seen]).toEqual(expect.arrayContaining([null, 'Backoff']))
  })

  it.each([200, 290])('is called broken at %i s, and gets no false cure', (seconds) => {
    const result = ask(document, seconds)
    expect(result).toMatchObject({ failures: { broken: true, reason: null }, fixes: [], launchesAnywayAtMs: null })
    expect(result.failures.count).toBeGreaterThan(10)
  })

  it.each([
    ['pull', { env: { MESOSCOPE_PULL: 'fail' }, container: DOCKER }],
    ['memory', { env: { MESOSCOPE_MEMORY: 'leak' } }],
    ['finished', { cmd: 'sleep 1' }],
  ])('gets no cure for a failure of the kind %s that is its own', (kind, app) => {
    expect(ask(cluster([AGENT], [web(app)]), 60)).toMatchObject({ failures: { kind, broken: true }, fixes: [] })
  })

  it('gets no room that it would only crash in', () => {
    const result = ask(cluster([AGENT], [web({ cpus: 8, cmd: 'sleep 2; exit 3' })]), 30)
    expect(result).toMatchObject({ why: 'InsufficientCpus', fixes: [], failsAnyway: 'Command exited with status 3' })
  })

  it('has no failures after an update, and recovers after a single one', () => {
    const update = {
      atMs: 30_000,
      do: 'updateApp',
      framework: 'marathon',
      app: { id: '/web', cmd: 'serve' },
      force: true,
    }
    expect(ask(cluster([AGENT], [web({ cmd: 'exit 1' }), update]), 60).failures).toBeNull()
    const once = cluster([AGENT], [web({}), { atMs: 10_000, do: 'failTask', task: '/web' }])
    expect(ask(once, 60)).toMatchObject({
      waiting: false,
      failures: { count: 1, looping: false, broken: false },
      fixes: [],
    })
  })
})

describe('the first fix', () => {
  it.each([
    [{}, 60],
    [{}, 61],
    [{ container: DOCKER }, 90],
    [{ instances: 3 }, 45],
  ])('of a process that outgrows its limit is more memory: %j at %i s', (app, seconds) => {
    const result = ask(cluster([AGENT], [web({ env: { MESOSCOPE_MEMORY: '900' }, ...app })]), seconds)
    expect(result.failures).toMatchObject({ kind: 'memory', broken: false })
    expect(result.fixes).toMatchObject([{ does: 'moreMemory', facts: { mb: 1024 } }])
  })

  it('adds an agent if none has that much memory', () => {
    expect(deeds(ask(cluster([AGENT], [web({ env: { MESOSCOPE_MEMORY: '6000' } })]), 40))).toEqual(['moreMemoryAndAdd'])
  })

  it.each([100_000, 400_000])('of a pull of %i ms is a longer timeout, which the facts name', (imagePullMs) => {
    const result = ask(cluster([{ ...AGENT, imagePullMs }], [web({ container: DOCKER })]), 300)
    expect(result).toMatchObject({
      why: 'Pulling',
      facts: { timeout: 'executorRegistrationTimeoutMs', timeoutMs: 60_000 },
      failures: { reason: 'REASON_CONTAINER_LAUNCH_FAILED', count: 4 },
    })
    expect(deeds(result)).toEqual(['longerRegistration'])
  })

  it('is a longer launch timeout if Marathon gives up first', () => {
    const agent = { ...AGENT, imagePullMs: 400_000, flags: { executorRegistrationTimeoutMs: 900_000 } }
    const result = ask(cluster([agent], [web({ container: DOCKER })]), 360)
    expect([result.failures.kind, deeds(result)[0]]).toEqual(['overdue', 'longerLaunch'])
  })

  it.each([
    ['HTTP', 200, 60],
    ['HTTP', 360, 60],
    ['HTTP', 360, 200],
    ['MESOS_HTTP', 360, 200],
  ])('of a slow start (%s, %i s) is a longer grace period, at %i s', (protocol, start, seconds) => {
    const check = { portIndex: 0, protocol, path: '/', gracePeriodSeconds: 120, intervalSeconds: 5, timeoutSeconds: 3 }
    const result = ask(
      cluster([AGENT], [web({ env: { MESOSCOPE_HEALTHY_AFTER: `${start}` }, healthChecks: [check] })]),
      seconds,
    )
    expect(result.why).toBe('Unhealthy')
    expect(result.failures?.kind).toBe(seconds > 140 ? 'health' : undefined)
    expect(deeds(result)).toEqual(['longerGrace', 'dropHealthChecks'])
  })

  it('of a broken agent is its repair', () => {
    const result = ask(cluster([AGENT], [{ atMs: 0, do: 'failLaunches', step: 'start', agent: 'a' }, web({})]), 60)
    expect([result.failures.broken, deeds(result)]).toEqual([false, ['repairAgent']])
  })
})

describe('a pull that outlasts the failed attempts', () => {
  it('gets a longer timeout, although the app would start as early without', () => {
    const app = web({ container: { type: 'MESOS', docker: { image: 'shop/web' } } })
    const answer = ask(cluster([{ ...AGENT, imagePullMs: 200_000 }], [app]), 100)
    expect([answer.failures.kind, deeds(answer)]).toEqual(['register', ['longerRegistration']])
    expect(answer.launchesAnywayAtMs).toBeLessThan(answer.fixes[0].launchesAtMs + 1000)
  })
})

describe('what a service has left behind', () => {
  const tasks = [{ id: 'node', count: 2, cpus: 3, mem: 1024, reserve: true }]
  const frameworks = [
    { id: 'marathon', kind: 'marathon' },
    { id: 'store', kind: 'batch', role: 'store', failoverTimeoutMs: 604_800_000, tasks },
  ]
  const after = (end) =>
    cluster([{ ...AGENT, count: 2 }], [{ atMs: 20_000, do: end, framework: 'store' }, web({ cpus: 2 }, 30_000)], {
      frameworks,
    })

  it('is released first if it is a reservation', () => {
    const result = ask(after('teardown'), 80)
    expect([result.why, result.facts.orphaned, deeds(result)[0]]).toEqual(['OtherRole', 'store', 'unreserve'])
  })

  it.each([
    ['teardown', 'unreserve'],
    ['crashScheduler', 'removeAbandoned'],
  ])('includes the labelled reservations and volumes of a Marathon after its %s', (end, does) => {
    const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }]
    const db = { ...web({ id: '/db', cpus: 3, container: { type: 'MESOS', volumes } }), framework: 'old' }
    const actions = [db, { atMs: 20_000, do: end, framework: 'old' }, web({ cpus: 2 }, 30_000)]
    const both = [frameworks[0], { id: 'old', kind: 'marathon', role: 'old' }]
    const { why, fixes } = ask(cluster([AGENT], actions, { frameworks: both }), 80)
    expect(why).toBe(end === 'teardown' ? 'OtherRole' : 'InsufficientCpus')
    // The teardown of a Marathon whose app still runs costs that app its instance, and so comes last.
    const fix = fixes.at(end === 'teardown' ? 0 : -1)
    expect(fix).toMatchObject({ does, facts: { how: 'volumes' }, displaces: end === 'teardown' ? [] : ['/db'] })
    expect(fix.change.at(-1).value).toMatchObject({ do: 'unreserve', role: 'old', destroyVolumes: true })
  })

  it('is named if its tasks use a reservation of the waiting app’s own role', () => {
    const agent = { id: 'a', resources: 'cpus(store):4;mem(store):4096' }
    const sameRole = [
      { ...frameworks[0], role: 'store' },
      { ...frameworks[1], tasks: [{ id: 'node', cpus: 3, mem: 1024 }] },
    ]
    const actions = [{ atMs: 20_000, do: 'crashScheduler', framework: 'store' }, web({ cpus: 2 }, 30_000)]
    const result = ask(cluster([agent], actions, { frameworks: sameRole }), 80)
    expect([result.why, result.facts.abandoned]).toEqual(['InsufficientCpus', 'store'])
    expect(deeds(result)).toContain('removeAbandoned')
  })

  it('is named if the scheduler was only killed', () => {
    const result = ask(after('crashScheduler'), 80)
    expect(result.fixes[0]?.displacesTasksOf).toEqual(['store'])
    expect([result.why, result.facts.abandoned, deeds(result)[0]]).toEqual([
      'InsufficientCpus',
      'store',
      'removeAbandoned',
    ])
  })
})

describe('the cause in a cluster with a public agent', () => {
  it.each([
    [{ cpus: 8 }, 'InsufficientCpus'],
    [{ mem: 20_000 }, 'InsufficientMemory'],
    [{ instances: 6, constraints: [['hostname', 'UNIQUE']] }, 'UnfulfilledConstraint'],
    [{ cpus: 3, instances: 6 }, 'InsufficientCpus'],
    [{ portDefinitions: [{ port: 22 }], requirePorts: true }, 'InsufficientPorts'],
    [{ portDefinitions: [{ port: 80 }], requirePorts: true }, 'UnfulfilledRole'],
    [{ constraints: [['public_ip', 'IS', 'true']] }, 'UnfulfilledRole'],
    [{ cpus: 8, acceptedResourceRoles: ['slave_public'] }, 'InsufficientCpus'],
  ])('of %j is %s', (app, why) => {
    const moment = momentOf({ ...DCOS_CLUSTER, actions: [web(app)], untilMs: 30_000 }, 30_000)
    expect(explain(moment, { app: '/web' }).why).toBe(why)
  })
})

describe('a volume of type mount or path', () => {
  const frameworks = [{ id: 'marathon', kind: 'marathon', role: 'prod' }]
  const withDisks = (disks, persistent, instances = 1) => {
    const container = { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent }] }
    return cluster([{ ...AGENT, resources: `${AGENT.resources};${disks}` }], [web({ container, instances })], {
      frameworks,
    })
  }

  it.each(['mount', 'path'])('waits for a %s disk, and fits on the root disk or a new agent', (type) => {
    const result = ask(withDisks('', { type, size: 5000 }), 60)
    expect(result).toMatchObject({ why: 'InsufficientDisk', facts: { disk: type, needed: '5000' } })
    expect(deeds(result)).toEqual(['rootVolume', 'addAgentWithDisk'])
  })

  it.each([
    ['disk[MOUNT:/mnt/a]:9000', { type: 'mount', size: 1000 }, 1],
    ['disk[MOUNT:/mnt/a]:9000;disk[MOUNT:/mnt/b]:1000', { type: 'mount', size: 1000 }, 2],
    ['disk[MOUNT:/mnt/a]:9000', { type: 'mount', size: 1000, maxSize: 2000 }, 0],
    ['disk[PATH:/mnt/a]:2500', { type: 'path', size: 1000 }, 2],
    [
      'disk[PATH:/ssd]:1000;disk[PATH:/hdd]:9000',
      { type: 'path', size: 1000, constraints: [['path', 'LIKE', '.*ssd']] },
      1,
    ],
    ['disk[PATH:/mnt/a]:90000', { type: 'root', size: 6000 }, 1],
  ])('with %s, %j runs %i of 3 instances', (disks, persistent, running) => {
    const result = explain(momentOf(withDisks(disks, persistent, 3), 60_000), { app: '/web' })
    expect(result).toMatchObject({ why: 'InsufficientDisk', instances: { running } })
  })
})

describe('a constraint on hostname', () => {
  const agents = [
    { ...AGENT, hostname: '192.0.2.1' },
    { ...AGENT, id: 'b', hostname: '192.0.2.2' },
  ]

  it.each([
    [['hostname', 'CLUSTER', '192.0.2.1'], ['a']],
    [['@hostname', 'IS', '192.0.2.2'], ['b']],
    [['hostname', 'UNLIKE', '.*\\.1'], ['b']],
  ])('%j places the app on %j', (constraint, expected) => {
    const { trace } = momentOf(cluster(agents, [web({ instances: 2, constraints: [constraint] })]), 60_000)
    const series = trace.series.get('app/marathon//web')
    const { tasks, running } = trace.pointBody(series, series.timesMs.length - 1)
    expect([running, ...new Set(tasks.map(({ agent }) => agent))]).toEqual([2, ...expected])
  })

  it('that no agent meets is cured by an agent with that host name', () => {
    const result = ask(cluster(agents, [web({ constraints: [['hostname', 'CLUSTER', 'db1.example']] })]), 30)
    expect([result.why, ...deeds(result)]).toEqual([
      'UnfulfilledConstraint',
      'correctConstraint',
      'correctConstraint',
      'dropConstraint',
      'addAgentNamed',
    ])
  })
})
