// @module-tag long
/** Runs every fault in a small cluster, and checks its narration and that the offered action is possible. */
import { ACTION_NAMES } from '#model/actions/actions.ts'
import { DESCRIPTIONS } from '#model/actions/descriptions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { actionIndex } from '../actionIndex.ts'
import { actedMoment, type Aftermath, aftermathAt } from './aftermath.ts'
import { FAULTS } from './faults.ts'

const FAULT_AT = 9000
const AGENTS = ['agent-1', 'agent-2'].map((id) => ({ id, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-31009]' }))
const BASE: ScenarioDocument = {
  version: 1,
  seed: 4,
  agents: AGENTS,
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'f', kind: 'batch', tasks: [{ id: 't', cpus: 1, mem: 64, runMs: null }], failoverTimeoutMs: 60_000 },
  ],
  actions: [
    {
      atMs: 2500,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/web', cmd: 'sleep infinity', cpus: 0.5, mem: 64 },
    },
  ],
  untilMs: 100_000,
}

type Keys = Readonly<Record<string, unknown>>

function run(...more: readonly Keys[]): { readonly scenario: Scenario; readonly trace: TraceStore } {
  const parsed = parseScenario({ ...BASE, actions: [...(BASE.actions ?? []), ...more] })
  if (!parsed.ok) throw new Error(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  return { scenario: parsed.value, trace: simulate(parsed.value).trace }
}

const calm = run()
const names = calm.trace.strings.join('\n')
const task = /web\.instance-[0-9a-f-]+\._app\.1/.exec(names)?.[0] as string
const executor = /execdriver:(web\S+@agent-\d)/.exec(names)?.[1] as string
const agent = executor.split('@')[1] as string
const pong = { from: agent, to: `observer:${agent}`, name: 'PongSlaveMessage' }

const KEYS: Readonly<Record<keyof typeof FAULTS, Keys | null>> = {
  crashMaster: {},
  restartMaster: null,
  crashScheduler: { framework: 'marathon' },
  restartScheduler: null,
  teardown: { framework: 'f' },
  crashAgent: { agent },
  unregisterAgent: { agent },
  restartAgent: null,
  markAgentGone: { agent },
  deactivateAgent: { agent },
  drainAgent: { agent },
  reactivateAgent: null,
  crashExecutor: { executor },
  failTask: { task },
  exceedMemory: { task },
  failLaunches: { step: 'start', agent },
  killTask: { framework: 'marathon', task },
  setHealth: { task, healthy: false },
  crashDaemon: null,
  restartDaemon: null,
  suppress: { framework: 'f' },
  cutLink: { between: ['master', agent] },
  cutOneWay: { from: agent, to: 'master' },
  healLink: null,
  setLatency: { latencyMs: 50 },
  loseNext: pong,
  duplicateNext: pong,
  delayNext: { ...pong, byMs: 100 },
  deliverAt: null,
}

function toldAt({ scenario, trace }: ReturnType<typeof run>, at: number, step = -1): Aftermath | null {
  return aftermathAt({ scenario, trace, at, ordinal: trace.ordinalAt(at) }, step)
}

const line = (described: Aftermath | null): string => {
  if (!described) return 'nothing'
  const { lasts, reports, tasks, isGivenUp, dueInMs, next } = described
  return [
    lasts ? 'lasts' : 'passes',
    reports.count > 0 ? `${reports.count} reports at ${reports.agents.join(' ')}` : '',
    tasks > 0 ? `${tasks} tasks` : '',
    isGivenUp ? 'given up' : '',
    dueInMs === null ? '' : `due in ${dueInMs} ms`,
    next ? `next: ${next.do}` : '',
  ]
    .filter(Boolean)
    .join(', ')
}

const faults = Object.entries(KEYS).filter((entry): entry is [keyof typeof FAULTS, Keys] => entry[1] !== null)

describe('the aftermath of a fault', () => {
  it('is computed from the trace 100 ms later', () => {
    const described = faults.map(([name, keys]) => {
      const ran = run({ atMs: FAULT_AT, do: name, ...keys })
      return `${name}: ${line(toldAt(ran, FAULT_AT + 100))}`
    })
    expect(described).toMatchInlineSnapshot(`
      [
        "crashMaster: lasts, next: restartMaster",
        "crashScheduler: lasts, due in 604799903 ms, next: restartScheduler",
        "teardown: passes",
        "crashAgent: lasts, 1 tasks, due in 81552 ms, next: restartAgent",
        "unregisterAgent: lasts",
        "markAgentGone: passes",
        "deactivateAgent: lasts, 2 tasks, next: reactivateAgent",
        "drainAgent: lasts, next: reactivateAgent",
        "crashExecutor: passes, due in 929 ms",
        "failTask: passes, due in 983 ms",
        "exceedMemory: passes, due in 929 ms",
        "failLaunches: lasts, next: repairLaunches",
        "killTask: passes",
        "setHealth: lasts, next: setHealth",
        "suppress: lasts, next: revive",
        "cutLink: lasts, 2 tasks, due in 81552 ms, next: healLink",
        "cutOneWay: lasts, 2 tasks, due in 81552 ms, next: healLink",
        "setLatency: passes",
        "loseNext: passes",
        "duplicateNext: passes",
        "delayNext: passes",
      ]
    `)
  })

  it.each(faults)('of %s offers an action that is possible then, and ends with it', (name, keys) => {
    const fault = { atMs: FAULT_AT, do: name, ...keys }
    const next = toldAt(run(fault), FAULT_AT + 6000)?.next
    if (!next) return
    const ran = run(fault, { atMs: FAULT_AT + 6001, ...next })
    const [newest] = actionIndex(ran.trace).until(ran.trace.count - 1, 1)
    expect(actionIndex(ran.trace).actionAt(newest as number)).not.toHaveProperty('impossible')
    expect(toldAt(ran, FAULT_AT + 6100)?.fault).not.toBe(name)
  })
})

it('reports that an agent is given up once the master has removed it', () => {
  const ran = run({ atMs: FAULT_AT, do: 'cutLink', between: ['master', agent] })
  expect(toldAt(ran, FAULT_AT + 1000)).toMatchObject({ isGivenUp: false })
  expect(toldAt(ran, FAULT_AT + 90_000)).toMatchObject({ isGivenUp: true, dueInMs: null })
})

it.each([
  { do: 'crashAgent', agent },
  { do: 'cutLink', between: ['master', agent] },
])('predicts the moment at which the master gives the agent up after $do', (action) => {
  const ran = run({ atMs: FAULT_AT, ...action })
  const due = FAULT_AT + (toldAt(ran, FAULT_AT)?.dueInMs ?? 0)
  expect([due - 1, due].map((at) => toldAt(ran, at)?.isGivenUp)).toEqual([false, true])
})

it('does not count a task whose launch has not reached the crashed agent', () => {
  const { trace } = calm
  const launch = trace.name.indexOf(trace.numberOf('RunTaskMessage'))
  const atMs = (trace.at[launch] as number) + 1
  const ran = run({ atMs, do: 'crashAgent', agent: trace.text(trace.to[launch] as number) })
  expect(toldAt(ran, atMs)).toMatchObject({ fault: 'crashAgent', impossible: null, tasks: 0 })
})

it('includes an action in the next millisecond, but no later one', () => {
  const { trace } = run({ atMs: FAULT_AT, do: 'crashMaster' })
  const seen = (at: number) => actedMoment(trace, trace.ordinalAt(at), at)
  expect(trace.typeOf(seen(FAULT_AT - 1).ordinal)).toBe('action')
  expect(seen(FAULT_AT - 2)).toEqual({ ordinal: trace.ordinalAt(FAULT_AT - 2), at: FAULT_AT - 2 })
})

it('reports why an action was not possible, until the next step', () => {
  const ran = run({ atMs: FAULT_AT, do: 'restartMaster' })
  expect(toldAt(ran, FAULT_AT)).toMatchObject({
    fault: 'restartMaster',
    impossible: { code: 'masterRunning' },
    next: null,
  })
  expect(toldAt(ran, FAULT_AT, ran.trace.count)).toBeNull()
})

it('is known for each action that a menu or a dialog offers as a fault', () => {
  const isHarm = (name: (typeof ACTION_NAMES)[number]): boolean =>
    /^(crash|cut|lose|duplicate|delay|fail|kill|drain|deactivate|teardown|mark|suppress)/.test(name)
  expect(ACTION_NAMES.filter((name) => isHarm(name) && !(name in FAULTS))).toEqual([])
  expect(Object.keys(FAULTS).filter((name) => !(name in DESCRIPTIONS))).toEqual([])
})
