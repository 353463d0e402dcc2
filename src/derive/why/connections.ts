/** Tells whether scheduler, master and agents run and reach each other at a moment, from their recorded states. */
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { registrationAt } from './registrations.ts'
import type { Cause } from './cause.ts'

const MASTER = ['master'] as const
/** Maximum duration of a registration; after it, a scheduler without one is considered disconnected. */
const REGISTRATION_MS = 1000

interface StateSince {
  /** Dotted path of the state; empty if the component has ended, null if it has not started. */
  readonly state: string | null
  readonly since: number
}

export function machineStateAt({ trace, ordinal }: TraceMoment, id: string): StateSince {
  const found = stateIndex(trace).at(id, ordinal)
  return found ? { state: found.state, since: trace.at[found.ordinal] as number } : { state: null, since: 0 }
}

/** Whether a component's process has started and is no longer running. */
export const hasExited = (moment: TraceMoment, id: string): boolean => machineStateAt(moment, id).state === ''

/** Instances of a framework's scheduler; the second one takes over (`restartScheduler`). */
function schedulersOf(framework: string): readonly string[] {
  return [`${framework}~2`, framework]
}

/** The running instance of the scheduler, or null. */
export function runningScheduler(moment: TraceMoment, framework: string): string | null {
  const running = schedulersOf(framework).filter((id) => (machineStateAt(moment, id).state ?? '') !== '')
  // Prefer the instance whose driver is in the state `connected` or one of its substates.
  const connected = running.find((id) => /(?:^|\.)connected/.test(machineStateAt(moment, `driver:${id}`).state ?? ''))
  return connected ?? running[0] ?? null
}

export function hasStarted(moment: TraceMoment, framework: string): boolean {
  return schedulersOf(framework).some((id) => machineStateAt(moment, id).state !== null)
}

/** State of a framework or an agent in the master. */
export function stateInMaster({ trace, ordinal }: TraceMoment, kind: 'framework' | 'agent', name: string): StateSince {
  const last = registrationAt(trace, kind, name, ordinal)?.lastChange
  return last ? { state: last.state, since: trace.at[last.ordinal] as number } : { state: null, since: 0 }
}

function schedulerGone(moment: TraceMoment, framework: string): Cause | null {
  const inMaster = stateInMaster(moment, 'framework', framework)
  const isRunning = runningScheduler(moment, framework) !== null
  const since = Math.max(...schedulersOf(framework).map((id) => machineStateAt(moment, id).since))
  if (inMaster.state === 'completed') {
    const goneSince = isRunning ? inMaster.since : Math.min(since, inMaster.since)
    return { why: 'SchedulerGone', facts: { framework, how: 'removed' }, since: goneSince }
  }
  if (isRunning) return null
  // A Marathon that exited because the leading master changed waits for its supervisor.
  const isRestarting =
    stepAt(historyOf(moment).component(framework)?.steps ?? [], moment.ordinal)?.down === 'restarting'
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (!isRestarting || spec?.kind !== 'marathon')
    return { why: 'SchedulerGone', facts: { framework, how: 'ended' }, since }
  return { why: 'SchedulerGone', facts: { framework, how: 'restarting', untilMs: since + spec.restartDelayMs }, since }
}

function masterGone(moment: TraceMoment): Cause | null {
  const { state, since } = machineStateAt(moment, 'master')
  return state === 'leading' ? null : { why: 'MasterGone', facts: {}, since }
}

/**
 * Cause for a cut link to the master; also for a restored link if one end has not noticed that the other had lost
 * the connection.
 */
function masterUnreachable(moment: TraceMoment, framework: string): Cause | null {
  const { trace, ordinal, at } = moment
  const id = runningScheduler(moment, framework) ?? framework
  const ends = [id, `driver:${id}`, framework]
  const cut = historyOf(moment).links.cutAt(ends, MASTER, ordinal)
  if (cut !== null) {
    const direction = historyOf(moment).links.directionAt(ends, ordinal)
    const facts = { framework, how: 'cut', ...(direction && direction !== 'both' && { direction }) } as const
    return { why: 'MasterUnreachable', facts, since: trace.at[cut] as number }
  }
  const masterView = stateInMaster(moment, 'framework', framework)
  const master = machineStateAt(moment, 'master')
  // A restarted master does not know a framework until it subscribes again.
  if (masterView.state?.startsWith('connected') === true && masterView.since >= master.since) return null
  const since = Math.max(masterView.since, machineStateAt(moment, `driver:${id}`).since, master.since)
  return at - since < REGISTRATION_MS ? null : { why: 'MasterUnreachable', facts: { framework, how: 'unheard' }, since }
}

/** The first obstacle between a scheduler and its master. A missing master outranks the Marathon restart it causes. */
export function schedulerConnectionCause(moment: TraceMoment, framework: string): Cause | null {
  const gone = schedulerGone(moment, framework)
  if (gone && gone.facts.how !== 'restarting') return gone
  return masterGone(moment) ?? gone ?? masterUnreachable(moment, framework)
}

/** Whether the scheduler stays away unless someone acts. */
export function isSchedulerGone(moment: TraceMoment, framework: string): boolean {
  const gone = schedulerGone(moment, framework)
  return gone !== null && gone.facts.how !== 'restarting'
}

const OUT_OF_REACH_STATES =
  /^(?:registered\.disconnected|markingUnreachable|unreachable|markingGone|gone|removing|removed)/

/** Time since which the master cannot reach an agent; null if it can. */
export function unreachableSince(moment: TraceMoment, agent: string): number | null {
  const { trace, ordinal } = moment
  const process = machineStateAt(moment, agent)
  if (process.state === '') return process.since
  const cut = historyOf(moment).links.cutAt([agent], MASTER, ordinal)
  if (cut !== null) return trace.at[cut] as number
  const masterView = stateInMaster(moment, 'agent', agent)
  return masterView.state !== null && OUT_OF_REACH_STATES.test(masterView.state) ? masterView.since : null
}
