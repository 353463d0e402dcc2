/** Names the event, such as an expired backoff, that ended the cause (`why`, variant `facts.how`) of a wait. */
import { agentsStartedBy } from '#derive/why/agentSnapshots.ts'
import { stateInMaster } from '#derive/why/connections.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Diagnosis } from '#derive/why/explain.ts'
import { canStillPassCheck } from '#derive/why/placedCauses.ts'
import type { Next, NextEvent } from '#model/next.ts'
import type { Explanation } from '#model/explanation.ts'

type Event = Pick<Next, 'event' | 'eventAtMs'>

/** By the first word of a timer's name. */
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
  run: 'taskEnds',
}

/** Time within which an event has its first effect on a cause. */
const EFFECT_MS = 3000

function hasMarkedAgentUnreachable(moment: TraceMoment, fromMs: number): boolean {
  return agentsStartedBy(moment)
    .map(({ id }) => stateInMaster(moment, 'agent', id))
    .some(({ state, since }) => since >= fromMs && /unreachable/i.test(state ?? ''))
}

/** The event for the trace record with index `i`, if that record fires a timer of `EVENT_BY_TIMER`. */
function timerEventAt(moment: TraceMoment, i: number): Event | null {
  const { trace } = moment
  if (trace.typeOf(i) !== 'timer' || trace.timerEventOf(i) !== 'fired') return null
  const event = EVENT_BY_TIMER[/^\w+/.exec(trace.nameAt(i))?.[0] ?? '']
  const eventAtMs = trace.at[i] as number
  // The ping timer also sends the next ping, which can bring an agent back.
  if (event === 'markedUnreachable' && !hasMarkedAgentUnreachable(moment, eventAtMs)) return null
  return event ? { event, eventAtMs } : null
}

/** Each record links to the one that caused it. We follow these links from every record of the moment's millisecond. */
function timerThatLedTo(moment: TraceMoment, afterMs: number): Event | null {
  const { trace, ordinal: lastRecord, at } = moment
  const earliestMs = Math.max(afterMs, at - EFFECT_MS)
  for (let effect = lastRecord; trace.at[effect] === at; effect -= 1)
    for (let i = effect; i >= 0 && (trace.at[i] as number) > earliestMs; i = trace.cause[i] as number) {
      const event = timerEventAt(moment, i)
      if (event) return event
    }
  return null
}

/**
 * `moment` is the first ms without the cause, and the diagnosis is from 1 ms earlier. `original` is the explanation at
 * the earlier moment that the user asks about. `hasProgress`: more instances serve than then.
 */
export function eventThatEndedCause(
  moment: TraceMoment,
  original: Explanation,
  { why, facts }: Diagnosis,
  hasProgress: boolean,
): Event {
  const { at } = moment
  // First, the end that the cause has announced: of its delay, its decline filter or its maintenance window.
  const { untilMs = Infinity } = facts
  const isAgentInMaintenance = facts.standing === 'maintenance'
  // Further failures set further delays, which are not the delay that the explanation names.
  const isOriginalDelay = untilMs === original.facts.untilMs && untilMs > original.at
  if (why === 'Backoff' && isOriginalDelay && untilMs <= at) return { event: 'backoffEnds', eventAtMs: untilMs }
  if (why === 'Filtered' && untilMs <= at) return { event: 'filterEnds', eventAtMs: untilMs }
  if (isAgentInMaintenance && untilMs <= at) return { event: 'maintenanceEnds', eventAtMs: untilMs }

  // Next, a timer. The allocator's pause after a failover only coincides with the timeout for the missing agents.
  const isAllocatorRecovering = facts.how === 'recovers'
  const timer = isAllocatorRecovering ? null : timerThatLedTo(moment, original.at)
  // Marathon's timer for overdue tasks also times out reservations.
  const awaitsReservation = facts.how === 'volume' || why === 'NoCorrespondingReservationFound'
  if (timer?.event === 'launchTimeout' && awaitsReservation) return { ...timer, event: 'reservationTimeout' }
  // Every launch begins with a download, which says nothing about the end of a crash loop.
  if (timer && !(timer.event === 'downloadEnds' && why === 'Backoff')) return timer

  const awaitsCheck = (why === 'Unhealthy' || why === 'NotReady') && canStillPassCheck(facts)
  return { event: awaitsCheck && hasProgress ? 'checkPasses' : 'other', eventAtMs: at }
}
