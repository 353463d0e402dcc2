// @module-tag long
import { BUILT_IN } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from './history.ts'
import { troubledComponentsUntil, outagesOf, stepAt, tasksUntil, workloadsUntil } from './steps.ts'
import { timelineOf } from '../waits/timeline.ts'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { waitsOf } from '../waits/waits.ts'

const framework = 'marathon'
const CHECKED = {
  healthChecks: [
    { protocol: 'COMMAND', command: { value: 'true' }, gracePeriodSeconds: 5, intervalSeconds: 2, delaySeconds: 1 },
  ],
}
const act = (seconds: number, name: string, keys = {}) => ({ atMs: seconds * 1000, do: name, ...keys })
const submit = (app = {}) => act(5, 'submitApp', { framework, app: { id: '/web', cmd: 'sleep 9999', cpus: 1, ...app } })
const update = (app: object) => act(20, 'updateApp', { framework, app: { id: '/web', ...app } })
const link = (seconds: number, name: string) => act(seconds, name, { between: ['agent-1', 'master'] })

function runOf(document: object) {
  const parsed = parseScenario({ untilMs: 60_000, ...document })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value)
  const run = { trace, scenario: parsed.value, ordinal: trace.count - 1, at: trace.at[trace.count - 1] }
  return { ...run, history: historyOf(run), timeline: timelineOf(run) }
}

function cluster(actions: readonly object[], more = {}) {
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  return runOf({
    version: 1,
    agents,
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions,
    untilMs: 200_000,
    ...more,
  })
}

describe('the end of a task', () => {
  const task = { task: '/web' }
  const agent = { agent: 'agent-1' }
  it.each([
    ['upgrade', [submit(), update({ mem: 64 })]],
    ['scale', [submit(), update({ instances: 0 })]],
    ['destroy', [submit(), act(20, 'destroyApp', { framework, app: '/web' })]],
    ['user', [submit(), act(20, 'killTask', { framework, ...task })]],
    ['finished', [submit(), act(20, 'finishTask', task)]],
    ['failed', [submit(), act(20, 'failTask', task)]],
    ['memory', [submit(), act(20, 'exceedMemory', task)]],
    ['health', [submit(CHECKED), act(20, 'setHealth', { ...task, healthy: false })]],
    [
      'health',
      [
        submit({ healthChecks: [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 25 }] }),
        act(40, 'setHealth', { ...task, healthy: false }),
      ],
    ],
    ['drain', [submit(), act(20, 'drainAgent', agent)]],
    ['lost', [submit(), act(20, 'unregisterAgent', agent)]],
    ['lost', [submit(), act(20, 'crashAgent', agent), act(120, 'restartAgent', { ...agent, rebooted: true })]],
    [
      'maintenance',
      [submit(), act(20, 'scheduleMaintenance', { ...agent, startMs: 0 }), act(30, 'startMaintenance', agent)],
    ],
    ['teardown', [submit(), act(20, 'teardown', { framework })]],
    ['givenUp', [submit(), link(20, 'cutLink'), link(150, 'healLink')]],
  ])('is %s (%#)', (cause, actions) => {
    expect(cluster(actions).timeline.workloads[0].tasks[0].endedBy).toBe(cause)
  })
})

it('a BCS process that is stopped ends by that, although it is reported as finished', () => {
  const { history } = runOf(BUILT_IN.find(({ id }) => id === 'bcs-stop').document)
  expect(history.workloads[0].tasks[0].steps.at(-1).end).toMatchObject({ cause: 'destroy', status: 'TASK_FINISHED' })
})

describe('a failed update that is rolled back', () => {
  const broken = update({ env: { MESOSCOPE_HEALTHY_AFTER: 'never' } })
  const { history, timeline } = cluster([
    submit(CHECKED),
    broken,
    act(40, 'cancelDeployment', { framework, app: '/web' }),
  ])

  it('has three versions, with what each changed', () => {
    expect(history.workload('/web').versions).toMatchObject([
      { number: 1, cause: 'created', changes: [] },
      { number: 2, cause: 'update', changes: [{ path: 'env.MESOSCOPE_HEALTHY_AFTER', to: 'never' }] },
      { number: 3, cause: 'rollback', changes: [{ path: 'env.MESOSCOPE_HEALTHY_AFTER', from: 'never' }], restores: 1 },
    ])
    expect(JSON.stringify(timeline)).not.toContain('never')
  })

  it('keeps serving with the old version', () => {
    const during = history.workload('/web').counts.filter(({ atMs }) => atMs > 20_000 && atMs < 40_000)
    expect(during).toMatchObject([{ wanted: 1, running: 0, serving: 1, old: 1, deploying: true }])
  })
})

describe('an agent that is cut off', () => {
  const run = cluster([submit(), link(20, 'cutLink'), link(150, 'healLink')])
  const [task] = run.timeline.workloads[0].tasks

  it('is unreachable for the master much later, and its task runs all the time', () => {
    const [cut, unreachable] = run.timeline.components[0].spans
    expect(cut).toEqual({ state: 'cutOff', fromMs: 20_000, toMs: 150_000 })
    expect(unreachable).toMatchObject({ state: 'unreachable', fromMs: expect.toSatisfy((ms) => ms > 90_000) })
    expect(task.facts).toEqual([
      { state: 'cutOff', fromMs: 20_000, toMs: unreachable.fromMs },
      { state: 'stillRunning', fromMs: unreachable.fromMs, toMs: unreachable.toMs },
    ])
  })

  it('gives the wait one cause after the other', () => {
    const waits = run.timeline.workloads[0].waits.filter(({ fromMs }) => fromMs >= 20_000)
    expect(waits.slice(0, 2)).toMatchObject([
      { why: 'Unreachable', fromMs: 20_000, toMs: expect.closeTo(task.facts[0].toMs, -3) },
      { why: 'AgentsUnavailable' },
    ])
  })
})

it('tasks that run from the start, as in an imported cluster, belong to their app or to their framework', () => {
  const own = 'web.instance-0c3a5f1e-7b2d-11ee-8f00-0242ac120002._app.1'
  const tasks = [
    { id: own, framework, resources: 'cpus:1;mem:128' },
    { id: 'broker-0', framework: 'kafka', resources: 'cpus:1;mem:128' },
  ]
  const { timeline } = runOf({
    version: 1,
    agents: [{ id: 'agent-1', agentId: 'S0', resources: 'cpus:4;mem:4096', tasks }],
    frameworks: [
      { id: framework, kind: 'marathon', frameworkId: 'F0', apps: [{ id: '/web', cmd: 'sleep 9999', cpus: 1 }] },
      { id: 'kafka', kind: 'batch', frameworkId: 'F1' },
    ],
    actions: [link(20, 'cutLink')],
  })
  const seen = { version: 1, spans: [{ state: 'running', toMs: 60_000 }], facts: [{ state: 'cutOff', fromMs: 20_000 }] }
  expect(timeline.workloads).toMatchObject([
    { id: '/web', kind: 'app', wanted: [{ instances: 1 }], tasks: [{ id: own, ...seen }] },
    { id: 'kafka', kind: 'tasks', wanted: [{ instances: 1 }], tasks: [{ id: 'broker-0', ...seen }] },
  ])
})

describe('the timeline of a built-in scenario', () => {
  const small = BUILT_IN.filter(({ document }) => document.agents.every(({ count = 1 }) => count <= 20))
  it.each(small.map(({ id, document }) => [id, document]))(
    'has every task of the master in its last state: %s',
    (_id, document) => {
      const { trace, timeline } = runOf({ ...document, untilMs: Math.min(document.untilMs ?? 60_000, 300_000) })
      const tasks = timeline.workloads.flatMap((workload) =>
        workload.tasks.map((task) => [`${workload.framework} ${task.id}`, task]),
      )
      const newest = new Map(tasks)
      for (const series of trace.series.values()) {
        if (!series.name.startsWith('task/')) continue
        const { framework: owner, task, state } = trace.pointBody(series, series.timesMs.length - 1)
        const isOpen = series.values.at(-1) === 1 || state === 'TASK_UNREACHABLE'
        expect(newest.get(`${owner} ${task}`).endedBy === null, `${task} ${state}`).toBe(isOpen)
      }
      for (const [, { spans }] of tasks)
        expect(
          spans.every(({ fromMs, toMs }, k) => fromMs < toMs && toMs <= (spans[k + 1]?.fromMs ?? timeline.endMs)),
        ).toBe(true)
    },
  )
})

describe('a cursor', () => {
  function seenAt(trace, scenario, ordinal: number) {
    const cursor = { trace, scenario, ordinal, at: trace.at[ordinal] }
    const history = historyOf(cursor)
    return {
      workloads: workloadsUntil(history, ordinal).map((workload) => ({
        counts: stepAt(workload.counts, ordinal),
        version: stepAt(workload.versions, ordinal),
        waits: waitsOf(cursor, workload),
        tasks: tasksUntil(workload, ordinal).map(({ id, version, steps }) => [id, version, stepAt(steps, ordinal)]),
      })),
      outages: troubledComponentsUntil(history, ordinal).map((component) => outagesOf(component, cursor)),
    }
  }

  it.each([2, 3, 4, 5])('sees what a trace that is cut there has, seed %i', (seed) => {
    const { scenario } = userRun(seed)
    const { trace } = simulate(scenario)
    const cut = trace.fork(trace.count)
    for (const part of [1, 0.9, 0.7, 0.55, 0.3]) {
      const ordinal = Math.floor(part * (trace.count - 1))
      cut.truncate(ordinal + 1)
      expect(seenAt(trace, scenario, ordinal)).toEqual(seenAt(cut, scenario, ordinal))
    }
  })
})
