/** One test run of the search for fixes: finds the time from which more instances run and stay up. */
import { appAt } from '#derive/trace/seriesIndex.ts'
import { actsOn, takesDown } from '#model/actions/traits.ts'
import type { Action } from '#model/scenario/types.ts'
import type { AppFailures } from '#model/trace/series.ts'
import { type Baseline, makeImprovementTest, launchTime } from './launchTime.ts'
import type { Replay } from './replay.ts'

export interface Goal extends Baseline {
  /** Virtual time by which the launch must happen. */
  readonly deadlineMs: number
  /** Time for which no task may fail after the launch. */
  readonly minUptimeMs: number
  /** Virtual ms between two checks. */
  readonly stepMs: number
}

/** No change prevents a failure that the scenario itself causes. A launch has to last only until the next one. */
const endsTasks = (action: Action): boolean => takesDown(action) && actsOn(action, 'task', 'launches')

export class Trial {
  /** Null if there is no lasting launch as far as the run has been followed. */
  launchesAtMs: number | null = null
  /** The last failure that followed a launch. */
  relapse: AppFailures | null = null
  readonly replay: Replay
  private goal: Goal
  /** -1 before the first step, which goes to just after the moment that the user asks about (`goal.at`). */
  private simulatedUntilMs = -1
  private hasEnded = false

  constructor(replay: Replay, goal: Goal) {
    this.replay = replay
    this.goal = goal
  }

  private get isDecided(): boolean {
    return this.launchesAtMs !== null || this.hasEnded || this.simulatedUntilMs >= this.goal.deadlineMs
  }

  /** Follows the run up to a time, or until `isBudgetSpent`. Returns the launch time, or null. */
  *findLaunchUntil(untilMs: number, isBudgetSpent: () => boolean): Generator<void, number | null> {
    while (!this.isDecided && this.simulatedUntilMs < untilMs && (this.simulatedUntilMs < 0 || !isBudgetSpent())) {
      const { at, stepMs } = this.goal
      yield* this.advance(this.simulatedUntilMs < 0 ? at + 1 : this.simulatedUntilMs + stepMs)
      const launch = launchTime(this.replay, this.goal)
      if (launch !== null && (yield* this.lasts(launch))) this.launchesAtMs = launch
    }
    return this.launchesAtMs
  }

  /** Continues the run to a time, also if its launch is known. */
  *reach(untilMs: number): Generator<void, void> {
    yield* this.findLaunchUntil(untilMs, () => false)
    yield* this.advance(untilMs)
  }

  private *advance(untilMs: number): Generator<void, void> {
    if (untilMs <= this.simulatedUntilMs) return
    this.simulatedUntilMs = untilMs
    this.hasEnded = !(yield* this.replay.advance(untilMs))
  }

  /** Whether no task fails soon after a launch. After a failure, the search continues from it. */
  private *lasts(launchMs: number): Generator<void, boolean> {
    const { goal, replay } = this
    const { subject, pending, minUptimeMs } = goal
    if (minUptimeMs === 0 || !('app' in subject)) return true
    const from = Math.max(launchMs, goal.at)
    const scripted = replay.scenario.actions.find((action) => action.atMs > from && endsTasks(action))
    const until = Math.min(from + minUptimeMs, (scripted?.atMs ?? Infinity) - 1)
    yield* this.advance(until)
    const { trace } = replay
    const failureBy = (ms: number) => appAt(trace, pending.framework, subject.app, trace.ordinalAt(ms))?.point.failures
    // A lost task is not the app's own failure, but may hide one.
    let failure = failureBy(until)
    while (failure?.kind === 'lost' && failure.atMs > launchMs) failure = failureBy(failure.atMs - 1)
    // After an earlier failure, also check that instances run: a cut-off agent would report no further failure.
    if (!failure || failure.atMs <= launchMs) return this.relapse === null || makeImprovementTest(replay, goal)(until)
    this.relapse = failure
    // Keep the baseline below the wanted count, so that replacing the failed instance counts as a launch.
    const serving = Math.min(pending.serving, Math.max(0, pending.wanted - 1))
    this.goal = {
      ...goal,
      since: failure.atMs,
      at: Math.max(goal.at, failure.atMs),
      pending: { ...pending, serving },
    }
    return false
  }
}
