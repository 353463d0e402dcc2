/**
 * Effects of the newest fault up to a record: failed components, waiting updates, the next automatic event, and the
 * action that repairs it. All are read from the trace.
 */
import { type ActionRefusal, refusalAt } from '#model/errors/refusal.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { Action } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TaskPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { pointOf, seriesIndex } from '../panels/seriesIndex.ts'
import { stateIndex } from '../panels/stateIndex.ts'
import { actionIndex, type ActionDone } from '../actionIndex.ts'
import { type Awaited, type Fault, type FaultName, FAULTS, type Offered } from './faults.ts'

export interface Aftermath {
  /** Ordinal of the action's record. */
  readonly ordinal: number
  readonly fault: FaultName
  readonly action: ActionDone
  /** Reason from the run why the action had no effect, or null if it had one. */
  readonly impossible: ActionRefusal | null
  /** Whether the fault continues until an action ends it. */
  readonly lasts: boolean
  /** Number of waiting status updates, and the agents that store them. */
  readonly reports: { readonly count: number; readonly agents: readonly string[] }
  /** Number of started tasks on the agent of the fault. */
  readonly tasks: number
  /** Whether the master removed the agent of the fault, so that its tasks are replaced elsewhere. */
  readonly isGivenUp: boolean
  /** Virtual ms from the record to the next automatic event; null if none is known. */
  readonly dueInMs: number | null
  /** Action that repairs the fault; null if none is needed. */
  readonly next: Offered | null
}

/** Maximum number of past actions that are considered. */
const MAX_ACTIONS = 40
/** Number of records after an action in which its timers are searched. */
const REACH = 3000

/** Entry of the fault table for an action, or null if the action is not a fault. */
function faultOf(action: Action): Fault<ActionName> | null {
  if (!Object.hasOwn(FAULTS, action.do)) return null
  const fault = FAULTS[action.do as FaultName] as unknown as Fault<ActionName>
  return fault.isFault?.(action) === false ? null : fault
}

/** Due time of a timer that the fault leaves running. */
function dueAt(trace: TraceStore, ordinal: number, { timer, of }: Awaited): number | null {
  const name = trace.numberOf(timer)
  for (let i = ordinal; name >= 0 && i < Math.min(trace.count, ordinal + REACH); i += 1) {
    const isIt = trace.type[i] === RECORD.timer && trace.name[i] === name && trace.whatOf(i) === 'armed'
    if (isIt && trace.text(trace.from[i] as number).startsWith(of)) return trace.due[i] as number
  }
  return null
}

/** The agent whose connection to the master is cut in at least one direction. */
function agentCutOff(action: Action, scenario: Scenario): string | null {
  const ends = action.do === 'cutLink' ? action.between : action.do === 'cutOneWay' ? [action.from, action.to] : []
  return ends.includes('master') ? (ends.find((id) => scenario.agents.some((agent) => agent.id === id)) ?? null) : null
}

/**
 * Time without answers to pings after which the master gives an agent up. Source:
 * docs/reference/mesos.md#master-timers.
 */
function patienceMs({ master }: Scenario): number {
  return master.agentPingTimeoutMs * master.maxAgentPingTimeouts
}

/** Time of the first ping to an agent after a record; the record's own time if the agent has no ping timer. */
function nextPingAt(trace: TraceStore, ordinal: number, agent: string): number {
  const [timer, observer] = [trace.numberOf('agentPingTimeout'), trace.numberOf(`observer:${agent}`)]
  const at = trace.at[ordinal] as number
  for (let i = ordinal; observer >= 0 && i >= 0; i -= 1) {
    if (trace.name[i] === timer && trace.from[i] === observer && trace.type[i] === RECORD.timer)
      return Math.max(at, trace.due[i] as number)
  }
  return at
}

function reportsAt(trace: TraceStore, ordinal: number): Aftermath['reports'] {
  const agents = new Set<string>()
  let count = 0
  for (const series of seriesIndex(trace).of('updates')) {
    const waiting = pointOf<null>(trace, series, ordinal)?.value ?? 0
    if (waiting > 0) agents.add(series.name.split('/')[1] as string)
    count += waiting
  }
  return { count, agents: [...agents] }
}

function tasksOn(trace: TraceStore, ordinal: number, agent: string): number {
  const isHere = (series: Series): boolean => {
    const point = pointOf<TaskPoint | null>(trace, series, ordinal)
    return point !== null && point.value > 0 && point.body?.agent === agent && point.body.state !== 'TASK_STAGING'
  }
  return seriesIndex(trace).of('task').filter(isHere).length
}

/** Whether an agent is still shutting down: it cannot be started before its process has ended. */
function isStillEnding(trace: TraceStore, ordinal: number, action: Action): boolean {
  return action.do === 'unregisterAgent' && (stateIndex(trace).at(action.agent, ordinal)?.state ?? '') !== ''
}

interface AftermathContext {
  readonly trace: TraceStore
  readonly scenario: Scenario
  readonly ordinal: number
  /** Virtual ms. */
  readonly at: number
}

function describe(
  { trace, scenario, ordinal, at }: AftermathContext,
  record: number,
  action: ActionDone,
  fault: Fault<ActionName>,
): Aftermath {
  const cutOff = agentCutOff(action, scenario)
  const agent = fault.agent?.(action) ?? cutOff
  const awaited = fault.awaits?.(action)
  const silent = action.do === 'crashAgent' ? action.agent : cutOff
  const timerDue = awaited ? dueAt(trace, record, awaited) : null
  // With default flags, missed pings remove a crashed agent long before its time to register again is over.
  const due =
    silent === null
      ? timerDue
      : Math.min(timerDue ?? Infinity, nextPingAt(trace, record, silent) + patienceMs(scenario))
  const state = agent === null ? null : stateIndex(trace).at(`master/agent:${agent}`, ordinal)
  const isGivenUp = /unreachable|removed|gone/i.test(state?.state ?? '')
  const impossible = refusalAt(trace, record)
  return {
    ordinal: record,
    fault: action.do as FaultName,
    action,
    impossible,
    lasts: fault.endedBy !== undefined && impossible === null,
    reports: fault.holdsReports ? reportsAt(trace, ordinal) : { count: 0, agents: [] },
    tasks: agent === null ? 0 : tasksOn(trace, ordinal, agent),
    isGivenUp,
    dueInMs: due === null || due <= at || isGivenUp ? null : due - at,
    next: impossible !== null || isStillEnding(trace, ordinal, action) ? null : (fault.next?.(action) ?? null),
  }
}

/**
 * The moment that includes a user's newest action, which is one millisecond after the cursor, so that the
 * narration mentions it before the run continues.
 */
export function actedMoment(trace: TraceStore, ordinal: number, at: number): { ordinal: number; at: number } {
  const next = Math.floor(at) + 1
  const [newest = -1] = actionIndex(trace).until(trace.ordinalAt(next), 1)
  return newest > ordinal && trace.at[newest] === next ? { ordinal: newest, at: next } : { ordinal, at }
}

/**
 * The fault to narrate at a record, or null. A lasting fault is narrated until an action ends it; others until
 * `step`, the ordinal of the newest of the twelve steps, is later.
 */
export function aftermathAt(moment: AftermathContext, step: number): Aftermath | null {
  const actions = actionIndex(moment.trace)
  const later: Action[] = []
  for (const record of actions.until(moment.ordinal, MAX_ACTIONS)) {
    const action = actions.actionAt(record)
    const fault = faultOf(action)
    const isPossible = action.impossible === undefined
    const stands = fault?.endedBy && isPossible ? !later.some((one) => fault.endedBy?.(action, one)) : false
    if (fault && (stands || (later.length === 0 && step < record))) return describe(moment, record, action, fault)
    if (isPossible) later.push(action)
  }
  return null
}
