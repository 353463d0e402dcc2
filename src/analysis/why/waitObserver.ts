/**
 * Forecasts what happens next to a waiting app or framework. The user has asked why it waits, and got the `original`
 * explanation, whose `why` is the code of the cause. The simulation then goes on (`replay`), and we watch for the first
 * change in the wait: either progress, which means that more instances serve or the wait ends, or a new lasting cause.
 * An instance serves once it runs and has passed its checks; `Explanation` and `Next` call that count `running`.
 *
 * Diagnosing the cause needs a look at every agent, so we take only one sample every 4 s:
 *
 *     causes      AAAAAAAAAAABBBAAAAAAAxCCCCCCCCCC
 *     samples     A     A     B     A     C     C
 *
 * B and x are brief. So the forecast (`Next`) has the time at which C starts, and the event that finally ended A.
 */
import { lastAtMost, partitionPoint } from '#base/search.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { type CauseSample, causeStartMs, type Stretch, withSample } from '#facts/waits/stretches.ts'
import { checkOf } from '#facts/why/assumptions.ts'
import { type Diagnosis, diagnose, pendingWorkloadOf } from '#facts/why/explain.ts'
import { unreachableSince } from '#facts/why/connections.ts'
import { isWaiting, type PlacedInstance } from '#facts/why/instances.ts'
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import { timesOfAnyChange, timesOfPossibleProgress, type Waiter } from './changeTimes.ts'
import { lossTimes } from './batchQueue.ts'
import { loopAt } from './loop.ts'
import { eventThatEndedCause } from './nextEvent.ts'
import { countsAt, peakIn } from './observe.ts'
import type { Replay } from './replay.ts'

/** At this interval, no lasting cause can fall between two samples. */
const SAMPLE_MS = LASTING_MS
/** A new cause is confirmed by samples at this interval. */
const CONFIRM_MS = 250
/**
 * Sampling pauses once the run has recorded no activity for this long. It cannot pause at once, because time alone can
 * change a cause: an offer counts as unanswered only after some seconds, and nothing is recorded at that moment.
 */
const QUIET_MS = 16_000

/** Changes that follow each other within this time are one burst. */
const BURST_GAP_MS = 250

/** The caller simulates the run in slices of time, and calls `findChange` for each, in order. */
export class WaitObserver {
  private readonly replay: Replay
  private readonly original: Explanation
  /** The waiting app or framework. */
  private readonly subject: Subject
  /** A failing app may lose the instances that it has, so its next attempt counts however few run then. */
  private readonly waiter: Waiter
  /** Time of the last sample that still had the original cause. The search for that cause's end begins there. */
  private originalCauseSeenMs: number
  /** Time of the run's last recorded activity up to the last sample. */
  private lastActivityMs: number

  constructor(replay: Replay, original: Explanation) {
    this.replay = replay
    this.original = original
    this.subject = original // An explanation includes the fields that name its subject.
    this.waiter = isFailing(original) ? { ...original, instances: { running: 0 } } : original
    this.originalCauseSeenMs = this.lastActivityMs = Math.floor(original.at)
  }

  /** The first progress or new cause in a slice, or null. `LASTING_MS` more must have been simulated already. */
  findChange(afterMs: number, untilMs: number): Next | null {
    const progressMs = this.findProgressMs(afterMs, untilMs)
    // A new cause matters only if it comes before the progress.
    const newCauseMs = this.findNewCauseMs(afterMs, progressMs ?? untilMs)
    if (newCauseMs !== null) return this.describeChange(newCauseMs)
    return progressMs === undefined ? null : this.describeChange(progressMs, this.endOfProgress(progressMs))
  }

  /** Whether a change only stops some instances, while others are on their way or come up right after it. */
  mayPrecedeProgress({ outcome, why, atMs, loop }: Next): boolean {
    if (outcome !== 'cause' || loop || why === null || !isObstacle(why)) return false
    const moment = this.replay.momentAt(atMs + LASTING_MS)
    const isOnItsWay = ({ stage, lacks, isOutgoing, agent }: PlacedInstance): boolean =>
      (stage === 'launching' || lacks !== undefined) && !isOutgoing && unreachableSince(moment, agent) === null
    return this.hasProgressAt(moment.at) || (pendingWorkloadOf(moment, this.subject)?.placed.some(isOnItsWay) ?? false)
  }

  /** The first progress after a change of the cause, told with the event of that change; null if there is none. */
  findProgressAfter({ atMs }: Next, untilMs: number): Next | null {
    const progressMs = this.findProgressMs(atMs, untilMs)
    return progressMs === undefined ? null : this.describeChange(atMs, this.endOfProgress(progressMs))
  }

  private findProgressMs(afterMs: number, untilMs: number): number | undefined {
    const { replay, waiter } = this
    const isAttempt = (ms: number): boolean =>
      isFailing(this.original) && countsAt(replay, waiter, ms).running > countsAt(replay, waiter, ms - 1).running
    return timesOfPossibleProgress(replay, waiter, afterMs, untilMs).find(
      (ms) => this.hasProgressAt(ms) || isAttempt(ms),
    )
  }

  /** When the last of the instances has come up that belong to the same event as the one at `firstMs`. */
  private endOfProgress(firstMs: number): number {
    return peakIn(this.replay, this.waiter, firstMs, firstMs + SAME_EVENT_MS).atMs
  }

  private diagnoseAt(atMs: number): CauseSample {
    const moment = this.replay.momentAt(atMs)
    return { ordinal: moment.ordinal, atMs, ...diagnose(moment, this.subject) }
  }

  /** A launch that is given up and repeated passes through the same phases again, but with another task. */
  private isOriginalCause({ why, facts }: Diagnosis): boolean {
    const isLaunch = why === 'Starting' || why === 'Pulling'
    return why === this.original.why && (!isLaunch || facts.task === this.original.facts.task)
  }

  private hasProgressAt(atMs: number): boolean {
    const moment = this.replay.momentAt(atMs)
    const workload = pendingWorkloadOf(moment, this.subject)
    if (!workload) return this.original.since !== null // A scheduler had it, so its deletion is complete.
    const originallyServing = this.original.instances.running
    return workload.serving > originallyServing || !isWaiting(moment, workload.framework, workload)
  }

  /** The start of the first other cause that lasts, or null if none starts in this period. */
  private findNewCauseMs(afterMs: number, untilMs: number): number | null {
    const activityTimes = timesOfAnyChange(this.replay, afterMs, untilMs)
    for (let previousMs = afterMs; previousMs < untilMs; previousMs += SAMPLE_MS) {
      const sampleMs = Math.min(previousMs + SAMPLE_MS, untilMs)
      this.lastActivityMs = activityTimes[lastAtMost(activityTimes, sampleMs)] ?? this.lastActivityMs
      if (sampleMs - this.lastActivityMs > QUIET_MS) continue
      const sample = this.diagnoseAt(sampleMs)
      if (this.isOriginalCause(sample)) this.originalCauseSeenMs = sampleMs
      if (sample.why === this.original.why) continue
      const startMs = this.startIfLasting(sample.why, previousMs, sampleMs)
      if (startMs !== null) return startMs
    }
    return null
  }

  /** When the cause that holds at `seenMs` began, after `afterMs`. Null unless it then holds without any break. */
  private startIfLasting(why: Diagnosis['why'], afterMs: number, seenMs: number): number | null {
    // A cause that lasts also holds at one of these times. Most brief ones do not, and need no search.
    const nearMs = [Math.max(afterMs + 1, seenMs - LASTING_MS / 2), seenMs + LASTING_MS / 2]
    if (nearMs.every((ms) => this.diagnoseAt(ms).why !== why)) return null
    const { trace } = this.replay.momentAt(seenMs)
    const sampleAt = (ms: number): CauseSample => this.diagnoseAt(ms)
    const source = { trace, sampleAt, precisionMs: 1, minGapMs: CONFIRM_MS, toleranceMs: 0, actions: [] }
    const first = sampleAt(afterMs + 1)
    let stretch: Stretch = { start: first, sample: first, previous: null }
    for (let startMs = first.atMs; startMs <= seenMs; startMs = causeStartMs(stretch)) {
      const { atMs } = stretch.sample
      if (atMs >= startMs + LASTING_MS) {
        const breakMs = this.briefBreakMs(why, startMs)
        if (breakMs === undefined) return startMs
        return breakMs < seenMs ? this.startIfLasting(why, breakMs, seenMs) : null
      }
      stretch = withSample(
        source,
        stretch,
        sampleAt(Math.min(atMs + CONFIRM_MS, atMs < seenMs ? seenMs : startMs + LASTING_MS)),
      )
    }
    return null
  }

  /** A launch can interrupt a cause between two samples, so we also look at the start of each burst of task changes. */
  private briefBreakMs(why: Diagnosis['why'], startMs: number): number | undefined {
    return timesOfPossibleProgress(this.replay, this.original, startMs, startMs + LASTING_MS)
      .filter((ms, index, times) => ms - (times[index - 1] ?? -Infinity) > BURST_GAP_MS)
      .findLast((ms) => this.diagnoseAt(ms).why !== why)
  }

  /** The event that ended the original cause. A brief cause (x above) may lie between it and `changeMs`. */
  private findEndingEvent(changeMs: number) {
    const { replay, original } = this
    const hasOriginalCause = (ms: number): boolean => this.isOriginalCause(this.diagnoseAt(ms))
    const earliestEndMs = Math.min(this.originalCauseSeenMs + 1, changeMs)
    const endMs = partitionPoint(earliestEndMs, changeMs, hasOriginalCause)
    const end = replay.momentAt(endMs)
    const servingBefore = countsAt(replay, original, endMs - 1).running
    const isUnchangedAt = (ordinal: number): boolean =>
      this.isOriginalCause(diagnose({ ...end, ordinal }, original)) &&
      (pendingWorkloadOf({ ...end, ordinal }, original)?.serving ?? 0) <= servingBefore
    const record = partitionPoint(replay.trace.ordinalAt(endMs - 1), end.ordinal + 1, isUnchangedAt)
    return eventThatEndedCause(end, record, original, this.diagnoseAt(endMs - 1))
  }

  /** The change begins at `fromMs`. If it is progress, it is complete at `progressMs`. */
  private describeChange(fromMs: number, progressMs?: number): Next {
    const atMs = progressMs ?? fromMs
    const { replay, original, subject } = this
    const event = this.findEndingEvent(fromMs)
    const { why, facts } = this.diagnoseAt(atMs)
    const workload = pendingWorkloadOf(replay.momentAt(atMs), subject)
    const { framework = null, serving = 0, wanted = 0 } = workload ?? {}
    const outcome = outcomeOf(
      original,
      why === null || facts.how === 'deleted',
      progressMs !== undefined || serving > original.instances.running,
    )
    const loop = outcome === 'cause' || outcome === 'retries' ? loopAt(replay.momentAt(atMs), original) : null
    const lostTasks =
      outcome === 'ends' && serving <= original.instances.running ? lossTimes(replay, original, atMs).length : 0
    return {
      atMs,
      why,
      ...event,
      outcome,
      ...(lostTasks > 0 && { lostTasks }),
      ...(loop && { loop }),
      scheduler: framework,
      running: serving,
      wanted,
      ...checkOf(pendingWorkloadOf(replay.momentAt(atMs - 1), original)), // The last check ends the deployment.
      facts,
    }
  }
}

/** For an app in a crash loop or with a broken program, a running instance is just one more attempt. */
const isFailing = ({ failures }: Explanation): boolean => failures !== null && (failures.looping || failures.broken)

function outcomeOf(original: Explanation, isWaitOver: boolean, hasProgress: boolean): Next['outcome'] {
  if (!isWaitOver && !hasProgress) return 'cause'
  if (isFailing(original)) return 'retries'
  return isWaitOver ? 'ends' : 'more' // More instances serve, but not all.
}
