/** For `next.ts`: names the event that ended a cause of waiting, such as a fired timer or an expired backoff. */
import { agentsStartedBy } from '#derive/why/agentSnapshots.ts'
import { stateInMaster } from '#derive/why/connections.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Diagnosis } from '#derive/why/explain.ts'
import type { Next, NextEvent } from '#model/next.ts'
import type { Explanation } from '#model/questions.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, type TimerRecord } from '#model/trace/records.ts'

type Event = Pick<Next, 'event' | 'eventAtMs'>

/** By the first word of a timer's name. */
const TIMERS: Readonly<Record<string, NextEvent>> = {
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

function hasGivenUpAgent(moment: TraceMoment, fromMs: number): boolean {
  return agentsStartedBy(moment)
    .map(({ id }) => stateInMaster(moment, 'agent', id))
    .some(({ state, since }) => since >= fromMs && /unreachable/i.test(state ?? ''))
}

/** Follows each trace record of the moment's millisecond back through its causes, to a fired timer of `TIMERS`. */
function timerBefore(moment: TraceMoment, afterMs: number): Event | null {
  const { trace, ordinal, at } = moment
  for (let last = ordinal; last >= 0 && trace.at[last] === at; last -= 1)
    for (
      let i = last;
      i >= 0 && (trace.at[i] as number) > Math.max(afterMs, at - EFFECT_MS);
      i = trace.cause[i] as number
    ) {
      if (trace.type[i] !== RECORD.timer || (recordAt(trace, i) as TimerRecord).what !== 'fired') continue
      const event = TIMERS[/^\w+/.exec(trace.text(trace.name[i] as number))?.[0] ?? '']
      // The ping timer also sends the next ping, which can bring an agent back.
      if (event === 'markedUnreachable' && !hasGivenUpAgent(moment, trace.at[i] as number)) continue
      if (event) return { event, eventAtMs: trace.at[i] as number }
    }
  return null
}

/** `moment` is the first ms without the cause; the diagnosis is from 1 ms earlier. `isBetter`: more instances run. */
export function eventThatEndedCause(
  moment: TraceMoment,
  asked: Explanation,
  { why, facts }: Diagnosis,
  isBetter: boolean,
): Event {
  const { at } = moment
  const { untilMs = Infinity, standing, how, check } = facts
  // Further failures set further delays, which are not the delay that the explanation names.
  if (why === 'Backoff' && untilMs === asked.facts.untilMs && untilMs > asked.at && untilMs <= at)
    return { event: 'backoffEnds', eventAtMs: untilMs }
  if (why === 'Filtered' && untilMs <= at) return { event: 'filterEnds', eventAtMs: untilMs }
  if (standing === 'maintenance' && untilMs <= at) return { event: 'maintenanceEnds', eventAtMs: untilMs }
  // The allocator's own timeout falls in the same millisecond as the master's for the missing agents.
  const timer = how === 'recovers' ? null : timerBefore(moment, asked.at)
  const isReserved = how === 'volume' || why === 'NoCorrespondingReservationFound'
  if (timer) return timer.event === 'launchTimeout' && isReserved ? { ...timer, event: 'reservationTimeout' } : timer
  const awaitsCheck = (why === 'Unhealthy' || why === 'NotReady') && check !== 'ended' && check !== 'cutOff'
  return { event: awaitsCheck && isBetter ? 'checkPasses' : 'other', eventAtMs: at }
}
