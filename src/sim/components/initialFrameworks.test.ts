import { describe, expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '../simulate.ts'
import { stateAnswer } from './master/answers/state.ts'

const UUID = '0a399d79-e295-11e4-8b29-66f11d2c95f'

/** Two agents with tasks of a Marathon and of a framework that has its own executor and reservations. */
function document(actions: readonly object[] = []) {
  return {
    version: 1,
    agents: [
      {
        id: 'node-1',
        resources: 'cpus:4;mem:4096;ports:[31000-31010]',
        reserved: 'cpus(kafka):1.5;mem(kafka):512',
        executors: [{ id: 'ex', framework: 'kafka', resources: 'cpus(kafka):0.5;mem(kafka):256' }],
        tasks: [
          { id: 'broker-0', framework: 'kafka', resources: 'cpus(kafka):1;mem(kafka):256', executor: 'ex' },
          { id: `web.${UUID}1`, framework: 'marathon', resources: 'cpus:0.5;mem:64;ports:[31003-31003]' },
        ],
      },
      {
        id: 'node-2',
        resources: 'cpus:4;mem:4096;ports:[31000-31010]',
        tasks: [
          {
            id: `web.instance-${UUID}2._app.3`,
            framework: 'marathon',
            resources: 'cpus:0.5;mem:64;ports:[31004-31004]',
          },
          {
            id: `slow.instance-${UUID}3._app.1`,
            framework: 'marathon',
            resources: 'cpus:1;mem:64',
            state: 'TASK_STAGING',
          },
        ],
      },
    ],
    frameworks: [
      {
        id: 'marathon',
        kind: 'marathon',
        frameworkId: 'before-0001',
        apps: [
          { id: '/web', cmd: 'run', cpus: 0.5, mem: 64, instances: 2, portDefinitions: [{ port: 0 }] },
          { id: '/slow', cmd: 'run', cpus: 1, mem: 64 },
        ],
      },
      { id: 'kafka', kind: 'batch', role: 'kafka', checkpoint: true, failoverTimeoutMs: 600_000 },
    ],
    actions,
    untilMs: 60_000,
  }
}

function runTo(at: number, actions: readonly object[] = []) {
  const scenario = parseScenario(document(actions))
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const run = startRun(scenario.value, { checkEvery: 1 })
  run.advance({ untilMs: at })
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  expect(records.filter(({ type }) => type === 'broken')).toEqual([])
  return { state: stateAnswer(run.view()) as unknown as State, records }
}

interface State {
  readonly slaves: readonly { readonly hostname: string; readonly used_resources: { readonly cpus: number } }[]
  readonly frameworks: readonly {
    readonly name: string
    readonly id: string
    readonly tasks: readonly { readonly id: string; readonly state: string }[]
  }[]
}

/** `id state` of the running tasks, sorted. */
function tasksOf({ frameworks }: State, framework: string): readonly string[] {
  const tasks = frameworks.find(({ name }) => name === framework)?.tasks ?? []
  return tasks.map(({ id, state }) => `${id} ${state}`).sort()
}

describe('tasks that run from the start', () => {
  it('are reported to the new master by their agents, in their initial state', () => {
    const { state } = runTo(5000)
    expect(tasksOf(state, 'marathon')).toEqual([
      `slow.instance-${UUID}3._app.1 TASK_STAGING`,
      `web.${UUID}1 TASK_RUNNING`,
      `web.instance-${UUID}2._app.3 TASK_RUNNING`,
    ])
    expect(tasksOf(state, 'kafka')).toEqual(['broker-0 TASK_RUNNING'])
    expect(state.frameworks.find(({ name }) => name === 'marathon')?.id).toBe('before-0001')
    expect(state.slaves.map(({ used_resources: { cpus } }) => cpus).sort()).toEqual([1.5, 2])
  })

  it('continue through the reconciliation of their scheduler, and staging ones start', () => {
    const { state } = runTo(40_000)
    expect(tasksOf(state, 'marathon').map((line) => line.split(' ')[1])).toEqual(Array(3).fill('TASK_RUNNING'))
    expect(tasksOf(state, 'kafka')).toEqual(['broker-0 TASK_RUNNING'])
  })

  it('are killed by scaling down, by draining and by a kill like any other', { tags: 'long' }, () => {
    const scaled = runTo(40_000, [{ atMs: 6000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 1 }])
    expect(tasksOf(scaled.state, 'marathon')).toHaveLength(2)
    const killed = runTo(40_000, [{ atMs: 6000, do: 'killTask', framework: 'kafka', task: 'broker-0' }])
    expect(tasksOf(killed.state, 'kafka')).toEqual([])
    const drained = runTo(55_000, [{ atMs: 6000, do: 'drainAgent', agent: 'node-2' }])
    const onNode1 = drained.state.slaves.find(({ hostname }) => hostname === 'node-2')
    expect(onNode1?.used_resources.cpus).toBe(0)
  })

  it('survive a restart of their agent if the framework uses checkpoints', () => {
    const { state } = runTo(40_000, [
      { atMs: 6000, do: 'crashAgent', agent: 'node-1' },
      { atMs: 8000, do: 'restartAgent', agent: 'node-1' },
    ])
    expect(tasksOf(state, 'kafka')).toEqual(['broker-0 TASK_RUNNING'])
    expect(tasksOf(state, 'marathon')).toContain(`web.${UUID}1 TASK_RUNNING`)
  })

  it('continue in an executor of task groups, which ends with the last of them', { tags: 'long' }, () => {
    const base = document()
    const [first, second] = base.agents
    const pod = { id: 'pod', framework: 'kafka', resources: 'cpus:0.1;mem:32', type: 'DEFAULT' }
    const tasks = ['a', 'b'].map((id) => ({ id, framework: 'kafka', resources: 'cpus:0.1;mem:32', executor: 'pod' }))
    const agents = [first, { ...second, executors: [pod], tasks }]
    const lives = (actions: readonly object[]) => {
      const scenario = parseScenario({ ...base, agents, actions })
      if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
      const run = startRun(scenario.value, { checkEvery: 1 })
      run.advance({ untilMs: 40_000 })
      const state = stateAnswer(run.view()) as unknown as State
      return tasksOf(state, 'kafka')
    }
    expect(lives([])).toEqual(['a TASK_RUNNING', 'b TASK_RUNNING', 'broker-0 TASK_RUNNING'])
    expect(lives([{ atMs: 6000, do: 'failTask', task: 'a' }])).toEqual(['broker-0 TASK_RUNNING'])
    const restart = [
      { atMs: 6000, do: 'crashAgent', agent: 'node-2' },
      { atMs: 8000, do: 'restartAgent', agent: 'node-2' },
    ]
    expect(lives(restart)).toHaveLength(3)
  })

  it('fail with their process, and Marathon starts a replacement', () => {
    const { state, records } = runTo(40_000, [{ atMs: 6000, do: 'failTask', task: `web.${UUID}1` }])
    const failed = records.filter((record) => record.type === 'task' && record.state === 'TASK_FAILED')
    expect(failed.length).toBeGreaterThan(0)
    expect(tasksOf(state, 'marathon')).toHaveLength(3)
  })

  it('must fit on their agent and belong to a framework of the scenario', () => {
    const { agents, ...rest } = document()
    const [first] = agents
    const issues = (tasks: readonly object[]) => {
      const read = parseScenario({ ...rest, agents: [{ ...first, tasks }] })
      return read.ok ? [] : read.error.map(({ path }) => path)
    }
    expect(issues([{ id: 't', framework: 'marathon', resources: 'cpus:3' }])).toEqual(['/agents/0/tasks/0/resources'])
    expect(issues([{ id: 't', framework: 'nobody' }])).toEqual(['/agents/0/tasks/0/framework'])
    const twice = { id: 't', framework: 'marathon' }
    expect(issues([twice, twice])).toEqual(['/agents/0/tasks/1/id'])
  })
})

it('keeps an idle executor from before the scenario through a restart of its agent', () => {
  const idle = document([
    { atMs: 20_000, do: 'crashAgent', agent: 'node-1' },
    { atMs: 22_000, do: 'restartAgent', agent: 'node-1' },
  ])
  idle.agents[0].tasks.shift()
  const run = startRun(parseScenario(idle).value)
  run.advance({ untilMs: 50_000 })
  expect(stateAnswer(run.view()).frameworks.find(({ name }) => name === 'kafka').executors).toHaveLength(1)
})
