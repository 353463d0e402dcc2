/**
 * Finds the smallest changes that help a waiting app or framework, for the page and the command `explain`. "The
 * question" is the virtual time at which the user asks why it waits.
 *
 * 1. Predict what happens next if nobody acts (`searchNext`).
 * 2. List the candidates, which are patches of the scenario, such as "add an agent" (`planSearch`).
 * 3. Stop if the wait is about to end by itself.
 * 4. Simulate each candidate in a test run (a `Replay`), which a `Trial` watches for the wanted launch.
 * 5. Compare that run with the unchanged one, to decide whether the candidate is a fix (`fixOf`).
 *
 * The functions are generators, so that the worker can answer messages between their steps. Some steps yield an interim
 * result, which is recognized by its field `changesPlanned`. The budget counts simulated events, not real time.
 */
import { runToCompletion } from '#base/steps.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Explanation, Why } from '#model/explanation.ts'
import type { Fix, Remedies } from '#model/fixes.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type Budget, budgetOf, MAX_EVENTS, MAX_EVENTS_PER_RUN } from './budget.ts'
import type { Change } from './changes/change.ts'
import { forkedTestRuns, runTo } from './forks.ts'
import { MAX_TEST_RUN_MS } from './trialDurations.ts'
import { searchNext } from './next.ts'
import { type Plan, planSearch } from './plan.ts'
import type { RunAtQuestion, Replay } from './replay.ts'
import { Trial } from './trial.ts'
import { fixOf } from './verdict.ts'
import { prepareTestRuns, type TestRuns } from './testRuns.ts'

const MAX_FIXES = 5
/** No fix is searched for a wait that ends by itself within this time. */
const SOON_MS = 6000
/** Causes that usually end in a launch without help. Null: the app has failed before, but runs at the moment. */
const TRANSIENT_CAUSES: ReadonlySet<Why | null> = new Set(['OffersSuppressed', 'Pulling', 'Starting', 'NoOffers', null])
const NO_REMEDIES: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }

const HARM = { none: 0, displacesBatchTasks: 1, displacesApps: 2 }

export interface SearchOptions {
  /** Default: by the size of the cluster. */
  readonly budget?: Budget | undefined
  /** For a small cluster: the caller's own run up to the question, so that it need not be simulated again. */
  readonly runAtQuestion?: RunAtQuestion | undefined
  /** For a large cluster: a run that stays paused at the question. If given, all test runs are forks of it. */
  readonly paused?: Replay | undefined
}

interface Search {
  readonly plan: Plan
  readonly runs: TestRuns
  /** The run without any change. Each `findLaunch` continues it from where the last one stopped. */
  readonly unchanged: Trial
  readonly isBudgetSpent: () => boolean
  /** The part of the result that is known before any change is tried. */
  readonly baseResult: Remedies
}

/** Finds what happens next if nobody acts, and then the changes that help. */
export function* searchFixes(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  { budget = budgetOf(moment.scenario), runAtQuestion, paused }: SearchOptions = {},
): Generator<Remedies | void, Remedies> {
  // A large cluster is too slow to simulate from the start for each candidate, so its budget asks for forks.
  if (budget.fromMoment) paused ??= yield* runTo(moment.scenario, explanation, moment.at)
  const prediction = yield* searchNext(moment.scenario, explanation, budget, paused ?? runAtQuestion?.replay)
  const baseResult = { ...prediction, ...NO_REMEDIES }
  const plan = planSearch(document, moment, explanation, budget)
  if (!plan) return baseResult
  const runs = yield* testRunsFor(plan, { runAtQuestion, paused })
  if (!runs) return baseResult
  const eventLimit = runs.meter.events + MAX_EVENTS
  const isBudgetSpent = (): boolean => runs.meter.events > eventLimit
  const search = { plan, runs, unchanged: new Trial(runs.unchanged(), plan.goal), isBudgetSpent, baseResult }
  return (yield* resultIfEndsSoon(search)) ?? (yield* resultOfTrials(search))
}

/** Runs `searchFixes` to its end without pausing. */
export function findFixes(document: ScenarioDocument, moment: TraceMoment, explanation: Explanation, budget?: Budget) {
  return runToCompletion(searchFixes(document, moment, explanation, { budget }))
}

/** Returns the factory of the test runs, which share the simulation up to the question where they can. */
function* testRunsFor({ problem, goal, candidates }: Plan, { runAtQuestion, paused }: SearchOptions) {
  const untilMs = goal.questionMs + MAX_TEST_RUN_MS
  // Recording is slow. With a focus, a test run skips all other apps, and records the details of the waiting app only
  // when more of its instances serve than at the question.
  const focus = 'app' in goal.subject ? { app: goal.subject.app, serving: problem.workload.serving } : null
  if (paused) return forkedTestRuns(paused, untilMs, focus)
  const editedDocuments = candidates.map(({ document }) => document)
  const options = { questionMs: goal.questionMs, untilMs, focus, existing: runAtQuestion }
  return yield* prepareTestRuns(problem.document, editedDocuments, options)
}

/** Returns a result without fixes if the unchanged run launches soon anyway, or else null. */
function* resultIfEndsSoon({ plan, unchanged, isBudgetSpent, baseResult }: Search): Generator<void, Remedies | null> {
  const { why, facts, waiting, at } = plan.problem.explanation
  const willPullTimeOut = facts.how === 'aborts' // A variant of the cause `Pulling`.
  if (!TRANSIENT_CAUSES.has(why) || willPullTimeOut) return null
  const launchMs = yield* unchanged.findLaunch(isBudgetSpent, at + SOON_MS)
  if (launchMs === null) return null
  if (!waiting) return baseResult // The app has only failed earlier, so there is no launch to announce.
  // The run advances in steps of seconds, so it may have found a launch beyond the limit.
  return launchMs <= at + SOON_MS ? { ...baseResult, launchesAnywayAtMs: launchMs } : null
}

/** Tries the candidates, and then finds out when the wait would end without them. */
function* resultOfTrials(search: Search): Generator<Remedies | void, Remedies> {
  const { waiting, at } = search.plan.problem.explanation
  const { fixes, changesTried, changesSkipped, lastFailure } = yield* tryCandidates(search)
  const result = { ...search.baseResult, fixes, changesTried }
  // Report the fixes now, so that the user need not wait for the rest of the unchanged run.
  yield { ...result, changesPlanned: changesTried }
  const unchangedLaunchMs = yield* search.unchanged.findLaunch(search.isBudgetSpent)
  // For a job, the launch that was found may be one before the question, which cannot be the end of this wait.
  const isInThePast = waiting && unchangedLaunchMs !== null && unchangedLaunchMs < at
  const neverLaunches = fixes.length === 0 && unchangedLaunchMs === null
  return {
    ...result,
    launchesAnywayAtMs: isInThePast ? null : unchangedLaunchMs,
    ...(changesSkipped > 0 && { changesSkipped }),
    ...(neverLaunches && lastFailure !== undefined && { failsAnyway: lastFailure }),
  }
}

/** Tries the candidates in order, until the budget is spent. `lastFailure`: why a launched task did not stay up. */
function* tryCandidates({ plan, runs, unchanged, isBudgetSpent, baseResult }: Search) {
  const fixes: Fix[] = []
  let changesTried = 0
  let changesSkipped = plan.skipped
  let lastFailure: string | undefined
  for (const [index, candidate] of plan.candidates.entries()) {
    if (isRedundant(candidate.change, fixes)) continue
    const remaining = plan.candidates.length - index
    if (changesTried > 0 && isBudgetSpent()) {
      changesSkipped += remaining
      break
    }
    // A last resort is not proposed for a wait that ends by itself.
    if (candidate.change.isLastResort && (yield* unchanged.findLaunch(isBudgetSpent)) !== null) continue
    yield { ...baseResult, fixes: leastHarmful(fixes), changesTried, changesPlanned: changesTried + remaining }
    const replay = runs.changed(candidate.document)
    if (!replay) continue
    const trial = new Trial(replay, plan.goal)
    yield* trial.findLaunch(() => replay.events > MAX_EVENTS_PER_RUN)
    changesTried += 1
    lastFailure = trial.failureAfterLaunch?.message ?? lastFailure
    const fix = yield* fixOf(plan, candidate, trial, unchanged)
    if (fix) fixes.push(fix)
  }
  return { fixes: leastHarmful(fixes), changesTried, changesSkipped, lastFailure }
}

function harmOf({ does: kind, displaces: displacedApps, displacesTasksOf: displacedFrameworks }: Fix): number {
  if (displacedApps.length > 0) return HARM.displacesApps
  // Nobody misses the tasks of an abandoned framework.
  return displacedFrameworks.length > 0 && kind !== 'removeAbandoned' ? HARM.displacesBatchTasks : HARM.none
}

const leastHarmful = (fixes: readonly Fix[]) => fixes.toSorted((a, b) => harmOf(a) - harmOf(b)).slice(0, MAX_FIXES)

/** Whether a change is not worth a test run, given the harmless fixes that are known already. */
function isRedundant({ operations, supersededBy }: Change, fixes: readonly Fix[]): boolean {
  const harmless = fixes.filter((fix) => harmOf(fix) === HARM.none)
  if (harmless.length === MAX_FIXES) return true
  if (harmless.some(({ does: kind }) => kind === supersededBy)) return true
  // If a part of the patch is a fix by itself, the whole patch is needlessly large.
  const patch = new Set(operations.map((operation) => JSON.stringify(operation)))
  return harmless.some((fix) => fix.change.every((operation) => patch.has(JSON.stringify(operation))))
}
