/**
 * Finds the smallest changes that help a waiting app or framework, for the page and the command `explain`. "The
 * question" is the virtual time at which the user asks why it waits: `moment.at`, also the explanation's `at`.
 *
 * 1. Predict what happens next if nobody acts (`searchNext`).
 * 2. List the candidates, which are patches of the scenario, such as "add an agent" (`planSearch`).
 * 3. Stop if the wait is about to end by itself, or is that of a healthy upgrade.
 * 4. Simulate each candidate in a test run, and keep those that beat waiting (`tryCandidates`). A `Trial` watches
 *    one test run for a launch. The result, `Remedies`, has the fixes and counts the candidates as `changesTried`.
 * 5. Find what the scenario's own later actions would do to the app (`laterHarmsOf`).
 *
 * The user may also ask about an app that has failed before, but runs at the question. Its explanation then has
 * `waiting: false` and no cause (`why: null`).
 *
 * The functions are generators, so that the caller can stay responsive between their steps. A step yields either
 * nothing or the result so far.
 */
import { runToCompletion } from '#base/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Explanation, Why } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import { SAME_EVENT_MS } from '#model/next.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type Budget, budgetOf, MAX_EVENTS } from './budget.ts'
import type { WaitProblem } from './changes/change.ts'
import { followService } from './followService.ts'
import { forkedTestRuns, runTo } from './forks.ts'
import { MAX_TEST_RUN_MS } from './trialDurations.ts'
import { hasActionsAfter, laterActionTimes, withoutActionsAfter } from './laterActions.ts'
import { laterHarmsOf } from './laterHarms.ts'
import { searchNext } from './next.ts'
import { firstGainMs, gainSinceMs, observeRise, scaledDownTo } from './observe.ts'
import { isHealthyUpgrade } from './outcome.ts'
import { type Plan, planSearch } from './plan.ts'
import type { RunAtQuestion, Replay } from './replay.ts'
import { Trial } from './trial.ts'
import { type Search, tryCandidates } from './tryCandidates.ts'
import { prepareTestRuns } from './testRuns.ts'

/** No fix is searched for a wait that ends by itself within this time. */
const SOON_MS = 6000
/** Causes that usually end in a launch without help. */
const TRANSIENT_CAUSES: ReadonlySet<Why | null> = new Set(['OffersSuppressed', 'Pulling', 'Starting', 'NoOffers', null])
const NO_REMEDIES: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }

/**
 * In a small cluster a candidate may edit the past, so its test run may begin before the question. A large cluster is
 * too slow for that, so all its test runs are forks of one run that stays paused at the question.
 */
export interface SearchOptions extends Pick<WaitProblem, 'writtenText'> {
  /** Limits the simulated events, and says whether to fork (`fromMoment`). Default: by the size of the cluster. */
  readonly budget?: Budget | undefined
  /** For a small cluster: the caller's own run up to the question, so that it need not be simulated again. */
  readonly runAtQuestion?: RunAtQuestion | undefined
  /** For a large cluster: the run to fork, if the caller has it already. */
  readonly paused?: Replay | undefined
}

export function* searchFixes(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  { budget = budgetOf(moment.scenario), runAtQuestion, paused, writtenText }: SearchOptions = {},
): Generator<Remedies | void, Remedies> {
  if (budget.fromMoment) paused ??= yield* runTo(moment.scenario, explanation, moment.at)
  const prediction = yield* searchNext(moment.scenario, explanation, budget, paused ?? runAtQuestion?.replay)
  const baseResult = { ...prediction, ...NO_REMEDIES }
  const planned = planSearch(document, moment, explanation, budget, { ...prediction, writtenText })
  if (!planned) return baseResult // There is nothing to fix.
  const plan = isHealthyUpgrade(explanation, prediction) ? { ...planned, candidates: [], skipped: 0 } : planned
  const runs = yield* testRunsFor(plan, { runAtQuestion, paused })
  if (!runs) return baseResult // The scenario is invalid.
  const eventLimit = runs.meter.events + MAX_EVENTS
  const isBudgetSpent = (): boolean => runs.meter.events > eventLimit
  const trialUpTo = (lastActionMs: number): Trial => {
    const run = hasActionsAfter(document, lastActionMs)
      ? runs.changed(withoutActionsAfter(document, lastActionMs))
      : null
    return new Trial(run ?? runs.unchanged(), plan.goal)
  }
  const lastActionMs = laterActionTimes(document, moment.at).at(-1)
  const waiting = trialUpTo(moment.at)
  const unchanged = lastActionMs === undefined ? waiting : trialUpTo(lastActionMs)
  const search = { plan, runs, unchanged, waiting, isBudgetSpent, baseResult }
  const result = (yield* resultIfEndsSoon(search)) ?? (yield* resultOfTrials(search))
  const later = explanation.waiting || prediction.harms ? yield* laterHarmsOf(search) : {}
  const { scaledDown } = result
  if (!scaledDown || !later.laterHarms) return { ...result, ...later }
  return { ...result, ...later, scaledDown: { ...scaledDown, harms: later.laterHarms } }
}

/** Runs `searchFixes` to its end without pausing. */
export function findFixes(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  budget?: Budget,
  writtenText?: WaitProblem['writtenText'],
) {
  return runToCompletion(searchFixes(document, moment, explanation, { budget, writtenText }))
}

/** Returns the factory of the test runs, which share the simulation up to the question where they can. */
function* testRunsFor({ problem, goal, candidates }: Plan, { runAtQuestion, paused }: SearchOptions) {
  const untilMs = goal.questionMs + MAX_TEST_RUN_MS
  // To save time, a test run records only the waiting app, and omits its details until more instances serve.
  const focus = 'app' in goal.subject ? { app: goal.subject.app, serving: problem.workload.serving } : null
  if (paused) return forkedTestRuns(paused, untilMs, focus)
  const editedDocuments = candidates.map(({ document }) => document)
  const options = { questionMs: goal.questionMs, untilMs, focus, existing: runAtQuestion }
  return yield* prepareTestRuns(problem.document, editedDocuments, options)
}

/** Returns a result without fixes if waiting leads to a launch soon, or else null. */
function* resultIfEndsSoon(search: Search): Generator<void, Remedies | null> {
  const { plan, unchanged, isBudgetSpent, baseResult } = search
  const { why, facts, waiting, at } = plan.problem.explanation
  const willPullTimeOut = facts.how === 'aborts' // The cause is `Pulling`, but the image will arrive too late.
  if (!TRANSIENT_CAUSES.has(why) || willPullTimeOut) return null
  const launchMs = yield* search.waiting.findLaunch(isBudgetSpent, at + SOON_MS)
  if (launchMs === null) return null
  if (!waiting) return baseResult // The app has only failed earlier, so there is no launch to announce.
  // The run advances in steps of seconds, so it may have found a launch beyond the limit.
  if (launchMs > at + SOON_MS) return null
  yield* unchanged.findLaunch(isBudgetSpent)
  return { ...baseResult, ...(yield* outlookWithoutFix(plan, unchanged)) }
}

/** How the wait ends in the unchanged run. An app that is scaled down stops waiting without any more instances. */
function* outlookWithoutFix(plan: Plan, unchanged: Trial): Generator<void, Partial<Remedies>> {
  const { goal, problem, isMovingQueue, budget } = plan
  const { replay, moment } = unchanged
  // The trial of a moving queue looks for more than its usual number of tasks, but fewer may run at the question.
  const foundMs = isMovingQueue ? firstGainMs(plan, replay, goal.questionMs, moment.at) : unchanged.launchesAtMs
  if (foundMs === null) return {}
  const launchesAtMs = unchanged.hasOutlastedFailure ? gainSinceMs(plan, replay, goal.questionMs, foundMs) : foundMs
  const wanted = scaledDownTo(goal, replay, launchesAtMs)
  const followsActions = laterActionTimes(problem.document, goal.questionMs).some((atMs) => atMs <= launchesAtMs)
  if (wanted !== null) {
    const period = { sinceMs: goal.questionMs, doneMs: launchesAtMs }
    const finalService = yield* followService(replay, plan.owner, period, budget)
    return { scaledDown: { wanted, waitEndsAtMs: launchesAtMs, finalService } }
  }
  if (!budget.fromMoment) yield* unchanged.runUntil(launchesAtMs + SAME_EVENT_MS)
  const observedAnyway = observeRise(plan, replay, launchesAtMs, launchesAtMs + SAME_EVENT_MS)
  return {
    launchesAnywayAtMs: launchesAtMs,
    ...(observedAnyway && { observedAnyway }),
    ...(followsActions && { followsActions }),
  }
}

/** Tries the candidates, and then finds out when the wait would end without them. */
function* resultOfTrials(search: Search): Generator<Remedies | void, Remedies> {
  const { waiting, at } = search.plan.problem.explanation
  const { fixes, tried, changesSkipped, lastFailure } = yield* tryCandidates(search)
  const changesTried = tried.length
  const result = { ...search.baseResult, fixes, changesTried, ...(fixes.length === 0 && changesTried > 0 && { tried }) }
  // Report the fixes now, because the unchanged run may take long. `changesPlanned` marks a result as not yet final.
  yield { ...result, changesPlanned: changesTried }
  const unchangedLaunchMs = yield* search.unchanged.findLaunch(search.isBudgetSpent)
  // For a job, the launch that was found may be one before the question, which cannot be the end of this wait.
  const isInThePast = waiting && unchangedLaunchMs !== null && unchangedLaunchMs < at
  const neverLaunches = fixes.length === 0 && unchangedLaunchMs === null
  return {
    ...result,
    ...(!isInThePast && (yield* outlookWithoutFix(search.plan, search.unchanged))),
    ...(changesSkipped > 0 && { changesSkipped }),
    ...(neverLaunches && lastFailure !== undefined && { failsAnyway: lastFailure }),
  }
}
