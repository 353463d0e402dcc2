/**
 * Watches a simulated run (`replay`) for the first change in the wait of an app or framework: progress, or another
 * cause. `asked` is the explanation of the wait at the moment that the user asks about.
 *
 * Diagnosing the cause needs a look at every agent, so it is sampled: every 4 s while anything has changed lately,
 * which finds every cause that holds for longer. Its first millisecond is then found by bisection.
 *
 *     samples     A     A     B     A     C     C
 *     causes      AAAAAAAAAAABBBAAAAAAAxCCCCCCCCCC
 *                                      ^^ `eventAtMs`, `atMs`
 *
 * B did not last. The event is what ended A; its effect, C, may follow a few seconds later.
 */
import { lastAtMost, partitionPoint } from '#base/search.ts'
import { type Diagnosis, diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import { isWaiting } from '#derive/why/instances.ts'
import type { Next } from '#model/next.ts'
import type { Explanation } from '#model/explanation.ts'
import { timesOfAnyChange, timesOfPossibleProgress } from './changeTimes.ts'
import { eventThatEndedCause } from './nextEvent.ts'
import type { Replay } from './replay.ts'

/** Another cause counts if it holds for longer than this. */
export const LASTING_MS = 4000
/** Interval of the samples that confirm a new cause. */
const CONFIRM_MS = 250
/** Time after a change in which a cause may still change without a record: an offer turns out to be unanswered. */
const SETTLE_MS = 12_000

type TimeTest = (ms: number) => boolean

/** The first ms after `afterMs` from which a cause `holds` until `sampleMs`: walks back in steps, then bisects. */
function startOfCause(holds: TimeTest, afterMs: number, sampleMs: number): number {
  let seenMs = sampleMs
  while (seenMs - CONFIRM_MS > afterMs && holds(seenMs - CONFIRM_MS)) seenMs -= CONFIRM_MS
  return partitionPoint(Math.max(afterMs + 1, seenMs - CONFIRM_MS), seenMs, (ms) => !holds(ms))
}

/** The last time within `LASTING_MS` of its start at which a cause does not hold; null if it holds throughout. */
function lastGap(holds: TimeTest, startMs: number): number | null {
  for (let ms = startMs + LASTING_MS; ms > startMs; ms -= CONFIRM_MS) if (!holds(ms)) return ms
  return null
}

/** The start of the cause that holds at `sampleMs`; null if that cause ends too soon to count. */
function startIfLasting(holds: TimeTest, afterMs: number, sampleMs: number): number | null {
  const startMs = startOfCause(holds, afterMs, sampleMs)
  const gapMs = lastGap(holds, startMs)
  if (gapMs === null) return startMs
  if (gapMs > sampleMs) return null
  // The walk back has stepped over a short gap, so the cause really starts after that gap.
  return startIfLasting(holds, gapMs, sampleMs)
}

/** Only the 'cause' changes, a failing app merely 'retries', the wait 'ends', or 'more' instances serve but not all. */
function outcomeOf(asked: Explanation, isWaitOver: boolean, serving: number): Next['outcome'] {
  if (!isWaitOver && serving <= asked.instances.running) return 'cause'
  if (asked.failures?.looping || asked.failures?.broken) return 'retries'
  return isWaitOver ? 'ends' : 'more'
}

/** Examines a run, one slice after the other. */
export class WaitObserver {
  private readonly replay: Replay
  private readonly asked: Explanation
  /** Time of the last sample that still had the original cause. */
  private originalCauseSeenMs: number
  /** Time of the last recorded change up to the last sample. */
  private lastChangeMs: number

  constructor(replay: Replay, asked: Explanation) {
    this.replay = replay
    this.asked = asked
    this.originalCauseSeenMs = this.lastChangeMs = Math.floor(asked.at)
  }

  private causeAt(atMs: number): Diagnosis {
    return diagnose(this.replay.momentAt(atMs), this.asked)
  }

  private hasProgressAt(atMs: number): boolean {
    const moment = this.replay.momentAt(atMs)
    const now = pendingWorkloadOf(moment, this.asked)
    return now !== null && (now.serving > this.asked.instances.running || !isWaiting(moment, now.framework, now))
  }

  /** The start of the first other cause that lasts, or null if none starts in this period. */
  private findNewCause(afterMs: number, untilMs: number): number | null {
    const changes = timesOfAnyChange(this.replay, afterMs, untilMs)
    for (let previousMs = afterMs; previousMs < untilMs; previousMs += LASTING_MS) {
      const sampleMs = Math.min(previousMs + LASTING_MS, untilMs)
      this.lastChangeMs = changes[lastAtMost(changes, sampleMs)] ?? this.lastChangeMs
      const isQuiet = sampleMs - this.lastChangeMs > SETTLE_MS + LASTING_MS
      if (isQuiet) continue
      const { why } = this.causeAt(sampleMs)
      if (why === this.asked.why) {
        this.originalCauseSeenMs = sampleMs
        continue
      }
      const startMs = startIfLasting((ms) => this.causeAt(ms).why === why, previousMs, sampleMs)
      if (startMs !== null) return startMs
    }
    return null
  }

  /** The time of the first progress or new cause in a slice, or null. The run must be `LASTING_MS` beyond the slice. */
  findChange(afterMs: number, untilMs: number): number | null {
    const candidates = timesOfPossibleProgress(this.replay, this.asked, afterMs, untilMs)
    const progressMs = candidates.find((ms) => this.hasProgressAt(ms)) ?? null
    return this.findNewCause(afterMs, progressMs ?? untilMs) ?? progressMs
  }

  /** Describes the state at a time that `findChange` has returned, and the event that ended the original cause. */
  describeChange(atMs: number): Next {
    const { replay, asked } = this
    const hasOriginalCause = (ms: number): boolean => this.causeAt(ms).why === asked.why
    const endMs = partitionPoint(Math.min(this.originalCauseSeenMs + 1, atMs), atMs, hasOriginalCause)
    const event = eventThatEndedCause(replay.momentAt(endMs), asked, this.causeAt(endMs - 1), this.hasProgressAt(endMs))
    const { why, facts } = this.causeAt(atMs)
    const { framework = null, serving = 0, wanted = 0 } = pendingWorkloadOf(replay.momentAt(atMs), asked) ?? {}
    const outcome = outcomeOf(asked, why === null, serving)
    return { atMs, why, ...event, outcome, scheduler: framework, running: serving, wanted, facts }
  }
}
