/**
 * Proposes changes to the scenario for an app that its scheduler refused or never received, and for a removed
 * framework. A change is a JSON Patch of the scenario's `document`: `makeChange(operations, labelKey, labelParams)`.
 * The problem's `workload` is the waiting app or batch job, and `settings` has its values and their paths in the
 * document.
 */
import { asTexts } from '#base/json.ts'
import { runningScheduler } from '#facts/why/connections.ts'
import type { FixFacts } from '#model/fixes.ts'
import { valueAt } from '#model/pointer.ts'
import { ACTION_GAP_MS, addActionOp, type Change, makeChange, setInFrameworkOp, type WaitProblem } from './change.ts'
import { gpuSupport, joinRole } from './scheduler.ts'
import { correctRefusedDefinition } from './corrected.ts'

/** Pause from a restart to the submission. */
const SUBMIT_DELAY_MS = 2000
/** Time that a deletion takes beyond the stop of the processes. */
const DELETION_MS = 10_000

/** The action that submitted the app, without its time; null if none did. */
function submissionOf({ document, settings }: WaitProblem): object | null {
  // For a submitted app, the path is like ['actions', 3, 'app', 'id'].
  const [key, index] = settings?.pathOf('id') ?? []
  const action = key === 'actions' ? document.actions?.[Number(index)] : undefined
  if (!action) return null
  const { atMs: _, ...submission } = action
  return submission
}

/** Submits the app again, after restarting the scheduler if that is down. */
export function submitAgain(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.workload
  const submission = submissionOf(problem)
  if (!submission) return []
  if (runningScheduler(problem.moment, framework) !== null)
    return [makeChange([addActionOp(problem, submission)], 'submitAgain', { framework })]
  const restart = addActionOp(problem, { do: 'restartScheduler', framework })
  return [makeChange([restart, addActionOp(problem, submission, SUBMIT_DELAY_MS)], 'restartAndSubmit', { framework })]
}

interface Replacement {
  readonly deletion: object
  readonly submission: object
  /** The longest time that the processes may take to stop. */
  readonly stopMs: number
  readonly facts?: FixFacts
}

/** Sends the scheduler a deletion now, and a submission once that is done. */
export function deleteAndSubmit(problem: WaitProblem, { deletion, submission, stopMs, facts }: Replacement): Change {
  const { framework } = problem.workload
  const operations = [
    addActionOp(problem, { ...deletion, framework }),
    addActionOp(problem, { ...submission, framework }, stopMs + DELETION_MS),
  ]
  return makeChange(operations, 'submitAgain', { how: 'delete', ...facts })
}

/**
 * The master refuses the id of a framework that it has removed. So the scheduler must restart with an empty store
 * (`forgets`) to get a new id. That loses its apps too, so we submit the waiting one again.
 */
export function restartAsNewFramework(problem: WaitProblem): readonly Change[] {
  const { moment, workload, explanation } = problem
  if (explanation.why !== 'SchedulerGone' || explanation.facts.how !== 'removed') return []
  const { framework, appState } = workload
  const crash =
    runningScheduler(moment, framework) === null ? [] : [addActionOp(problem, { do: 'crashScheduler', framework })]
  const restart = addActionOp(problem, { do: 'restartScheduler', framework, forgets: true }, ACTION_GAP_MS)
  // A batch framework has no app to submit again.
  if (!appState) return [makeChange([...crash, restart], 'restartAnew', { framework })]
  const submission = submissionOf(problem)
  if (!submission) return []
  const submit = addActionOp(problem, submission, ACTION_GAP_MS + SUBMIT_DELAY_MS)
  return [makeChange([...crash, restart, submit], 'restartAnewAndSubmit', { framework })]
}

/** Sets a role of its own for the framework, because volumes cannot be reserved for the unreserved role. */
function setOwnRole(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.workload
  const role = 'apps'
  const operations = [setInFrameworkOp(problem, ['role'], role)]
  return [makeChange(operations, 'joinRole', { framework, role, how: 'volumes' })]
}

/** Gives Marathon a role that the app or pod names, as its own role or among those that it accepts. */
function joinNamedRole(problem: WaitProblem): readonly Change[] {
  const { document, settings, workload } = problem
  const definition = valueAt(document, settings?.pathOf('id').slice(0, -1).map(String) ?? [])
  const places = [['role'], ['acceptedResourceRoles'], ['scheduling', 'placement', 'acceptedResourceRoles']]
  const named = new Set(asTexts(places.flatMap((keys) => valueAt(definition, keys))))
  return joinRole(
    problem,
    [...named].filter((role) => role !== '*' && !workload.roles.includes(role)),
  )
}

/** Enables GPUs or sets a role if the refusal asks for that. Otherwise corrects the definition. */
export function fixRefusedApp(problem: WaitProblem): readonly Change[] {
  const { explanation, settings } = problem
  const { message = '' } = explanation.facts // From Marathon's validation error.
  if (!settings) return []
  if (/gpu_resources/.test(message)) return gpuSupport(problem)
  if (/cannot have the role \*/.test(message)) return setOwnRole(problem)
  const isAboutRole = /acceptedResourceRoles can only contain|(?:^|; )\/role: /.test(message)
  return [...correctRefusedDefinition(problem), ...(isAboutRole ? joinNamedRole(problem) : [])]
}
