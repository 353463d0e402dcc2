// @module-tag long
import { describe, expect, it } from 'vitest'
import { act, addAgent, onApp, remove, replace, set, unmet, update } from '#features/lessons/analysis/judge.fixture.ts'
import { appliedFromStart } from '#model/lesson/fromStart.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { CHALLENGES } from './lessons.ts'

type Move = readonly [name: string, unmet: string, ...change: PatchOperation[]]
const SOLVED = ''
const ABSURD = 'realisticValues:unrealistic'
const check = { protocol: 'HTTP', gracePeriodSeconds: 5, intervalSeconds: 5, timeoutSeconds: 2 }
const idle = Array.from({ length: 12 }, (_, n) => `ci-${String(n + 1).padStart(2, '0')}`)
const dummy = (id: string) => ({ id, cpus: 0.1, mem: 32, runMs: null })
const nodes = [1, 2, 3, 4].map((n) => `node-${n}`)

/** Moves besides the sample solution, with the items that stay unmet. */
const MOVES: Readonly<Record<string, readonly Move[]>> = {
  'half-the-cluster-free': [
    ['request less memory', 'instances:count', update(20_001, { id: '/big', mem: 64 })],
    ['correct 0.01 CPUs', SOLVED, update(20_001, { id: '/big', cpus: 0.01 }), update(30_000, { id: '/big', cpus: 1 })],
    ['request half a CPU', SOLVED, update(20_001, { id: '/big', cpus: 0.5 })],
    ['request 0.01 CPUs', ABSURD, update(20_001, { id: '/big', cpus: 0.01 })],
    ['edit /big in the running cluster', SOLVED, update(20_001, { id: '/big', cpus: 1 })],
    ['add an agent', 'noNewAgents:added', addAgent(20_001)],
    ['enlarge the agents', 'noNewAgents:changed', replace('/agents/0/resources', 'cpus:4;mem:2048')],
    ['scale /small down', 'instances:count removeWork:shrunk', onApp(20_001, 'scaleApp', '/small', { instances: 2 })],
    ['destroy /big', 'instances:missing removeWork:removed', onApp(20_001, 'destroyApp', '/big')],
  ],
  'quota-is-a-limit': [
    ['set the quota now', SOLVED, act(20_001, 'setQuota', { role: 'dev', guarantees: '', limits: 'cpus:4' })],
    ['add an agent', 'instances:count', addAgent(20_001)],
    ['halve the CPUs', 'keepSetting:changed', replace('/actions/0/app/cpus', 0.5)],
  ],
  'port-10000': [
    ['require a port that is offered', SOLVED, update(15_001, { id: '/lb', portDefinitions: [{ port: 31_000 }] })],
    ['drop the port', 'keepSetting:changed', update(15_001, { id: '/lb', portDefinitions: [], requirePorts: false })],
    ['let the agent offer the port', SOLVED, replace('/agents/0/resources', 'cpus:4;mem:4096;ports:[10000-10010]')],
    ['add an agent', 'instances:count', addAgent(15_001)],
  ],
  'wrong-role': [
    [
      'take any role, but hardly any CPU',
      ABSURD,
      update(15_001, { id: '/lb', acceptedResourceRoles: ['*'], cpus: 0.01 }),
    ],
    [
      'reserve resources',
      SOLVED,
      act(15_001, 'reserve', {
        agent: 'agent-1',
        role: 'slave_public',
        resources: 'cpus:1;mem:128;ports:[31000-31009]',
      }),
    ],
    ['add an agent', 'instances:count', addAgent(15_001)],
  ],
  'two-of-the-same': [
    ['remove the second task', 'editEvents:event removeWork:changed', remove('/actions/1')],
    ['kill the new task', SOLVED, act(190_001, 'killTask', { framework: 'jobs', task: 'j1-again' })],
    [
      'cut the agent off again',
      'tasks:count editEvents:used',
      act(190_001, 'cutLink', { between: ['agent-1', 'master'] }),
    ],
    [
      'replace both by a dummy',
      'tasks:ownCount',
      ...['j1', 'j1-again'].map((task) => act(190_001, 'killTask', { framework: 'jobs', task })),
      act(195_000, 'submitTasks', { framework: 'jobs', tasks: [dummy('x')] }),
    ],
    ['reconcile', 'tasks:count', act(190_001, 'reconcile', { framework: 'jobs' })],
  ],
  'early-revive': [
    ['revive now', SOLVED, act(15_001, 'revive', { framework: 'late' })],
    ['set no filter', ABSURD, replace('/frameworks/0/refuseMs', 0)],
    ['decline for 5 s', SOLVED, replace('/frameworks/0/refuseMs', 5000)],
    ['reconcile', 'tasks:late', act(15_001, 'reconcile', { framework: 'late' })],
    [
      'run a dummy from the start',
      'tasks:ownCount',
      set('/frameworks/0/tasks', [dummy('x')]),
      set('/frameworks/0/refuseMs', 600_000),
    ],
    [
      'delay the revive',
      'editEvents:used',
      act(2900, 'delayNext', { from: 'driver:late', to: 'master', name: 'REVIVE', byMs: 5000 }),
    ],
    ['remove the delay', 'editEvents:event', remove('/actions/0')],
  ],
  'endless-no': [
    ['decline for years', ABSURD, ...[0, 1].map((n) => replace(`/frameworks/${n}/refuseMs`, 1e11))],
    ['suppress both', SOLVED, ...['idle', 'chronos'].map((framework) => act(30_001, 'suppress', { framework }))],
    [
      'cut both off',
      'instances:count editEvents:used',
      ...['idle', 'chronos'].map((id) => act(30_001, 'cutLink', { between: [id, 'master'] })),
    ],
    ['slow both down', 'editEvents:changed', ...[0, 1].map((n) => set(`/frameworks/${n}/callbackMs`, 30_000))],
    ['keep one agent', 'declines:declined', ...nodes.slice(1).map((agent) => act(30_001, 'markAgentGone', { agent }))],
    ['suppress only one', 'declines:declined', act(30_001, 'suppress', { framework: 'idle' })],
    ['deactivate the agents', 'instances:count', ...nodes.map((agent) => act(30_001, 'deactivateAgent', { agent }))],
    [
      'tear both down',
      'removeWork:removed',
      ...['idle', 'chronos'].map((framework) => act(30_001, 'teardown', { framework })),
    ],
  ],
  'impossible-spread': [
    ['give the small agent 9999 CPUs', ABSURD, replace('/agents/0/resources', 'cpus:9999;mem:1024')],
    ['enlarge the small agent', SOLVED, replace('/agents/0/resources', 'cpus:2;mem:1024')],
    ['add an agent to the wrong rack', 'instances:count', addAgent(20_001, { attributes: { rack: 'b' } })],
    ['drop the constraint', 'keepSetting:changed', update(20_001, { id: '/spread', constraints: [] })],
  ],
  'never-ready': [
    ['repair the link later', SOLVED, act(90_000, 'healLink', { between: ['agent-1', 'marathon'] })],
    ['roll back', 'deployed:count editEvents:program', onApp(45_001, 'cancelDeployment', '/web', { force: false })],
    ['drop the check', 'keepSetting:changed', update(45_001, { id: '/web', readinessChecks: [] })],
    ['cancel the deployment', 'deployed:count', onApp(45_001, 'cancelDeployment', '/web')],
    [
      'cancel it and scale to 1',
      'deployed:count',
      onApp(45_001, 'cancelDeployment', '/web'),
      onApp(46_000, 'scaleApp', '/web', { instances: 1 }),
    ],
    ['submit the new version from the start', 'editEvents:event', replace('/actions/0/app/cmd', 'sleep 86400')],
    ['upgrade before the cut', 'editEvents:event', update(12_000, { id: '/web', cmd: 'sleep 86400' })],
    ['remove the cut', 'editEvents:event', remove('/actions/2')],
  ],
  'second-seat': [
    [
      'change the strategy now',
      SOLVED,
      update(30_001, { id: '/one', upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 } }),
    ],
    [
      'scale to 0 and back',
      SOLVED,
      onApp(30_001, 'scaleApp', '/one', { instances: 0 }),
      onApp(40_000, 'scaleApp', '/one', { instances: 1 }),
    ],
    ['submit the new version from the start', 'editEvents:event', replace('/actions/0/app/cmd', 'sleep 86400')],
    ['cancel the deployment', SOLVED, onApp(30_001, 'cancelDeployment', '/one')],
    ['force a restart', 'deployed:count instances:newCount', onApp(30_001, 'restartApp', '/one')],
    [
      'go back to the old command',
      'editEvents:program',
      update(30_001, {
        id: '/one',
        cmd: 'sleep infinity',
        upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
      }),
    ],
  ],
  'public-agents': [
    ['remove the reservation', SOLVED, replace('/agents/1/resources', 'cpus:4;mem:4096')],
    ['revive', 'instances:count', act(15_001, 'revive', { framework: 'marathon' })],
    [
      'recreate it smaller',
      'keepSetting:changed',
      onApp(15_001, 'destroyApp', '/proxy'),
      act(20_000, 'submitApp', {
        framework: 'marathon',
        app: { id: '/proxy', cmd: 'sleep infinity', cpus: 1, mem: 256 },
      }),
    ],
    ['request 1 CPU', 'keepSetting:changed', update(15_001, { id: '/proxy', cpus: 1 })],
  ],
  'hoarded-offers': [
    ['change a weight', SOLVED, act(15_001, 'setWeight', { role: '*', weight: 2 })],
    ['rescind after 100 ms', ABSURD, set('/master', { offerTimeoutMs: 100 })],
    [
      'limit the hoarder by a quota',
      SOLVED,
      set('/frameworks/0/role', 'other'),
      set('/roles', { other: { quota: { limits: 'cpus:4;mem:4096' } } }),
    ],
    ['revive', 'instances:count', act(20_001, 'revive', { framework: 'marathon' })],
    [
      'crash the hoarder',
      'editEvents:used removeWork:removed',
      act(20_001, 'crashScheduler', { framework: 'hoarder' }),
    ],
    [
      'restart the hoarder',
      SOLVED,
      act(20_001, 'crashScheduler', { framework: 'hoarder' }),
      act(30_000, 'restartScheduler', { framework: 'hoarder' }),
    ],
    [
      'cut the hoarder off',
      'editEvents:used',
      act(20_001, 'closeConnection', { of: 'master', peer: 'driver:hoarder' }),
      act(20_001, 'cutLink', { between: ['hoarder', 'master'] }),
    ],
    ['start the hoarder later', 'editEvents:changed', set('/frameworks/0/startAtMs', 30_000)],
  ],
  'zero-seconds': [
    ['wait for years', ABSURD, replace('/frameworks/0/failoverTimeoutMs', 1e11)],
    ['wait a minute', SOLVED, replace('/frameworks/0/failoverTimeoutMs', 60_000)],
    ['wait 3 s', 'tasks:count noKills:killed', replace('/frameworks/0/failoverTimeoutMs', 3000)],
    ['let the master miss the crash', 'editEvents:used', act(9000, 'crashMaster'), act(16_000, 'restartMaster')],
    [
      'let the agent miss the order',
      'tasks:count noKills:killed editEvents:used',
      act(9000, 'crashAgent', { agent: 'agent-1' }),
    ],
    [
      'lose the order',
      'tasks:count noKills:killed editEvents:used',
      act(9000, 'loseNext', { from: 'master', to: 'agent-1', name: 'ShutdownFrameworkMessage', count: 100 }),
    ],
    ['remove the crash', 'editEvents:event', remove('/actions/1'), remove('/actions/0')],
  ],
  'one-minute-pull': [
    ['wait two minutes', SOLVED, set('/agents/0/flags', { executorRegistrationTimeoutMs: 120_000 })],
    ['wait a day', ABSURD, set('/agents/0/flags', { executorRegistrationTimeoutMs: 86_400_000 })],
    ['wait 80 s', 'noFailures:failed', set('/agents/0/flags', { executorRegistrationTimeoutMs: 80_000 })],
    ['kill the first attempt', 'noKills:killed', act(55_000, 'killTask', { framework: 'marathon', task: '/img' })],
    ['use the other containerizer', 'noFailures:failed', replace('/actions/0/app/container/type', 'MESOS')],
    ['speed up the pull', 'editEvents:changed', replace('/agents/0/imagePullMs', 1000)],
    ['drop the image', 'editEvents:program', remove('/actions/0/app/container')],
  ],
  'dead-node': [
    ['scale to 2', SOLVED, onApp(40_001, 'scaleApp', '/web', { instances: 2 })],
    ['scale to 2 by an update', SOLVED, update(40_001, { id: '/web', instances: 2 })],
    ['scale to 50', ABSURD, onApp(40_001, 'scaleApp', '/web', { instances: 50 })],
    ['restart the app', SOLVED, onApp(40_001, 'restartApp', '/web')],
    [
      'change the check',
      'keepSetting:changed',
      update(40_001, { id: '/web', healthChecks: [{ ...check, maxConsecutiveFailures: 9 }] }),
    ],
    ['wait for pings for 2 s', ABSURD, set('/master', { agentPingTimeoutMs: 1000, maxAgentPingTimeouts: 2 })],
    ['mark the agent gone', SOLVED, act(40_001, 'markAgentGone', { agent: 'agent-1' })],
    ['restart the dead node', 'instances:late', act(40_001, 'restartAgent', { agent: 'agent-1', rebooted: true })],
    [
      'declare the task healthy',
      'instances:late editEvents:used',
      act(21_000, 'setHealth', { task: '/web', healthy: true }),
    ],
    ['add an agent', 'instances:late', addAgent(40_001)],
    [
      'repair the link',
      'instances:late noAction:used',
      ...['master', 'marathon'].map((to) => act(40_001, 'healLink', { between: ['agent-1', to] })),
    ],
  ],
  'sick-watchman': [
    ['allow 99999 failures', ABSURD, replace('/actions/0/app/healthChecks/0/maxConsecutiveFailures', 99_999)],
    ['check once an hour', `instances:count ${ABSURD}`, replace('/actions/0/app/healthChecks/0/intervalSeconds', 3600)],
    [
      'allow ten failures',
      SOLVED,
      update(20_000, { id: '/shop', healthChecks: [{ ...check, maxConsecutiveFailures: 10 }] }),
    ],
    ['check on the agent', SOLVED, replace('/actions/0/app/healthChecks/0/protocol', 'MESOS_HTTP')],
    [
      'scale to 0 during the outage',
      'tasks:late',
      onApp(40_000, 'scaleApp', '/shop', { instances: 0 }),
      onApp(110_000, 'scaleApp', '/shop', { instances: 6 }),
    ],
    [
      'stop Marathon during the outage',
      'noAction:used',
      act(61_000, 'crashScheduler', { framework: 'marathon' }),
      act(99_000, 'restartScheduler', { framework: 'marathon' }),
    ],
    [
      'allow five failures',
      'noKills:killed tasks:interrupted',
      replace('/actions/0/app/healthChecks/0/maxConsecutiveFailures', 5),
    ],
    ['never kill', 'keepSetting:unguarded', replace('/actions/0/app/healthChecks/0/maxConsecutiveFailures', 0)],
    ['drop the check', 'keepSetting:changed', remove('/actions/0/app/healthChecks')],
  ],
  'many-idle-one-hungry': [
    [
      'tear the idle ones down',
      'removeWork:removed',
      ...idle.map((framework) => act(35_001, 'teardown', { framework })),
    ],
    ['allocate every 100 ms', SOLVED, set('/master', { allocationIntervalMs: 100 })],
    ['suppress the idle ones', SOLVED, ...idle.map((framework) => act(35_001, 'suppress', { framework }))],
    [
      'guarantee a quota',
      SOLVED,
      set('/frameworks/0/role', 'build'),
      set('/roles', { build: { quota: { guarantees: 'cpus:6;mem:1024' } } }),
    ],
    ['run a dummy from the start', 'tasks:ownCount', set('/frameworks/0/tasks/-', dummy('x'))],
    ['run a dummy under the task’s id', 'tasks:ownCount', set('/frameworks/0/tasks/-', dummy('b'))],
    ['split the first task', 'tasks:ownCount', set('/frameworks/0/tasks/0/count', 2)],
    ['raise the weight', 'tasks:count', set('/frameworks/0/role', 'build'), set('/roles', { build: { weight: 100 } })],
  ],
}

it('orders the challenges from easy to hard', () => {
  expect([...new Set(CHALLENGES.map(({ difficulty }) => difficulty))]).toEqual(['easy', 'medium', 'hard'])
  expect(CHALLENGES.map(({ id }) => id)).toEqual(Object.keys(MOVES))
})

describe.each(CHALLENGES)('$id', ({ id, scenario, parts }) => {
  const goal = parts[0]!.goal!

  it('begins unsolved, with no rule broken', () => {
    const kinds = unmet(goal, scenario).replaceAll(/:\w+/g, '').split(' ')
    expect(goal.conditions.map(({ kind }) => kind)).toEqual(expect.arrayContaining([...new Set(kinds)]))
  })

  it('is solved by its sample solution', () => {
    expect(unmet(goal, scenario, goal.solution!.change)).toBe(SOLVED)
  })

  it('is not solved by deleting, emptying or replacing its apps', () => {
    const apps = (scenario.actions ?? []).flatMap((action) => (action.do === 'submitApp' ? [action.app.id] : []))
    for (const app of apps as string[]) {
      const cheats = [
        onApp(200_000, 'destroyApp', app),
        onApp(200_000, 'scaleApp', app, { instances: 0 }),
        update(200_000, { id: app, cmd: 'sleep 99999' }),
      ]
      for (const cheat of cheats)
        expect(unmet(goal, scenario, [...goal.solution!.change, cheat])).toMatch(/removeWork|editEvents/)
    }
  })

  it('is tested with another solution, a wrong attempt, and a cheap one that only a rule refuses', () => {
    const isCondition = (item: string) => goal.conditions.some(({ kind }) => item.startsWith(`${kind}:`))
    const refusals = MOVES[id]!.filter(([, left]) => left !== SOLVED).map(([, left]) => left.split(' '))
    expect(refusals.length).toBeLessThan(MOVES[id]!.length)
    expect(refusals.some((items) => items.every(isCondition))).toBe(true)
    expect(refusals.some((items) => !items.some(isCondition))).toBe(true)
  })

  it.each(MOVES[id]!)('%s: "%s"', (_, left, ...change) => {
    expect(unmet(goal, scenario, change)).toBe(left)
  })
})

describe('a change after the damage is done', () => {
  const { scenario, parts } = CHALLENGES.find(({ id }) => id!.endsWith('sick-watchman'))!
  const goal = parts[0]!.goal!
  const early = (change: PatchOperation) => appliedFromStart(applyPatch(scenario, [change]).value, scenario)!

  it('solves the challenge from the start, if it is right', () => {
    const change = update(150_000, { id: '/shop', healthChecks: [{ ...check, protocol: 'MESOS_HTTP' }] })
    expect(unmet(goal, scenario, [change])).toContain('noKills:killed')
    expect(unmet(goal, early(change))).toBe(SOLVED)
  })

  it('does not, if it is wrong', () => {
    expect(unmet(goal, early(update(150_000, { id: '/shop', mem: 256 })))).toContain('noKills:killed')
  })

  it('is no change if the learner has added nothing', () => {
    expect(appliedFromStart(scenario, scenario)).toBeNull()
  })
})

it('refuses an absurd value only with the rule, and only if the learner has set it', () => {
  const { scenario, parts } = CHALLENGES.find(({ id }) => id === 'zero-seconds')!
  const goal = parts[0]!.goal!
  const change = [replace('/frameworks/0/failoverTimeoutMs', 1e11)]
  expect(unmet({ ...goal, rules: [] }, scenario, change)).toBe(SOLVED)
  expect(unmet(goal, applyPatch(scenario, change).value)).toBe(SOLVED)
})
