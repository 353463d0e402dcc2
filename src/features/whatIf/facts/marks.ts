/** The times of the events that a track shows as its cause. */
import { pushTo } from '#base/collections.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { offersUntil } from '#facts/trace/offers.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { MarkKind } from '#model/settings/types.ts'
import type { OfferEnd } from '#model/trace/series.ts'
import { greatest } from 'd3'
import { endTimes, FAILURES } from './subjects.ts'

/** A ping is missed if the next one is due before its pong. Of several silent hosts, the newest is shown. */
function missedPings({ trace, scenario, ordinal }: TraceMoment, fromMs: number): readonly number[] {
  const [ping, pong] = ['PingSlaveMessage', 'PongSlaveMessage'].map((name) => trace.strings.indexOf(name))
  const unanswered = new Map<string, number>()
  const missed = new Map<string, number[]>()
  for (let i = trace.ordinalAt(fromMs - 1) + 1; i <= ordinal; i += 1) {
    if (trace.name[i] === pong && trace.typeOf(i) === 'delivered') unanswered.delete(trace.toAt(i))
    if (trace.name[i] !== ping || trace.typeOf(i) !== 'sent') continue
    const [observer, atMs] = [trace.fromAt(i), trace.at[i] as number]
    const previousMs = atMs - scenario.master.agentPingTimeoutMs
    if (unanswered.get(observer) === previousMs) pushTo(missed, observer, previousMs)
    unanswered.set(observer, atMs)
  }
  return greatest(missed.values(), (times) => times.at(-1)) ?? []
}

function offerEnds(
  { trace, ordinal }: TraceMoment,
  fromMs: number,
  end: OfferEnd,
  framework?: string,
): readonly number[] {
  const times: number[] = []
  for (const offer of offersUntil(trace, ordinal)) {
    const atMs = offer.changedMsAt(ordinal)
    const outcome = atMs >= fromMs ? offer.outcomeAt(ordinal) : null
    if (outcome?.end === end && (framework ?? outcome.framework) === outcome.framework) times.push(atMs)
  }
  return times.sort((a, b) => a - b)
}

export const MARKS: Readonly<
  Record<MarkKind, (now: TraceMoment, fromMs: number, subject: Subject) => readonly number[]>
> = {
  missedPing: missedPings,
  failure: (now, fromMs, subject) => endTimes(now, subject, fromMs, FAILURES),
  kill: (now, fromMs, subject) => endTimes(now, subject, fromMs, ['health', 'teardown']),
  decline: (now, fromMs, { framework }) => offerEnds(now, fromMs, 'declined', framework),
  rescind: (now, fromMs) => offerEnds(now, fromMs, 'rescinded'),
}
