/**
 * Tells whether scheduler, master and agents run and reach each other at a moment, from their recorded states. A
 * `Cause` explains a wait: `why` is its code, `facts.how` its variant, and `since` its start in virtual ms.
 */
import { memberAt } from '#base/json.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, stepsUntil } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { registrationAt } from './registrations.ts'
import type { Cause } from './cause.ts'

/** Maximum duration of a registration; after it, a scheduler without one is considered disconnected. */
const REGISTRATION_MS = 1000

/** A state machine's state (a dotted path; null before its start, '' after its end), and when it was entered. */
type StateSince = { readonly state: string | null; readonly since: number }

/** Each simulated component is a state machine, with an id such as `master` or `driver:marathon`. */
export function recordedStateAt({ trace, ordinal }: TraceMoment, id: string): StateSince {
  const found = stateIndex(trace).at(id, ordinal)
  return found ? { state: found.state, since: trace.at[found.ordinal] as number } : { state: null, since: 0 }
}

/** Whether a component's process has started and is no longer running. */
export const hasExited = (moment: TraceMoment, id: string): boolean => recordedStateAt(moment, id).state === ''

/** Ids of a framework's scheduler processes. `marathon~2` is a second one, started to take over from the first. */
const schedulersOf = (framework: string): readonly string[] => [`${framework}~2`, framework]

/** Of a scheduler outside the simulator, only its connection has a state. */
function schedulerStateAt(moment: TraceMoment, id: string): StateSince {
  const own = recordedStateAt(moment, id)
  return own.state === null && moment.scenario.frameworks.some(({ kind }) => kind === 'external')
    ? recordedStateAt(moment, `driver:${id}`)
    : own
}

/** The bodies of an outside scheduler's calls of one type. */
export function callsOf(moment: Omit<TraceMoment, 'at'>, framework: string, type: 'SUBSCRIBE' | 'ACKNOWLEDGE') {
  return stepsUntil(historyOf(moment).actions, moment.ordinal).flatMap(({ action, ordinal }) =>
    action.do === 'call' && action.framework === framework && action.call['type'] === type && !action.impossible
      ? { ordinal, body: action.call[type.toLowerCase()] }
      : [],
  )
}

export function hasNoFailover(moment: Omit<TraceMoment, 'at'>, spec: FrameworkSpec): boolean {
  if (spec.kind === 'marathon') return spec.flags.failoverTimeoutMs === 0
  if ('failoverTimeoutMs' in spec) return spec.failoverTimeoutMs === 0
  const call = callsOf(moment, spec.id, 'SUBSCRIBE').at(-1)
  return call !== undefined && Number(memberAt(call.body, ['framework_info', 'failover_timeout']) ?? 0) === 0
}

/** The id of the running scheduler process, or null. */
export function runningScheduler(moment: TraceMoment, framework: string): string | null {
  const running = schedulersOf(framework).filter((id) => (schedulerStateAt(moment, id).state ?? '') !== '')
  if (running.length < 2) return running[0] ?? null
  // Prefer the process whose driver is in the state `connected` or one of its substates.
  const connected = running.find((id) => /(?:^|\.)connected/.test(recordedStateAt(moment, `driver:${id}`).state ?? ''))
  return connected ?? running[0] ?? null
}

export function hasStarted(moment: TraceMoment, framework: string): boolean {
  return schedulersOf(framework).some((id) => schedulerStateAt(moment, id).state !== null)
}

/** State of a framework or an agent in the master. */
export function stateInMaster(moment: TraceMoment, kind: 'framework' | 'agent', id: string): StateSince {
  const { trace, ordinal } = moment
  const name = kind === 'framework' ? historyOf(moment).frameworkName(id) : id
  const last = registrationAt(trace, kind, name, ordinal)?.lastChange
  return last ? { state: last.state, since: trace.at[last.ordinal] as number } : { state: null, since: 0 }
}

function schedulerGoneCause(moment: TraceMoment, framework: string): Cause | null {
  const isRunning = runningScheduler(moment, framework) !== null
  const { state, since: removedAtMs } = stateInMaster(moment, 'framework', framework)
  if (isRunning && state !== 'completed') return null
  const lastChangeMs = Math.max(...schedulersOf(framework).map((id) => schedulerStateAt(moment, id).since))
  if (state === 'completed') {
    const since = isRunning ? removedAtMs : Math.min(lastChangeMs, removedAtMs)
    return { why: 'SchedulerGone', facts: removalFacts(moment, framework), since }
  }
  return { why: 'SchedulerGone', facts: exitFacts(moment, framework, lastChangeMs), since: lastChangeMs }
}

/** A framework that was still connected has been torn down, whatever its failover timeout. */
function removalFacts(moment: TraceMoment, framework: string): Cause['facts'] {
  const { trace, scenario, ordinal } = moment
  const spec = scenario.frameworks.find(({ id }) => id === framework)
  const removal = registrationAt(trace, 'framework', historyOf(moment).frameworkName(framework), ordinal)?.lastChange
  const noFailover = spec && removal?.before === 'disconnected' && hasNoFailover(moment, spec)
  return { framework, how: 'removed', ...(noFailover && { noFailover }) }
}

/** A Marathon that exited because the leading master changed will be restarted by its supervisor. */
function exitFacts(moment: TraceMoment, framework: string, exitedAtMs: number): Cause['facts'] {
  const outage = stepAt(historyOf(moment).component(framework)?.steps ?? [], moment.ordinal)
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'external') return { framework, how: 'disconnected' }
  if (outage?.down !== 'restarting' || spec?.kind !== 'marathon') return { framework, how: 'ended' }
  return { framework, how: 'restarting', untilMs: exitedAtMs + spec.restartDelayMs }
}

function linkCutCause(moment: TraceMoment, framework: string, scheduler: string): Cause | null {
  const { links } = historyOf(moment)
  const schedulerSide = [scheduler, `driver:${scheduler}`, framework]
  const cutOrdinal = links.cutAt(schedulerSide, ['master'], moment.ordinal)
  if (cutOrdinal === null) return null
  const direction = links.directionAt(schedulerSide, moment.ordinal)
  const facts = { framework, how: 'cut', ...(direction && direction !== 'both' && { direction }) } as const
  return { why: 'MasterUnreachable', facts, since: moment.trace.at[cutOrdinal] as number }
}

/** The link works, but the master does not count the scheduler as connected, and a registration is overdue. */
function notSubscribedCause(moment: TraceMoment, framework: string, scheduler: string): Cause | null {
  const inMaster = stateInMaster(moment, 'framework', framework)
  const master = recordedStateAt(moment, 'master')
  // A restarted master does not know a framework until it subscribes again.
  if (inMaster.state?.startsWith('connected') === true && inMaster.since >= master.since) return null
  const since = Math.max(inMaster.since, recordedStateAt(moment, `driver:${scheduler}`).since, master.since)
  if (moment.at - since < REGISTRATION_MS) return null
  return { why: 'MasterUnreachable', facts: { framework, how: 'unheard' }, since }
}

/** Why a scheduler has no master. If Marathon only restarts because the master is gone, we blame the master. */
export function schedulerDisconnectionCause(moment: TraceMoment, framework: string): Cause | null {
  const gone = schedulerGoneCause(moment, framework)
  if (gone && gone.facts.how !== 'restarting') return gone
  const master = recordedStateAt(moment, 'master')
  if (master.state !== 'leading') return { why: 'MasterGone', facts: {}, since: master.since }
  const scheduler = runningScheduler(moment, framework) ?? framework
  return gone ?? linkCutCause(moment, framework, scheduler) ?? notSubscribedCause(moment, framework, scheduler)
}

/** Whether the scheduler stays away unless someone acts. */
export function isSchedulerGone(moment: TraceMoment, framework: string): boolean {
  const gone = schedulerGoneCause(moment, framework)
  return gone !== null && gone.facts.how !== 'restarting'
}

const OUT_OF_REACH_STATES =
  /^(?:registered\.disconnected|markingUnreachable|unreachable|markingGone|gone|removing|removed)/

/** Time since which the master cannot reach an agent; null if it can. */
export function unreachableSince(moment: TraceMoment, agent: string): number | null {
  const { trace, ordinal } = moment
  if (hasExited(moment, agent)) return recordedStateAt(moment, agent).since
  const cutOrdinal = historyOf(moment).links.cutAt([agent], ['master'], ordinal)
  if (cutOrdinal !== null) return trace.at[cutOrdinal] as number
  const inMaster = stateInMaster(moment, 'agent', agent)
  return inMaster.state !== null && OUT_OF_REACH_STATES.test(inMaster.state) ? inMaster.since : null
}

export function agentsOutOfReach(moment: TraceMoment): ReadonlySet<string> {
  const troubled = historyOf(moment).components.filter(
    ({ kind, steps }) => kind === 'agent' && stepAt(steps, moment.ordinal)?.states.length,
  )
  return new Set(troubled.map(({ id }) => id).filter((id) => unreachableSince(moment, id) !== null))
}

/** Whether a cause names an agent as out of reach that the master has already marked unreachable. */
export function blamesMarkedAgent(moment: TraceMoment, { facts }: Cause): boolean {
  const agent =
    (facts.standing ?? facts.unusable) === 'unreachable' || facts.check === 'cutOff' ? facts.agent : facts.unreachable
  const isMarked = (id: string): boolean => stateInMaster(moment, 'agent', id).state === 'unreachable'
  return agent !== undefined && (((facts.standing ?? facts.unreachable) && facts.agents) || [agent]).every(isMarked)
}
