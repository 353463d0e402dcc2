/**
 * Plans the search for fixes of a wait: which changes of the scenario to try, and what a test run has to achieve.
 *
 * A problem is the wait that the user asks about. Its root is the wait that has to be fixed: if the deployment of /web
 * waits for /db, we change /db (the root) and test whether /web launches. Usually the two are the same.
 * `moment` is the point of the run that the user asks about, and `explanation` gives the cause (`why`) of the wait.
 * A workload is what a scheduler has yet to launch: the instances of an app (it then has `appState`), or batch tasks.
 */
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { explain, pendingWorkloadOf } from '#facts/why/explain.ts'
import { emptyWorkloadOf, type PendingWorkload } from '#facts/why/pendingWorkload.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { applyPatch } from '#model/patch.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { Forecast } from '#model/fixes.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { hasLeftovers } from '#model/service.ts'
import type { Budget } from './budget.ts'
import { proposeChanges } from './changes/candidates.ts'
import type { WaitProblem, Change } from './changes/change.ts'
import { actionsRefusedByLock } from './changes/locked.ts'
import { sortChanges } from './changes/order.ts'
import { findPodSettings } from './changes/pod.ts'
import { actionsOfOtherFrameworks, type AppSettings, findAppSettings, findTaskSettings } from './changes/settings.ts'
import { asActions, asUserWouldApply } from './changes/update.ts'
import { extraHorizonMs, requiredUptimeMs } from './trialDurations.ts'
import type { TrialGoal } from './trial.ts'

/** A proposed change, and the scenario with that change applied. */
export interface Candidate {
  readonly change: Change
  /** The patch that is tried. It may have an update of the app in the place of the change's edits. */
  readonly operations: Change['operations']
  readonly document: ScenarioDocument
  /** Virtual time from which its run differs from the original one. */
  readonly divergedAtMs: number
}

export interface Plan {
  readonly problem: WaitProblem
  readonly goal: TrialGoal
  /** Whether the subject is a batch queue that moves. The goal's `workload.serving` is then its tasks at once. */
  readonly isMovingQueue: boolean
  readonly budget: Budget
  /** The app or batch framework of the problem, and that of its root. */
  readonly owner: Owner
  readonly rootOwner: Owner
  /** By the forecast, which looks further ahead than a trial; Infinity if it has found no end. */
  readonly waitEndsAtMs: number
  /** Whether, by the forecast, instances keep serving that should stop. */
  readonly leavesLeftovers: boolean
  /** The least invasive first. */
  readonly candidates: readonly Candidate[]
  /** Number of changes that the budget excludes. */
  readonly skipped: number
}

/** Null if there is nothing to fix. */
export function planSearch(
  document: ScenarioDocument,
  moment: TraceMoment,
  explanation: Explanation,
  budget: Budget,
  { tasksAtOnce, assumesKeptPull, writtenText, ...forecast }: Forecast & Pick<WaitProblem, 'writtenText'> = {},
): Plan | null {
  if (!explanation.waiting && !explanation.failures) return null
  if (explanation.census.outside) return null // No trial can tell how an outside scheduler would react.
  const problem = problemOf(document, moment, explanation)
  if (!problem) return null
  // Failures without a wait matter only for an app (`appState`): a batch framework never retries a failed task.
  if (!explanation.waiting && !problem.workload.appState) return null
  const root = rootProblemOf(problem)
  const proposed = sortChanges(proposeChanges({ ...root, assumesKeptPull, writtenText }))
  // In a large cluster, test runs begin at the moment that the user asks about, so a change can only add actions.
  // They come 1 ms later, because the simulation has already processed the millisecond of the question.
  const testable = budget.fromMoment
    ? sortChanges(proposed.flatMap((change) => asActions(root, change, 1) ?? []))
    : proposed
  const chosen = testable.slice(0, budget.maxRuns)
  const candidates = chosen.flatMap((change) => {
    const { operations, label } = asUserWouldApply(root, change)
    const patched = applyPatch(document, operations)
    if (!patched.ok) return []
    const edited = patched.value as ScenarioDocument
    return {
      change: { ...change, label },
      operations,
      document: edited,
      divergedAtMs: identicalUntilMs(document, edited),
    }
  })
  return {
    problem,
    goal: goalOf(problem, root, budget, tasksAtOnce),
    isMovingQueue: tasksAtOnce !== undefined,
    budget,
    owner: ownerOf(problem),
    rootOwner: ownerOf(root),
    waitEndsAtMs: forecast.upgradeEndsAtMs ?? forecast.recoversAtMs ?? Infinity,
    leavesLeftovers: hasLeftovers(forecast.finalService),
    candidates,
    skipped: proposed.length - chosen.length,
  }
}

function ownerOf({ explanation, workload }: WaitProblem): Owner {
  return { framework: workload.framework, app: waitingAppId(explanation, workload) ?? null }
}

/** The scheduler knows nothing of an app that it has rejected, so an empty workload stands in for that app. */
function workloadOfRejectedApp({ scenario }: TraceMoment, { why, facts }: Explanation): PendingWorkload | null {
  if (why !== 'NotDeployed') return null
  const spec = scenario.frameworks.find(({ id }) => id === facts.framework)
  return spec ? emptyWorkloadOf(spec) : null
}

/** The app asked about; for a question about a framework, its first waiting app. Undefined for batch tasks. */
function waitingAppId(subject: Subject, workload: PendingWorkload): string | undefined {
  return 'app' in subject ? subject.app : workload.appState?.id
}

/** The place in the scenario that defines the waiting app, pod or batch tasks. */
function settingsOf({ document, moment, explanation, workload }: Omit<WaitProblem, 'settings'>): AppSettings | null {
  const { framework, firstJobId, appState } = workload
  const app = waitingAppId(explanation, workload)
  if (!app) return firstJobId === null ? null : findTaskSettings(document, framework, firstJobId)
  // Requests that Marathon refused because a deployment locked the app have not changed its definition.
  const ignored = [...actionsRefusedByLock(document, moment), ...actionsOfOtherFrameworks(document, framework)]
  const mayBePod = !appState || embeddedPod(appState.app) !== null
  const pod = mayBePod ? findPodSettings(document, app, moment.at, ignored) : null
  return pod ?? findAppSettings(document, app, moment.at, ignored)
}

function problemOf(document: ScenarioDocument, moment: TraceMoment, explanation: Explanation): WaitProblem | null {
  const askedWorkload = pendingWorkloadOf(moment, explanation) ?? workloadOfRejectedApp(moment, explanation)
  // If the user asked about a framework, its workload sums up all its apps. We narrow it to the first waiting app.
  const workload = askedWorkload?.appState
    ? pendingWorkloadOf(moment, { app: askedWorkload.appState.id, scheduler: askedWorkload.framework })
    : askedWorkload
  if (!workload) return null
  const problem = { document, moment, explanation, workload }
  return { ...problem, settings: settingsOf(problem) }
}

/** If a deployment waits for another app, the changes have to help that app. Otherwise returns the problem itself. */
function rootProblemOf(problem: WaitProblem): WaitProblem {
  const { document, moment, explanation } = problem
  const dependency = explanation.facts.app
  if (explanation.why !== 'DeploymentWaits' || !dependency) return problem
  return problemOf(document, moment, explain(moment, { app: dependency, scheduler: explanation.scheduler })) ?? problem
}

function goalOf(problem: WaitProblem, root: WaitProblem, budget: Budget, tasksAtOnce?: number): TrialGoal {
  const { explanation, workload } = problem
  const { at, since, failures } = explanation
  const app = waitingAppId(explanation, workload)
  return {
    subject: app === undefined ? { framework: workload.framework } : { app },
    workload: tasksAtOnce === undefined ? workload : { ...workload, serving: tasksAtOnce },
    // An app that does not exist counts as wanted from the start.
    waitStartMs: since ?? failures?.atMs ?? 0,
    questionMs: at,
    deadlineMs: at + budget.horizonMs + extraHorizonMs(root),
    minUptimeMs: requiredUptimeMs(problem),
    stepMs: budget.stepMs,
  }
}
