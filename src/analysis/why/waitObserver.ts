/**
 * Watches a simulated run (`replay`) for the first change in the wait of an app or framework: progress, or another
 * cause. `original` is the explanation of the wait at the moment that the user asks about; it also names the app
 * or framework. `why` is the code of a cause. Results call the number of serving instances `running`.
 *
 * Diagnosing the cause needs a look at every agent, so it is sampled: every 4 s while anything has changed lately,
 * which finds every cause that holds for longer. Its first millisecond is then found by bisection.
 *
 *     samples     A     A     B     A     C     C
 *     causes      AAAAAAAAAAABBBAAAAAAAxCCCCCCCCCC
 *
 * B did not last, so the start of C is reported, with the event that ended A. A brief cause (x) may lie between them.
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
const SAMPLE_MS = LASTING_MS
/** Interval of the samples that confirm a new cause. */
const CONFIRM_MS = 250
/**
 * Sampling goes on for this long after the last recorded change, because time alone can change a cause. For example,
 * an offer counts as unanswered only after some seconds, and nothing is recorded at that moment.
 */
const SETTLE_MS = 12_000

/** The caller simulates the run in slices of time, and calls `findChange` for each, in order. */
export class WaitObserver {
  private readonly replay: Replay
  private readonly original: Explanation
  /** Time of the last sample that still had the original cause. The search for that cause's end begins there. */
  private originalCauseSeenMs: number
  /** Time of the last recorded change up to the last sample. */
  private lastChangeMs: number

  constructor(replay: Replay, original: Explanation) {
    this.replay = replay
    this.original = original
    this.originalCauseSeenMs = this.lastChangeMs = Math.floor(original.at)
  }

  /** The first progress or new cause in a slice, or null. The run must be `LASTING_MS` beyond the slice. */
  findChange(afterMs: number, untilMs: number): Next | null {
    const candidates = timesOfPossibleProgress(this.replay, this.original, afterMs, untilMs)
    const progressMs = candidates.find((ms) => this.hasProgressAt(ms)) ?? null
    const changeMs = this.findNewCause(afterMs, progressMs ?? untilMs) ?? progressMs
    return changeMs === null ? null : this.describeChange(changeMs)
  }

  private diagnoseAt(atMs: number): Diagnosis {
    return diagnose(this.replay.momentAt(atMs), this.original)
  }

  private hasProgressAt(atMs: number): boolean {
    const moment = this.replay.momentAt(atMs)
    const now = pendingWorkloadOf(moment, this.original)
    return now !== null && (now.serving > this.original.instances.running || !isWaiting(moment, now.framework, now))
  }

  /** The start of the first other cause that lasts, or null if none starts in this period. */
  private findNewCause(afterMs: number, untilMs: number): number | null {
    const changeTimes = timesOfAnyChange(this.replay, afterMs, untilMs)
    for (let previousMs = afterMs; previousMs < untilMs; previousMs += SAMPLE_MS) {
      const sampleMs = Math.min(previousMs + SAMPLE_MS, untilMs)
      this.lastChangeMs = changeTimes[lastAtMost(changeTimes, sampleMs)] ?? this.lastChangeMs
      const isQuiet = sampleMs - this.lastChangeMs > SETTLE_MS + SAMPLE_MS
      if (isQuiet) continue
      const { why } = this.diagnoseAt(sampleMs)
      if (why === this.original.why) {
        this.originalCauseSeenMs = sampleMs
        continue
      }
      const startMs = startIfLasting((ms) => this.diagnoseAt(ms).why === why, previousMs, sampleMs)
      if (startMs !== null) return startMs
    }
    return null
  }

  /** The event that ended the original cause. A brief cause (x above) may lie between it and `changeMs`. */
  private findEndingEvent(changeMs: number) {
    const { replay, original } = this
    const hasOriginalCause = (ms: number): boolean => this.diagnoseAt(ms).why === original.why
    const endMs = partitionPoint(Math.min(this.originalCauseSeenMs + 1, changeMs), changeMs, hasOriginalCause)
    const lastDiagnosis = this.diagnoseAt(endMs - 1)
    return eventThatEndedCause(replay.momentAt(endMs), original, lastDiagnosis, this.hasProgressAt(endMs))
  }

  private describeChange(atMs: number): Next {
    const { replay, original } = this
    const event = this.findEndingEvent(atMs)
    const { why, facts } = this.diagnoseAt(atMs)
    const { framework = null, serving = 0, wanted = 0 } = pendingWorkloadOf(replay.momentAt(atMs), original) ?? {}
    const outcome = outcomeOf(original, why === null, serving)
    return { atMs, why, ...event, outcome, scheduler: framework, running: serving, wanted, facts }
  }
}

/** Only the 'cause' changes, a failing app merely 'retries', the wait 'ends', or 'more' instances serve but not all. */
function outcomeOf(original: Explanation, isWaitOver: boolean, serving: number): Next['outcome'] {
  if (!isWaitOver && serving <= original.instances.running) return 'cause'
  if (original.failures?.looping || original.failures?.broken) return 'retries'
  return isWaitOver ? 'ends' : 'more'
}

type TimeTest = (ms: number) => boolean

/** The start of the cause that holds at `sampleMs`; null if that cause ends too soon to count. */
function startIfLasting(holds: TimeTest, afterMs: number, sampleMs: number): number | null {
  const startMs = startOfCause(holds, afterMs, sampleMs)
  const interruptionMs = lastInterruption(holds, startMs)
  if (interruptionMs === null) return startMs
  const endsTooSoon = interruptionMs > sampleMs
  if (endsTooSoon) return null
  // The interruption lies before the sample, as in CCxCCCC, and was so short that `startOfCause` stepped over it.
  // The stretch that contains the sample starts after it, so we search again from there.
  return startIfLasting(holds, interruptionMs, sampleMs)
}

/** The first ms after `afterMs` from which a cause `holds` until `sampleMs`: walks back in steps, then bisects. */
function startOfCause(holds: TimeTest, afterMs: number, sampleMs: number): number {
  let seenMs = sampleMs
  while (seenMs - CONFIRM_MS > afterMs && holds(seenMs - CONFIRM_MS)) seenMs -= CONFIRM_MS
  return partitionPoint(Math.max(afterMs + 1, seenMs - CONFIRM_MS), seenMs, (ms) => !holds(ms))
}

/** The last time within `LASTING_MS` of its start at which a cause does not hold; null if it holds throughout. */
function lastInterruption(holds: TimeTest, startMs: number): number | null {
  for (let ms = startMs + LASTING_MS; ms > startMs; ms -= CONFIRM_MS) if (!holds(ms)) return ms
  return null
}
