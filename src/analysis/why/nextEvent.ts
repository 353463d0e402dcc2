/**
 * Names the event that ends an app's reason for waiting, for a forecast such as "the backoff ends at 75 s".
 *
 * The user asks at 60 s why the app waits, and gets a diagnosis: a code (`why`), such as `Backoff`, with details
 * (`facts`). The caller simulates on, and finds that this diagnosis holds until 75 s. We find out what happened then.
 */
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { stateInMaster } from '#facts/why/connections.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type Diagnosis, diagnose, pendingWorkloadOf } from '#facts/why/explain.ts'
import { isServing, taskHistoryStepAt } from '#facts/why/taskReality.ts'
import type { Next, NextEvent } from '#model/next.ts'
import type { Explanation } from '#model/explanation.ts'

type TimedEvent = Pick<Next, 'event' | 'eventAtMs' | 'eventAgents'>

/** The event that each of the simulator's timers stands for, by the first word of the timer's name. */
const EVENT_BY_TIMER: Readonly<Record<string, NextEvent>> = {
  reconciliation: 'reconciliation',
  scaleApps: 'scaleCheck',
  agentPingTimeout: 'markedUnreachable',
  agentReregisterTimeout: 'markedUnreachable',
  agentRemovalRateLimit: 'markedUnreachable',
  taskLostExpunge: 'expunged',
  statusUpdateRetry: 'updateRepeated',
  reviveInterval: 'revive',
  reviveRepeat: 'revive',
  offerTimeout: 'offerEnds',
  offerLife: 'offerEnds',
  launchTokenRefresh: 'tokensRefilled',
  overdueTasks: 'launchTimeout',
  executorRegistrationTimeout: 'registrationTimeout',
  failoverTimeout: 'failoverTimeout',
  imagePull: 'downloadEnds',
  fetch: 'downloadEnds',
  killGrace: 'killGraceEnds',
  run: 'taskEnds', // The running time of a task.
}

/** A timer that fired longer than this before the diagnosis changed is not taken as the reason for the change. */
const MAX_TIMER_EFFECT_MS = 3000

/**
 * @param moment The first millisecond at which the diagnosis no longer holds (75 s in the example above).
 * @param record The record at which it has ceased to hold. It lies outside that millisecond if time alone ended it.
 * @param original The answer that the user got (at 60 s).
 * @param lastDiagnosis The diagnosis 1 ms before `moment`. Its facts may be newer than the original ones.
 */
export function eventThatEndedCause(
  moment: TraceMoment,
  record: number,
  original: Explanation,
  lastDiagnosis: Diagnosis,
): TimedEvent {
  return (
    expiredDeadline(moment.at, original, lastDiagnosis) ??
    endOfCheck(moment, original) ??
    decisiveTimer(moment, record, original, lastDiagnosis) ?? { event: 'other', eventAtMs: moment.at }
  )
}

/** What has become of the very instances that were waiting for their check at the question. */
function endOfCheck(moment: TraceMoment, original: Explanation): TimedEvent | null {
  const {
    why,
    scheduler,
    facts: { tasks = [] },
  } = original
  if (why !== 'Unhealthy' && why !== 'NotReady') return null
  const placed = pendingWorkloadOf(moment, original)?.placed ?? []
  if (placed.some((instance) => tasks.includes(instance.task) && isServing(instance)))
    return { event: 'checkPasses', eventAtMs: moment.at }
  const killTimes = tasks.flatMap((task) => {
    const step = taskHistoryStepAt(moment, scheduler ?? '', task)
    const cause = step?.state === 'ended' ? step.end.cause : step?.stopping
    return step && cause === 'health' && step.atMs > original.at && step.discrepancy === null ? step.atMs : []
  })
  return killTimes.length > 0 ? { event: 'healthKill', eventAtMs: Math.min(...killTimes) } : null
}

/** A backoff, a decline filter and a maintenance window have a known end. Returns that end if it has been reached. */
function expiredDeadline(nowMs: number, original: Explanation, { why, facts }: Diagnosis): TimedEvent | null {
  const { untilMs, standing: agentAvailability } = facts
  if (untilMs === undefined || untilMs > nowMs) return null
  // Each further failure sets a new backoff. We report only the end of the one that the user was told about.
  const isOriginalBackoff = why === 'Backoff' && untilMs === original.facts.untilMs && untilMs > original.at
  if (isOriginalBackoff) return { event: 'backoffEnds', eventAtMs: untilMs }
  if (why === 'Filtered') return { event: 'filterEnds', eventAtMs: untilMs }
  if (agentAvailability === 'maintenance') return { event: 'maintenanceEnds', eventAtMs: untilMs }
  return null
}

/** The timer that has led to the change, unless naming it would mislead. `facts.how` is the variant of a diagnosis. */
function decisiveTimer(
  moment: TraceMoment,
  record: number,
  original: Explanation,
  { why, facts }: Diagnosis,
): TimedEvent | null {
  // After a master failover, the allocator pauses. The pause can end at the same time as the master's timeout for
  // missing agents, but that timeout is not what ends it.
  const isAllocatorRecovering = facts.how === 'recovers'
  if (isAllocatorRecovering) return null
  const timer = timerThatLedTo(moment, record, original.at)
  // The timer of Marathon's rate limiter releases a suppression as well as a revive.
  if (timer?.event === 'revive' && diagnose(moment, original).why === 'OffersSuppressed') return null
  // Marathon's timer for overdue tasks also times out reservations, such as that for a persistent volume.
  const awaitsReservation = facts.how === 'volume' || why === 'NoCorrespondingReservationFound'
  if (timer?.event === 'launchTimeout' && awaitsReservation) return { ...timer, event: 'reservationTimeout' }
  // Every launch begins with a download, so a download does not explain why a crash loop ends.
  if (timer?.event === 'downloadEnds' && why === 'Backoff') return null
  return timer
}

/** Follows a record's chain of causes back to a timer. `trace.cause` maps a record's index to that of its trigger. */
function timerThatLedTo(moment: TraceMoment, record: number, askedAtMs: number): TimedEvent | null {
  const { trace, at: nowMs } = moment
  if (trace.at[record] !== nowMs) return null
  const earliestMs = Math.max(askedAtMs, nowMs - MAX_TIMER_EFFECT_MS)
  const isRecent = (ordinal: number): boolean => ordinal >= 0 && (trace.at[ordinal] as number) > earliestMs
  for (let ordinal = record; isRecent(ordinal); ordinal = trace.cause[ordinal] as number) {
    const event = timerEventAt(moment, ordinal)
    if (event) return event
  }
  return null
}

function agentsMarkedSince(moment: TraceMoment, fromMs: number): readonly string[] {
  return agentsStartedBy(moment).flatMap(({ id }) => {
    const { state, since } = stateInMaster(moment, 'agent', id)
    return since >= fromMs && /unreachable/i.test(state ?? '') ? id : []
  })
}

/** The event for a trace record, if that record fires a timer of `EVENT_BY_TIMER`. */
function timerEventAt(moment: TraceMoment, ordinal: number): TimedEvent | null {
  const { trace } = moment
  if (trace.typeOf(ordinal) !== 'timer' || trace.timerEventOf(ordinal) !== 'fired') return null
  const event = EVENT_BY_TIMER[/^\w+/.exec(trace.nameAt(ordinal))?.[0] ?? '']
  const eventAtMs = trace.at[ordinal] as number
  if (event !== 'markedUnreachable') return event ? { event, eventAtMs } : null
  // The ping timer fires for every ping, so we check that the master has really given up on an agent.
  const eventAgents = agentsMarkedSince(moment, eventAtMs)
  return eventAgents.length > 0 ? { event, eventAtMs, eventAgents } : null
}
