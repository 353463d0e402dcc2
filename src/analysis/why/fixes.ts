/**
 * Finds the smallest changes that help a waiting app or framework, for the page and the command `explain`.
 *
 * `changes/` proposes changes, which are patches of the scenario. Each is simulated in a trial and compared with the
 * unchanged run. It is a fix if it launches an instance clearly earlier. The functions are generators, so that the
 * worker can answer messages between their steps. The budget counts simulated events, not time.
 */
import { runToCompletion } from '#base/steps.ts'
import { explain, pendingWorkloadOf } from '#derive/why/explain.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { idlePendingWorkload, type PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { Explanation, Fix, Remedies, Subject, Why } from '#model/questions.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { proposeChanges } from './changes/candidates.ts'
import type { WaitProblem, Change } from './changes/case.ts'
import { ANSWER_MS, answerTimes, actionsRefusedByLock } from './changes/locked.ts'
import { sourceOfApp, sourceOfTasks } from './changes/source.ts'
import { sourceOfPod } from './changes/pod.ts'
import { sortChanges } from './changes/order.ts'
import { asActions } from './changes/update.ts'
import { type Budget, budgetOf, MAX_EVENTS, MAX_EVENTS_OF_ONE } from './budget.ts'
import { type Comparison, ownerKey, findSideEffects } from './displaced.ts'
import { forkedTestRuns, runTo } from './forks.ts'
import { requiredUptimeMs, MAX_LOOK_MS, slowLaunchExtraMs } from './goal.ts'
import type { Baseline } from './launchTime.ts'
import { withoutLaterActions, searchNext } from './next.ts'
import { type RunAtQuestion, Replay, prepareTestRuns, type TestRuns } from './replay.ts'
import { type Goal, Trial } from './trial.ts'

const MAX_FIXES = 5
/**
 * Minimum gain of a fix: less than one batch of the allocator is coincidence, and less than a tenth of the wait does
 * not count.
 */
const MIN_GAIN_MS = 1000
const MIN_GAIN_SHARE = 0.1
/** Maximum time to a launch without any change for which no fix is searched. */
const SOON_MS = 6000
/** Causes that usually end in a launch without help; fixes are searched only if the wait continues. */
const ON_ITS_WAY: ReadonlySet<Why | null> = new Set(['OffersSuppressed', 'Pulling', 'Starting', 'NoOffers', null])

interface Candidate {
  readonly change: Change
  readonly document: ScenarioDocument
}

function candidate(document: ScenarioDocument, change: Change): Candidate | [] {
  const patched = applyPatch(document, change.operations)
  return patched.ok ? { change, document: patched.value as ScenarioDocument } : []
}

/** Whether a known fix that harms nobody needs only some of these operations, or makes them unnecessary. */
function isMoreThanNeeded({ operations, unless }: Change, found: readonly Fix[]): boolean {
  const own = new Set(operations.map((operation) => JSON.stringify(operation)))
  return found.some(
    ({ change, does }) => does === unless || change.every((operation) => own.has(JSON.stringify(operation))),
  )
}

/** Workload of an app that its scheduler refused, without instances. */
function refusedPendingWorkload({ scenario }: TraceMoment, { why, facts }: Explanation): PendingWorkload | null {
  if (why !== 'NotDeployed') return null
  const spec = scenario.frameworks.find(({ id }) => id === facts['framework'])
  return spec ? idlePendingWorkload(spec) : null
}

/** The wait to be fixed; for a framework with apps, that of the first waiting app. */
function problemOf(document: ScenarioDocument, moment: TraceMoment, explanation: Explanation): WaitProblem | null {
  const subject: Subject = 'app' in explanation ? { app: explanation.app } : { framework: explanation.framework }
  const asked = pendingWorkloadOf(moment, subject) ?? refusedPendingWorkload(moment, explanation)
  const pending = asked?.point ? pendingWorkloadOf(moment, { app: asked.point.id }) : asked
  if (!pending) return null
  const { framework, firstTask } = pending
  const { at } = moment
  const app = 'app' in explanation ? explanation.app : pending.point?.id
  const refused = app ? actionsRefusedByLock(document, moment) : []
  const ofPod =
    app && (!pending.point || embeddedPod(pending.point.app)) ? sourceOfPod(document, app, at, refused) : null
  const ofTasks = firstTask === null ? null : sourceOfTasks(document, framework, firstTask)
  const source = app ? (ofPod ?? sourceOfApp(document, app, at, refused)) : ofTasks
  return { document, moment, explanation, pending, source }
}

/** The problem of the app for which a deployment waits: the deployment continues once that app is helped. */
function blockingProblem({ document, moment, explanation }: WaitProblem): WaitProblem | null {
  const app = explanation.why === 'DeploymentWaits' ? explanation.facts['app'] : undefined
  return typeof app === 'string' && app !== '' ? problemOf(document, moment, explain(moment, { app })) : null
}

/** A change that launches at `launchesAtMs` is a fix only if the unchanged run launches no earlier than this time. */
function minUnchangedLaunchMs(launchesAtMs: number, { since }: Baseline): number {
  return Math.max(launchesAtMs + MIN_GAIN_MS, (launchesAtMs - since * MIN_GAIN_SHARE) / (1 - MIN_GAIN_SHARE))
}

const NO_REMEDIES: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }

function goalOf(problem: WaitProblem, budget: Budget): Goal {
  const { explanation, pending } = problem
  const { at, since, failures } = explanation
  const app = 'app' in explanation ? explanation.app : pending.point?.id
  return {
    subject: app === undefined ? { framework: pending.framework } : { app },
    pending,
    // An app that does not exist counts as wanted from the start.
    since: since ?? failures?.atMs ?? 0,
    at,
    deadlineMs: at + budget.horizonMs + slowLaunchExtraMs(blockingProblem(problem) ?? problem),
    minUptimeMs: requiredUptimeMs(problem),
    stepMs: budget.stepMs,
  }
}

/** Whether Marathon refused more requests in a test run than the scenario itself can account for. */
function isRefused({ moment }: WaitProblem, { replay }: Trial): boolean {
  const { trace, scenario, at } = moment
  const requestsInFlight = scenario.actions.filter(({ atMs }) => Math.abs(atMs - at) <= ANSWER_MS).length
  const refusals = (run: TraceStore, untilMs: number): number => answerTimes(run, '422', run.ordinalAt(untilMs)).length
  return refusals(replay.trace, at + ANSWER_MS) > refusals(trace, at) + requestsInFlight
}

interface Plan {
  readonly problem: WaitProblem
  readonly goal: Goal
  readonly budget: Budget
  /** The subject's app or batch framework, and the app that its deployment waits for, by `ownerKey`. */
  readonly helped: readonly string[]
  readonly tries: readonly Candidate[]
  /** Number of changes that the budget excludes. */
  readonly skipped: number
}

/** Other apps are compared after the launch and the moment, and after the scenario's later actions within the horizon. */
function comparisonOf({ problem, goal, budget, helped }: Plan, document: ScenarioDocument, launchesAtMs: number) {
  const lastAction = problem.moment.scenario.actions.findLast(({ atMs }) => atMs <= goal.at + budget.horizonMs)
  const atMs = Math.max(goal.at, launchesAtMs, lastAction?.atMs ?? 0) + budget.settleMs
  const fromMs = identicalUntilMs(problem.document, document)
  return { helped, fromMs, atMs, confirmMs: budget.horizonMs } satisfies Partial<Comparison>
}

/** Makes a fix of a change that has led to a launch; null if it gains too little, or only wins a race. */
function* fixOf(plan: Plan, tried: Candidate, changed: Trial, unchanged: Trial): Generator<void, Fix | null> {
  const { operations, does, facts, also, endsFailures } = tried.change
  const { launchesAtMs } = changed
  if (launchesAtMs === null || isRefused(plan.problem, changed)) return null
  const fromMs = identicalUntilMs(plan.problem.document, tried.document)
  // A launch before the change took effect was not caused by the change.
  if (launchesAtMs < fromMs) return null
  // Reject the change if the unchanged run launches before this time anyway.
  const thresholdMs = endsFailures ? 0 : minUnchangedLaunchMs(launchesAtMs, plan.goal)
  const unchangedMs = yield* unchanged.findLaunchUntil(thresholdMs, () => unchanged.replay.events > MAX_EVENTS)
  if ((unchangedMs ?? Infinity) < thresholdMs) return null
  const comparison = comparisonOf(plan, tried.document, launchesAtMs)
  const { isRace, ...sideEffects } = yield* findSideEffects({ ...comparison, changed, unchanged })
  return isRace
    ? null
    : { change: operations, launchesAtMs, fromMs, ...sideEffects, does, facts, ...(also && { also }) }
}

/** Whether the fix displaces batch tasks that are still wanted, unlike those of an abandoned framework. */
const takesWantedTasks = ({ does, displacesTasksOf }: Fix): boolean =>
  displacesTasksOf.length > 0 && does !== 'removeAbandoned'

/** Tries the changes until the budget is spent. Fixes that cost others their tasks are listed last. */
function* tryAll(plan: Plan, runs: TestRuns): Generator<Remedies | void, Remedies> {
  const { problem, goal, tries, skipped } = plan
  const { meter } = runs
  const eventLimit = meter.events + MAX_EVENTS
  const unchangedTrial = new Trial(runs.unchanged(), goal)
  const isSpent = (): boolean => meter.events > eventLimit
  const isOnItsWay = ON_ITS_WAY.has(problem.explanation.why) && problem.explanation.facts.how !== 'aborts'
  const earlyLaunchMs = isOnItsWay ? yield* unchangedTrial.findLaunchUntil(goal.at + SOON_MS, isSpent) : null
  if (earlyLaunchMs !== null && (earlyLaunchMs - goal.at <= SOON_MS || !problem.explanation.waiting))
    return problem.explanation.waiting ? { ...NO_REMEDIES, launchesAnywayAtMs: earlyLaunchMs } : NO_REMEDIES
  const [harmless, costsTasks, costsApps]: [Fix[], Fix[], Fix[]] = [[], [], []]
  const found = (): readonly Fix[] => [...harmless, ...costsTasks, ...costsApps].slice(0, MAX_FIXES)
  let [changesTried, changesSkipped] = [0, skipped]
  let failsAnyway: string | undefined
  for (const [k, tried] of tries.entries()) {
    if (harmless.length === MAX_FIXES || isMoreThanNeeded(tried.change, harmless)) continue
    if (changesTried > 0 && isSpent()) {
      changesSkipped += tries.length - k
      break
    }
    if (tried.change.isLastResort && (yield* unchangedTrial.findLaunchUntil(Infinity, isSpent)) !== null) continue
    yield { fixes: found(), launchesAnywayAtMs: null, changesTried, changesPlanned: changesTried + tries.length - k }
    const replay = runs.changed(tried.document)
    if (!replay) continue
    const trial = new Trial(replay, goal)
    yield* trial.findLaunchUntil(Infinity, () => replay.events > MAX_EVENTS_OF_ONE)
    changesTried += 1
    failsAnyway = trial.relapse?.message ?? failsAnyway
    const fix = yield* fixOf(plan, tried, trial, unchangedTrial)
    if (!fix) continue
    if (fix.displaces.length > 0) costsApps.push(fix)
    else if (takesWantedTasks(fix)) costsTasks.push(fix)
    else harmless.push(fix)
  }
  const fixes = found()
  yield { fixes, launchesAnywayAtMs: null, changesTried, changesPlanned: changesTried }
  const unchangedMs = yield* unchangedTrial.findLaunchUntil(Infinity, isSpent)
  // More tasks of a job may have run before the question, which says nothing about the end of this wait.
  const launchesAnywayAtMs = problem.explanation.waiting && (unchangedMs ?? 0) < goal.at ? null : unchangedMs
  const isHopeless = fixes.length === 0 && unchangedMs === null
  return {
    fixes,
    launchesAnywayAtMs,
    changesTried,
    ...(changesSkipped > 0 ? { changesSkipped } : {}),
    ...(isHopeless && failsAnyway !== undefined ? { failsAnyway } : {}),
  }
}

function planOf(problem: WaitProblem, budget: Budget): Plan {
  const helped = blockingProblem(problem) ?? problem
  const all = sortChanges(proposeChanges(helped))
  const possible = budget.fromMoment ? sortChanges(all.flatMap((change) => asActions(helped, change) ?? [])) : all
  const chosen = possible.slice(0, budget.maxRuns)
  const tries = chosen.flatMap((change) => candidate(problem.document, change))
  const goal = goalOf(problem, budget)
  const own = 'app' in goal.subject ? goal.subject.app : null
  const owners = [ownerKey(problem.pending.framework, own), helped.pending.point?.id ?? []].flat()
  return { problem, goal, budget, helped: owners, tries, skipped: all.length - chosen.length }
}

export interface SearchOptions {
  /** Default: by the size of the cluster. */
  readonly budget?: Budget | undefined
  /** A run up to the moment, which saves repeating it: `begun` for the full budget, `paused` for the small one. */
  readonly begun?: RunAtQuestion
  readonly paused?: Replay
}

/**
 * Searches in steps, between which a caller can handle messages or give up, and yields the fixes found so far. A change
 * is a fix if Marathon accepts it, and more instances work earlier than in the unchanged run and stay up.
 */
function* searchChanges(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  { budget = budgetOf(moment.scenario), begun, paused }: SearchOptions,
): Generator<Remedies | void, Remedies> {
  const problem = explanation.waiting || explanation.failures ? problemOf(document, moment, explanation) : null
  // A batch framework does not launch a failed task again.
  if (!problem || (!explanation.waiting && !problem.pending.point)) return NO_REMEDIES
  const plan = planOf(problem, budget)
  const { subject, at } = plan.goal
  const focus = 'app' in subject ? { app: subject.app, serving: problem.pending.serving } : null
  const changed = plan.tries.map((one) => one.document)
  const runs = paused
    ? forkedTestRuns(paused, at + MAX_LOOK_MS, focus)
    : yield* prepareTestRuns(document, changed, at, at + MAX_LOOK_MS, begun, focus)
  return runs ? yield* tryAll(plan, runs) : NO_REMEDIES
}

/** Finds what happens if nobody acts, then the changes that help. Yields what is known so far. */
export function* searchFixes(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  options: SearchOptions = {},
): Generator<Remedies | void, Remedies> {
  const { budget = budgetOf(moment.scenario), begun } = options
  const subject: Subject = 'app' in explanation ? { app: explanation.app } : { framework: explanation.framework }
  const paused = options.paused ?? (budget.fromMoment ? yield* runTo(moment.scenario, subject, moment.at) : undefined)
  const [from, unattendedScenario] = [paused ?? begun?.replay, withoutLaterActions(moment.scenario, moment.at)]
  const next = explanation.waiting
    ? yield* searchNext(
        from?.fork(unattendedScenario, { events: 0, focus: from.meter.focus }) ?? Replay.of(unattendedScenario),
        explanation,
        budget,
      )
    : { next: null }
  const steps = searchChanges(document, moment, explanation, { ...options, ...(paused && { paused }) })
  for (;;) {
    const { done, value } = steps.next()
    if (done === true) return { ...next, ...value }
    yield value && { ...next, ...value }
  }
}

export function findFixes(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  budget?: Budget,
): Remedies {
  return runToCompletion(searchFixes(document, moment, explanation, { budget }))
}
