/**
 * Simulates a proposed fix to find its "launch": the time from which the waiting app or framework (`goal.subject`) has
 * more serving instances than without the fix (`goal.workload`). The run (`replay`) advances in steps. If the app fails
 * soon after a launch, the search goes on for a later one. Methods yield so that the caller can pause them.
 */
import { appAt } from '#derive/trace/seriesIndex.ts'
import { actsOn, takesDown } from '#model/actions/traits.ts'
import type { Action } from '#model/scenario/types.ts'
import type { AppFailures } from '#model/trace/series.ts'
import { isFixedAt, launchTime } from './launchTime.ts'
import type { Replay } from './replay.ts'
import type { Baseline } from './betterCounts.ts'

/** A launch counts if it comes after `waitStartMs` and still holds after `questionMs` (the time asked about). */
export interface Goal extends Baseline {
  /** Virtual time by which the launch must happen. */
  readonly deadlineMs: number
  /** Time for which no task may fail after the launch. */
  readonly minUptimeMs: number
  /** Virtual ms between two checks. */
  readonly stepMs: number
}

/** Whether an action of the scenario kills a task or makes launches fail. */
const endsTasks = (action: Action): boolean => takesDown(action) && actsOn(action, 'task', 'launches')

export class Trial {
  /** Null if there is no lasting launch as far as the run has been followed. */
  launchesAtMs: number | null = null
  /** The last failure that followed a launch. */
  failureAfterLaunch: AppFailures | null = null
  readonly replay: Replay
  private goal: Goal
  /** 0 before the first step, which goes to just after `goal.questionMs`. */
  private simulatedUntilMs = 0
  private hasRunEnded = false

  constructor(replay: Replay, goal: Goal) {
    this.replay = replay
    this.goal = goal
  }

  private get isDecided(): boolean {
    return this.launchesAtMs !== null || this.hasRunEnded || this.simulatedUntilMs >= this.goal.deadlineMs
  }

  /** Continues the run until a lasting launch, and returns its time or null. The first step ignores the budget. */
  *findLaunch(isBudgetSpent: () => boolean, untilMs = Infinity): Generator<void, number | null> {
    if (this.simulatedUntilMs === 0) yield* this.checkForLaunchAt(this.goal.questionMs + 1)
    while (!this.isDecided && this.simulatedUntilMs < untilMs && !isBudgetSpent())
      yield* this.checkForLaunchAt(this.simulatedUntilMs + this.goal.stepMs)
    return this.launchesAtMs
  }

  /** Continues the run to a time, also if its launch is known. */
  *runUntil(untilMs: number): Generator<void, void> {
    yield* this.findLaunch(() => false, untilMs)
    yield* this.advance(untilMs)
  }

  private *advance(untilMs: number): Generator<void, void> {
    if (untilMs <= this.simulatedUntilMs) return
    this.simulatedUntilMs = untilMs
    this.hasRunEnded = !(yield* this.replay.advance(untilMs))
  }

  private *checkForLaunchAt(untilMs: number): Generator<void, void> {
    yield* this.advance(untilMs)
    const launchMs = launchTime(this.replay, this.goal)
    if (launchMs === null) return
    const { subject, minUptimeMs } = this.goal
    if (minUptimeMs > 0 && 'app' in subject) yield* this.acceptIfItStaysUp(subject.app, launchMs)
    else this.launchesAtMs = launchMs
  }

  private *acceptIfItStaysUp(app: string, launchMs: number): Generator<void, void> {
    const { goal, replay } = this
    const fromMs = Math.max(launchMs, goal.questionMs)
    // No change prevents a failure that the scenario itself causes, so a launch has to last only until the next one.
    const nextScriptedFailure = replay.scenario.actions.find((action) => action.atMs > fromMs && endsTasks(action))
    const untilMs = Math.min(fromMs + goal.minUptimeMs, (nextScriptedFailure?.atMs ?? Infinity) - 1)
    yield* this.advance(untilMs)
    const failure = this.lastFailureBetween(app, launchMs, untilMs)
    if (failure) return this.restartSearchAfter(failure)
    // An app that has failed before may only seem to stay up, because a cut-off agent reports no failures.
    const hasFailedBefore = this.failureAfterLaunch !== null
    if (!hasFailedBefore || isFixedAt(replay, goal, untilMs)) this.launchesAtMs = launchMs
  }

  private lastFailureBetween(app: string, afterMs: number, untilMs: number): AppFailures | null {
    const { trace } = this.replay
    const failure = appAt(trace, this.goal.workload.framework, app, trace.ordinalAt(untilMs))?.point.failures
    if (!failure || failure.atMs <= afterMs) return null
    // A lost task is not the app's own failure, but may hide an earlier one.
    return failure.kind === 'lost' ? this.lastFailureBetween(app, afterMs, failure.atMs - 1) : failure
  }

  /** Treats a failure as the start of a new wait, as if the user had asked about that one. */
  private restartSearchAfter(failure: AppFailures): void {
    const { workload } = this.goal
    this.failureAfterLaunch = failure
    // Keep the baseline below the wanted count, so that replacing the failed instance counts as a launch.
    const serving = Math.min(workload.serving, Math.max(0, workload.wanted - 1))
    const questionMs = Math.max(this.goal.questionMs, failure.atMs)
    this.goal = { ...this.goal, waitStartMs: failure.atMs, questionMs, workload: { ...workload, serving } }
  }
}
