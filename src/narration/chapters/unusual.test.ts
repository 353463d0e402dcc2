/** Runs with volumes, pods, groups and overlapping faults whose chapters or causes were once false. */
import { expect, it } from 'vitest'
import { timelineOf } from '#facts/waits/timeline.ts'
import { explain } from '#facts/why/explain.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

const agent = 'node'
const web = (more = {}) => submit(2000, { id: '/web', ...more })
const VOLUME = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 50 } }] },
}

function runOf(actions, resources = 'cpus:4;mem:4096;disk:1000') {
  const frameworks = [{ id: 'marathon', kind: 'marathon', role: 'web' }]
  const run = read({ ...cluster(actions, 40_000), agents: [{ id: agent, resources }], frameworks })
  const explainAt = (at) => explain({ ...run, ordinal: run.trace.ordinalAt(at), at }, { app: '/web' })
  return { ...run, explainAt, summary: summaryLines(run.overview, run.end, ' ').join('\n') }
}

it('the crash loop of a pod is one chapter', () => {
  const containers = ['sleep 1000', 'sleep 2; exit 1'].map((shell, k) => ({
    name: `part${k}`,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell } },
  }))
  const { of } = runOf([act(2000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/web', containers } })])
  expect(of('/web').map(({ outcome }) => outcome)).toEqual(['failing'])
})

it('a wait without any agent is not blamed on the agent that ends it', () => {
  const { of } = runOf([
    web(),
    { atMs: 15_000, do: 'markAgentGone', agent },
    { atMs: 30_000, do: 'addAgent', agent: { id: 'new' } },
  ])
  expect(of('/web')[1].result).toBe('waited: no agent can be offered')
})

it('a restarted Marathon does not make a task run that ended while it was down', () => {
  const { explainAt } = runOf([
    web(),
    act(10_000, 'crashScheduler'),
    { atMs: 12_000, do: 'failTask', task: '/web' },
    act(15_000, 'restartScheduler'),
  ])
  for (const at of [15_005, 15_010, 15_015, 15_500]) expect(explainAt(at).instances.running).toBe(0)
})

it('the reservation of a stopped instance is named as what takes the room', () => {
  const { explainAt } = runOf([
    submit(2000, { id: '/db', cpus: 3, ...VOLUME }),
    act(15_000, 'scaleApp', { app: '/db', instances: 0 }),
    submit(20_000, { id: '/web', cpus: 2 }),
  ])
  expect(explainAt(39_000).facts.reservedOn).toBe(agent)
})

it('room in a role that the app refuses is not called scattered', () => {
  const { summary } = runOf([web({ acceptedResourceRoles: ['*'] })], 'cpus(web):4;mem(web):4096')
  expect(summary).toContain('in a role that the app does not accept')
  expect(summary).not.toContain('span machines')
})

it('a readiness check that does not reach its agent says so', () => {
  const app = { portDefinitions: [{ port: 0, name: 'http-api' }], readinessChecks: [{}], instances: 2 }
  const { explainAt } = runOf([web(app), { atMs: 3000, do: 'cutLink', between: ['marathon', agent] }])
  expect(explainAt(30_000)).toMatchObject({ why: 'NotReady', facts: { check: 'unseen', count: 2 } })
})

it('the apps of a cancelled group end with the cancellation, and are not called done', () => {
  const apps = [
    { id: 'db', cmd: 'serve', cpus: 9 },
    { id: 'ui', cmd: 'serve', dependencies: ['/site/db'] },
  ]
  const { of } = runOf([
    act(2000, 'submitGroup', { group: { id: '/site', apps } }),
    act(20_000, 'cancelDeployment', { app: '/site/db' }),
  ])
  expect(of('/site')[0].result).toBe('Its deployment was cancelled')
  expect(of('/site/ui')[0].toMs).toBeLessThan(22_000)
})

it('the waits of a group that is rolled back are told as they were before the rollback', () => {
  const group = (cpus) => ({
    id: '/site',
    apps: [
      { id: 'db', cmd: 'serve', cpus },
      { id: 'ui', cmd: `serve ${cpus}`, dependencies: ['/site/db'] },
    ],
  })
  const { summary } = runOf([
    act(2000, 'submitGroup', { group: group(1) }),
    act(15_000, 'submitGroup', { group: group(9) }),
    act(30_000, 'cancelDeployment', { app: '/site/ui' }),
  ])
  expect(summary).toContain('Its deployment was cancelled')
  expect(summary).toContain('Version 2 of /site/db is waiting')
  expect(summary).toContain('Version 2 of /site/ui is waiting')
})

it('the timeline does not stretch the wait for offers over the first health check', () => {
  const run = runOf([web({ healthChecks: [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 2 }] })])
  expect(timelineOf(run).workloads[0].waits.at(-1).why).toBe('Unhealthy')
})

function bcsRun(faults, untilMs) {
  const spec = {
    instance: 1,
    procName: 'game',
    startCmd: './start',
    stopCmd: './stop',
    pidFile: '/run/game.pid',
    resources: { limits: { cpu: 0.5, memory: 64 } },
  }
  const process = { kind: 'process', metadata: { name: 'game' }, spec }
  const actions = [{ atMs: 2000, do: 'submitProcess', framework: 'bcs', process }, ...faults]
  return read({
    ...cluster(actions, untilMs),
    agents: [{ id: agent }],
    frameworks: [{ id: 'bcs', kind: 'bcs' }],
  })
}

it('a BCS process runs on through a drain', () => {
  const { of, body } = bcsRun([{ atMs: 20_000, do: 'drainAgent', agent }], 30_000)
  expect(of('game').map(({ outcome }) => outcome)).toEqual(['running'])
  expect(body(of(agent)[0]).caption.rule).toContain('ignores a KILL')
})

it('the periodic updates of a BCS executor are not called retries', () => {
  const restart = { atMs: 25_000, do: 'restartProcess', framework: 'bcs', process: 'game' }
  const { overview, end } = bcsRun(
    [{ atMs: 20_000, do: 'crashDaemon', agent }, restart, { atMs: 60_000, do: 'restartDaemon', agent }],
    100_000,
  )
  expect(summaryLines(overview, end, ' ').join()).not.toContain('repeated a status update')
})

it('the containers of a pod that fail together are one failure', () => {
  const containers = ['a', 'b'].map((name) => ({
    name,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell: 'serve' } },
  }))
  const { summary, explainAt } = runOf([
    { atMs: 1000, do: 'failLaunches', step: 'start' },
    act(2000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/web', containers } }),
  ])
  expect(summary).toContain(`(${explainAt(40_000).failures.count} failures)`)
})

it('a task does not run again when its rebooted host registers as a new agent', () => {
  const { trace, explainAt } = runOf([
    web(VOLUME),
    { atMs: 15_000, do: 'crashAgent', agent },
    { atMs: 20_000, do: 'restartAgent', agent, rebooted: true, newId: true },
  ])
  for (const at of new Set(trace.at.slice(trace.ordinalAt(20_000), trace.ordinalAt(22_000))))
    expect(explainAt(at)).toMatchObject({ instances: { running: 0 }, since: 15_000 })
})

it.each([
  [agent, 'master'],
  ['master', 'marathon'],
])('a dead task does not count as running while its update from %s to %s is lost', (from, to) => {
  const { explainAt } = runOf([
    web(),
    { atMs: 19_000, do: 'loseNext', from, to, name: 'StatusUpdateMessage' },
    { atMs: 20_000, do: 'exceedMemory', task: '/web' },
  ])
  expect(explainAt(22_000)).toMatchObject({ instances: { running: 0 }, facts: { how: 'missed' } })
})

it('Marathon is not said to be unaware of a lost agent while the update is on its way', () => {
  const { explainAt } = runOf([
    web(),
    { atMs: 10_000, do: 'cutLink', between: [agent, 'master'] },
    { atMs: 15_000, do: 'markAgentGone', agent },
  ])
  const cases = Array.from({ length: 50 }, (_, ms) => explainAt(15_000 + ms).facts.how)
  expect(cases).toContain('justLost')
  expect(cases).not.toContain('unreported')
})

it('a pod whose first container has finished is running, also while Marathon is down', () => {
  const containers = ['sleep 2', 'serve'].map((shell, k) => ({
    name: `part${k}`,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell } },
  }))
  const { explainAt } = runOf([
    act(2000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/web', containers } }),
    act(25_000, 'crashScheduler'),
  ])
  expect([20_000, 30_000].map((at) => explainAt(at).instances.running)).toEqual([1, 1])
})

it.each([
  [
    'is unknown to its scheduler now',
    [act(15_000, 'crashScheduler'), act(20_000, 'restartScheduler', { forgets: true })],
  ],
  ...[
    { from: 'marathon', to: 'master', name: 'KILL' },
    { from: 'master', to: agent, name: 'KillTaskMessage' },
  ].map((hop) => [
    'the kill has not reached an instance',
    [{ atMs: 15_000, do: 'loseNext', ...hop }, act(20_000, 'scaleApp', { app: '/web', instances: 1 })],
  ]),
])('tasks that run on are not told as stopping or gone: %s', (text, actions) => {
  expect(runOf([web({ instances: 2 }), ...actions]).summary).toContain(text)
})

it('the end of one job is not told as that of all tasks of its framework', () => {
  const frameworks = [
    {
      id: 'etl',
      kind: 'batch',
      failoverTimeoutMs: 5000,
      tasks: [{ id: 'long' }, { id: 'short', atMs: 10_000, runMs: 2000 }],
    },
  ]
  const { overview, end } = read({
    ...cluster([{ atMs: 20_000, do: 'crashScheduler', framework: 'etl' }], 30_000),
    frameworks,
  })
  expect(summaryLines(overview, end, ' ').join()).toContain('Job “long” of etl has no tasks left: killed')
})

it('a waiting job does not count a task that ended while the master was down', () => {
  const { overview, end } = read({
    ...cluster([{ atMs: 10_000, do: 'crashMaster' }], 40_000),
    agents: [{ id: agent, resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'etl', kind: 'batch', tasks: [{ id: 't', cpus: 3, count: 2, runMs: 20_000 }] }],
  })
  const summary = summaryLines(overview, end, ' ').join()
  expect(summary).toContain('etl is waiting: no agent has 3 CPUs free (1 of 2 running)')
  expect(summary).toContain('etl is waiting: no leading master (0 of 2 running since 20.4 s)')
})

function tasksOfProcess(spec, later = []) {
  const resources = { limits: { cpu: 1, memory: 128 } }
  const process = {
    kind: 'process',
    metadata: { name: 'game' },
    restartPolicy: { policy: 'OnFailure', maxtimes: 1 },
    spec: { procName: 'game', startCmd: './start', stopCmd: './stop', pidFile: '/run/game', resources, ...spec },
  }
  const actions = [{ atMs: 5000, do: 'submitProcess', framework: 'bcs', process }, ...later]
  const agents = [{ id: agent, resources: 'cpus:4;mem:4096;disk:1000' }]
  const run = read({ ...cluster(actions, 100_000), agents, frameworks: [{ id: 'bcs', kind: 'bcs' }] })
  return timelineOf(run).workloads[0].tasks
}

it('each instance of a BCS process gets the restarts of its policy', () => {
  const tasks = tasksOfProcess({ instance: 2, simulate: { runMs: 10_000, exitCode: 2 } })
  expect(tasks.map(({ endedBy }) => endedBy)).toEqual(['failed', 'failed', 'failed', 'failed'])
})

it('a BCS process dies with the reboot of its host, whose daemon then starts the replacement', () => {
  const [old, replacement] = tasksOfProcess({ instance: 1 }, [
    { atMs: 20_000, do: 'crashDaemon', agent },
    { atMs: 20_000, do: 'crashAgent', agent },
    { atMs: 30_000, do: 'restartAgent', agent, rebooted: true },
  ])
  expect([old.endedBy, old.facts.at(-1)]).toMatchObject(['lost', { state: 'dead', fromMs: 30_000 }])
  expect(replacement.spans.at(-1)).toMatchObject({ state: 'running', toMs: 100_000 })
})

it('the timeline does not date a cause before the crash that brought it about', () => {
  const run = runOf([web({ cpus: 9 }), act(5000, 'crashScheduler')])
  expect(timelineOf(run).workloads[0].waits).toEqual([
    { why: 'OffersSuppressed', fromMs: 2001, toMs: 5000 },
    { why: 'SchedulerGone', fromMs: 5000, toMs: 40_000 },
  ])
})

it.each([
  [{ rebooted: true }, 'node restarts after a reboot'],
  [{ newId: true }, 'node restarts with a new agent id'],
])('a restart that ends the tasks of an agent says why: %o', (how, text) => {
  const restart = { atMs: 12_000, do: 'restartAgent', agent, ...how }
  expect(runOf([web(), { atMs: 10_000, do: 'crashAgent', agent }, restart]).summary).toContain(text)
})
