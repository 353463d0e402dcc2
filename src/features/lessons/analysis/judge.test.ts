import { describe, expect, it } from 'vitest'
import type { Goal, GoalCondition, GoalRule } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { act, addAgent, onApp, remove, replace, set, unmet, update, verdictOf } from './judge.fixture.ts'

const WEB = { id: '/web', cmd: './serve', cpus: 1, mem: 128, instances: 2, constraints: [['hostname', 'UNIQUE']] }
const CLUSTER: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'node', count: 2, resources: 'cpus:2;mem:1024' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: WEB }],
  untilMs: 3000,
}
const RUNS: GoalCondition = { kind: 'instances', app: '/web', count: 2 }
const ANYTHING = ['editEvents', 'removeWork'] as const

const only = (condition: GoalCondition): Goal => ({ conditions: [condition], allow: ANYTHING })
const under = (rule: GoalRule): Goal => ({ conditions: [RUNS], rules: [rule] })

describe('a state', () => {
  it('is judged beyond the end of the scenario, with the time at which it is reached', () => {
    const verdict = verdictOf({ conditions: [RUNS] }, CLUSTER)
    expect(verdict).toMatchObject({
      solved: true,
      items: [{ finding: { is: 'reached' } }, { met: true }, { met: true }],
    })
    expect(verdict.items[0].finding.atMs).toBeGreaterThan(CLUSTER.untilMs)
  })

  it('must last, but not for ever', () => {
    expect(unmet(only(RUNS), CLUSTER, [replace('/actions/0/app/cmd', 'sleep 100; exit 1')])).toBe('instances:relapsed')
    expect(unmet(only(RUNS), CLUSTER, [replace('/actions/0/app/cmd', 'sleep 240')])).toBe('')
  })

  it('must survive the last event, however late it is', () => {
    expect(unmet(only(RUNS), CLUSTER, [act(400_000, 'drainAgent', { agent: 'node-1' })])).toBe('instances:count')
  })

  it('must be reached by its deadline', () => {
    expect(unmet(only({ ...RUNS, byMs: 2500 }), CLUSTER)).toBe('instances:late')
  })

  it('of instances says that it counts the new version while old ones still serve', () => {
    expect(unmet(only(RUNS), CLUSTER, [update(20_000, { id: '/web', cpus: 4 })])).toBe('instances:newCount')
  })

  it('of tasks counts added ones only if the scenario has too few of its own', () => {
    const dummy = act(9000, 'submitApp', { framework: 'marathon', app: { id: '/dummy', cmd: './serve', cpus: 0.1 } })
    const tasks = (count: number): Goal => only({ kind: 'tasks', framework: 'marathon', count })
    expect(unmet(tasks(2), CLUSTER, [dummy, act(20_000, 'drainAgent', { agent: 'node-1' })])).toBe('tasks:ownCount')
    expect(unmet(tasks(3), CLUSTER, [dummy])).toBe('')
  })

  it('of a drained agent needs its tasks to be gone', () => {
    const goal: Goal = { conditions: [{ kind: 'drained', agent: 'node-1' }, RUNS] }
    const drain = act(30_000, 'drainAgent', { agent: 'node-1' })
    expect(unmet(goal, CLUSTER, [act(30_000, 'deactivateAgent', { agent: 'node-1' })])).toBe('drained:count')
    expect(unmet(goal, CLUSTER, [drain])).toBe('instances:count')
    expect(unmet(goal, CLUSTER, [addAgent(20_000), drain])).toBe('')
  })
})

describe('a period', () => {
  const restart = onApp(30_000, 'restartApp', '/web')
  const oldFirst = set('/actions/0/app/upgradeStrategy', { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 })

  it('finds the first moment with too few instances', () => {
    expect(unmet(only({ kind: 'available', app: '/web', count: 1 }), CLUSTER, [oldFirst, restart])).toBe('')
    const { items } = verdictOf(only({ kind: 'available', app: '/web', count: 2 }), CLUSTER, [oldFirst, restart])
    expect(items).toMatchObject([{ met: false, finding: { is: 'dropped', count: 1 } }])
  })

  it('ignores what happens before it', () => {
    expect(unmet(only({ kind: 'noKills' }), CLUSTER, [oldFirst, restart])).toBe('noKills:killed')
    expect(unmet(only({ kind: 'noKills', fromMs: 60_000 }), CLUSTER, [oldFirst, restart])).toBe('')
  })

  it('counts only the failures of its app', () => {
    const crash = act(2000, 'submitApp', {
      framework: 'marathon',
      app: { id: '/crash', cmd: 'sleep 90; exit 1', cpus: 0.1 },
    })
    expect(unmet(only({ kind: 'noFailures' }), CLUSTER, [crash])).toBe('noFailures:failed')
    expect(unmet(only({ kind: 'noFailures', app: '/web' }), CLUSTER, [crash])).toBe('')
  })
})

it.each<GoalCondition>([
  { kind: 'instances', app: '/typo', count: 0 },
  { kind: 'noFailures', app: '/typo' },
  { kind: 'tasks', framework: 'typo', count: 0 },
  { kind: 'drained', agent: 'typo' },
])('$kind of something that does not exist is not met', (condition) => {
  expect(unmet(only(condition), CLUSTER)).toBe(`${condition.kind}:missing`)
})

describe('a rule', () => {
  it('is broken by a setting that was changed only for a while', () => {
    const goal = under({ kind: 'keepSetting', app: '/web', setting: 'constraints' })
    const change = [update(20_000, { id: '/web', constraints: [] }), update(40_000, WEB), addAgent(1000)]
    expect(unmet(goal, CLUSTER, change)).toBe('keepSetting:changed')
  })

  it('for quotas sees actions and edits', () => {
    const goal = under({ kind: 'keepQuotas' })
    expect(unmet(goal, CLUSTER, [set('/roles', { dev: { weight: 2 } })])).toBe('')
    expect(unmet(goal, CLUSTER, [set('/roles', { dev: { quota: { limits: 'cpus:1' } } })])).toBe('keepQuotas:changed')
    const action = act(9000, 'setQuota', { role: 'dev', guarantees: '', limits: 'cpus:1' })
    expect(unmet(goal, CLUSTER, [action])).toBe('keepQuotas:changed')
  })

  it('for agents sees a higher count', () => {
    expect(unmet(under({ kind: 'noNewAgents' }), CLUSTER, [replace('/agents/0/count', 3)])).toBe('noNewAgents:added')
  })
})

it('a shortcut counts only if the goal allows it', () => {
  const conditions = [{ kind: 'noFailures' }] as const
  expect(unmet({ conditions }, CLUSTER, [remove('/actions/0')])).toBe('editEvents:event removeWork:removed')
  expect(unmet({ conditions, allow: ['editEvents'] }, CLUSTER, [remove('/actions/0')])).toBe('removeWork:removed')
  expect(unmet({ conditions, allow: ANYTHING }, CLUSTER, [remove('/actions/0')])).toBe('')
  expect(unmet({ conditions }, CLUSTER, [set('/seed', 7)])).toBe('editEvents:changed')
})

it('stopping a job of the lesson removes work, but stopping one’s own does not', () => {
  const job = (id: string) => ({ id, cpus: 0.1, mem: 32, runMs: null })
  const withJob = { ...CLUSTER, frameworks: [...CLUSTER.frameworks, { id: 'b', kind: 'batch', tasks: [job('etl')] }] }
  const own = act(5000, 'submitTasks', { framework: 'b', tasks: [job('mine')] })
  const stop = (id: string) => [own, act(9000, 'stopJob', { framework: 'b', job: id })]
  expect(unmet({ conditions: [RUNS] }, withJob, stop('etl'))).toBe('removeWork:removed')
  expect(unmet({ conditions: [RUNS] }, withJob, stop('mine'))).toBe('')
})

describe('availability counts what really serves', () => {
  const goal = only({ kind: 'available', app: '/web', count: 2 })

  it('so a dead host breaks it before the master notices', () => {
    const { items } = verdictOf(goal, CLUSTER, [act(20_000, 'powerOff', { agent: 'node-1' })])
    expect(items[0].finding).toEqual({ is: 'dropped', count: 1, atMs: 20_000 })
  })

  it('so a cut link does not', () => {
    expect(unmet(goal, CLUSTER, [act(20_000, 'cutLink', { between: ['master', 'node-1'] })])).toBe('')
  })
})

describe.each<GoalCondition>([RUNS, { kind: 'tasks', framework: 'marathon', count: 2 }])(
  'before the master notices a fault, $kind',
  (condition) => {
    const patient: ScenarioDocument = { ...CLUSTER, master: { maxAgentPingTimeouts: 20 } }
    const cut = act(20_000, 'cutLink', { between: ['master', 'node-1'] })
    const powerOff = act(30_000, 'powerOff', { agent: 'node-1' })

    it('does not count a dead process', () => {
      for (const faults of [[powerOff], [cut, powerOff], [act(20_000, 'crashMaster'), powerOff]])
        expect(unmet(only(condition), patient, faults)).toBe(`${condition.kind}:count`)
    })

    it('counts a process behind a cut link', () => {
      expect(unmet(only(condition), patient, [cut])).toBe('')
    })
  },
)
