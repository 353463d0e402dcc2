/**
 * Tests whether a proposed fix helps a waiting app or framework, by simulating the run with the fix (`replay`).
 *
 * Suppose that /web has waited since 10 s (`waitStartMs`), and the user asks why at 60 s (`questionMs`), when 1 of its
 * 3 instances serves (`workload.serving`). These facts are the baseline. We advance the replay in steps until more
 * instances serve than in the baseline, and call that time the launch. If a second instance serves at 65 s but
 * crashes at 68 s, that launch has not lasted, and we look for another after 68 s.
 *
 * The methods are generators only so that the caller can pause a long simulation.
 */
import { historyOf } from '#facts/history/history.ts'
import type { Task, Version } from '#facts/history/types.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import { failuresAt } from '#facts/why/failures.ts'
import { actsOn, takesDown } from '#model/actions/traits.ts'
import type { Action } from '#model/scenario/types.ts'
import type { AppFailures } from '#model/trace/series.ts'
import { isFixedAt, improvedSinceMs } from './improvement.ts'
import { markedAnywayAtMs, pendingPingEndMs } from './lateRepair.ts'
import type { Replay } from './replay.ts'
import { requiredUptimeMs } from './trialDurations.ts'
import type { Baseline } from './betterCounts.ts'

/** The baseline that the fix must beat, and the limits of the search. */
export interface TrialGoal extends Baseline {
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
  /** Whether the master has marked an agent unreachable that a repair had brought back. Only a later launch counts. */
  wasRepairTooLate = false
  readonly replay: Replay
  /** Replaced whenever a launch does not last. */
  private goal: TrialGoal
  private simulatedUntilMs = 0
  private hasRunEnded = false

  constructor(replay: Replay, goal: TrialGoal) {
    this.replay = replay
    this.goal = goal
  }

  /** The end of what has been simulated. */
  get moment(): TraceMoment {
    return this.replay.momentAt(this.simulatedUntilMs)
  }

  /** Whether the new instances stayed up while another one failed. `launchesAtMs` is then the time of that failure. */
  get hasOutlastedFailure(): boolean {
    return this.launchesAtMs === this.failureAfterLaunch?.atMs
  }

  private get isDecided(): boolean {
    return this.launchesAtMs !== null || this.hasRunEnded || this.simulatedUntilMs >= this.goal.deadlineMs
  }

  /** Continues the run until a lasting launch, and returns its time or null. The budget limits our effort. */
  *findLaunch(isBudgetSpent: () => boolean, untilMs = Infinity): Generator<void, number | null> {
    // A launch must still hold after the question, so the first step goes straight there, whatever the budget.
    const isFirstStep = this.simulatedUntilMs === 0
    if (isFirstStep) yield* this.checkForLaunchAt(this.goal.questionMs + 1)
    while (!this.isDecided && this.simulatedUntilMs < untilMs && !isBudgetSpent())
      yield* this.checkForLaunchAt(this.simulatedUntilMs + this.goal.stepMs)
    return this.launchesAtMs
  }

  /** Looks for the launch until a time, and simulates up to that time even if the launch comes sooner. */
  *runUntil(untilMs: number): Generator<void, void> {
    yield* this.findLaunch(() => false, untilMs)
    yield* this.advance(untilMs)
  }

  private *advance(untilMs: number): Generator<void, void> {
    if (untilMs <= this.simulatedUntilMs) return
    this.simulatedUntilMs = untilMs
    const canContinue = yield* this.replay.advance(untilMs)
    this.hasRunEnded = !canContinue
  }

  private *checkForLaunchAt(untilMs: number): Generator<void, void> {
    yield* this.advance(untilMs)
    const launchMs = improvedSinceMs(this.replay, this.goal)
    if (launchMs === null || !(yield* this.outlastsLostPings(launchMs))) return
    const { subject } = this.goal
    // A rollback or a forced update launches another definition, which may fail in its own way.
    const moment = this.replay.momentAt(Math.max(launchMs, this.goal.questionMs))
    const workload = pendingWorkloadOf(moment, subject)
    const minUptimeMs = Math.max(this.goal.minUptimeMs, workload ? requiredUptimeMs({ moment, workload }) : 0)
    if (minUptimeMs > 0 && 'app' in subject) yield* this.recordLaunchIfLasting(subject.app, launchMs, minUptimeMs)
    else this.launchesAtMs = launchMs
  }

  /** Whether a launch holds beyond the timeout of a ping that was lost before a repair. If not, the search goes on. */
  private *outlastsLostPings(launchMs: number): Generator<void, boolean> {
    const { goal, replay } = this
    const fromMs = Math.max(launchMs, goal.questionMs)
    const untilMs = pendingPingEndMs(replay, fromMs)
    if (untilMs === null) return true
    yield* this.advance(untilMs)
    const markedMs = markedAnywayAtMs(replay, goal, fromMs, untilMs)
    if (markedMs === null) return true
    this.wasRepairTooLate = true
    this.goal = { ...goal, waitStartMs: markedMs + 1, questionMs: markedMs + 1 }
    return false
  }

  private *recordLaunchIfLasting(app: string, launchMs: number, minUptimeMs: number): Generator<void, void> {
    const { goal, replay } = this
    const fromMs = Math.max(launchMs, goal.questionMs)
    // No fix prevents a failure that the scenario itself causes, so a launch has to last only until the next one.
    const nextScriptedFailure = replay.scenario.actions.find((action) => action.atMs > fromMs && endsTasks(action))
    const untilMs = Math.min(fromMs + minUptimeMs, (nextScriptedFailure?.atMs ?? Infinity) - 1)
    yield* this.advance(untilMs)
    const failure = this.lastFailureBetween(app, launchMs, untilMs)
    if (failure) return this.restartSearchAfter(failure)
    // No failure was reported, but an agent that is cut off reports none. So if the app has failed before, we also
    // check that it still beats the baseline at the end of the period.
    const hasFailedBefore = this.failureAfterLaunch !== null
    if (!hasFailedBefore || (isFixedAt(replay, goal, untilMs) && !this.isBrokenAt(untilMs)))
      this.launchesAtMs = launchMs
  }

  /** A broken program can seem to last if an action kills each attempt before it fails. */
  private isBrokenAt(atMs: number): boolean {
    const moment = this.replay.momentAt(atMs)
    const { framework = '', appState } = pendingWorkloadOf(moment, this.goal.subject) ?? {}
    return Boolean(appState && failuresAt(moment, framework, appState)?.broken)
  }

  private lastFailureBetween(app: string, afterMs: number, untilMs: number): AppFailures | null {
    const { trace } = this.replay
    const { framework } = this.goal.workload
    const snapshot = appAt(trace, framework, app, trace.ordinalAt(untilMs))?.point
    const failure = snapshot?.failures // The app's latest failure as of `untilMs`.
    if (!failure || failure.atMs <= afterMs) {
      // A new version starts without failures, and so may hide one of the version before.
      const versions = historyOf(this.replay).workload(app, framework)?.versions
      const update = versions?.findLast(({ atMs }) => atMs > afterMs && atMs <= untilMs)
      if (!update) return null
      return this.lastFailureBetween(app, afterMs, update.atMs - 1) ?? this.failureHiddenBy(update, app)
    }
    // A lost task is not the app's own failure, but may hide an earlier one.
    return failure.kind === 'lost' ? this.lastFailureBetween(app, afterMs, failure.atMs - 1) : failure
  }

  /** Marathon counts no failures of a replaced version, but its last attempt may be as doomed as those before. */
  private failureHiddenBy({ number, atMs }: Version, app: string): AppFailures | null {
    const { replay, goal } = this
    const { framework } = goal.workload
    const failures = appAt(replay.trace, framework, app, replay.trace.ordinalAt(atMs - 1))?.point.failures
    const failsLater = ({ version, steps }: Task): boolean =>
      version === number - 1 &&
      steps.some((step) => step.atMs >= atMs && step.state === 'ended' && step.end.status === 'TASK_FAILED')
    if (!failures) return null
    const isDoomed = this.isBrokenAt(atMs - 1) || historyOf(replay).workload(app, framework)?.tasks.some(failsLater)
    return isDoomed ? { ...failures, atMs } : null
  }

  /** Treats a failure as the start of a new wait, as if the user had asked about that one. */
  private restartSearchAfter(failure: AppFailures): void {
    const { workload } = this.goal
    this.failureAfterLaunch = failure
    // A crash-looping app may have had 3 of 3 instances at the question, which no run can beat. We then lower the
    // baseline to 2, so that replacing the failed instance counts as a launch.
    const serving = Math.min(workload.serving, Math.max(0, workload.wanted - 1))
    const questionMs = Math.max(this.goal.questionMs, failure.atMs)
    this.goal = { ...this.goal, waitStartMs: failure.atMs, questionMs, workload: { ...workload, serving } }
  }
}
