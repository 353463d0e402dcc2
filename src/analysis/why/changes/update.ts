/**
 * When the user asks why an app waits, we propose changes (JSON patches of the scenario) and test each by simulation.
 * This file turns a patch of the past into actions at the `moment` of the question, as a user would apply it: an edit
 * of an app's `cpus`, for example, becomes a forced `updateApp`.
 * A `WaitProblem` has the waiting app (`workload`) and its `settings`: their `values`, and their paths in the scenario.
 */
import { type Fields, sameJson } from '#base/json.ts'
import type { FixKind } from '#model/fixes.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { pointer, valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { resubmitProcess } from './bcs.ts'
import { addActionOp, appIdOf, combineChanges, type WaitProblem, type Change } from './change.ts'
import { submitAgain } from './refused.ts'
import { mayUpdateFail, recreateIfUpdateFails } from './recreate.ts'
import { actionsOfOtherFrameworks, findAppSettings } from './settings.ts'
import { createActionListOnce, type Path } from './patchOps.ts'

/** An update cannot remove a key; it resets the key to one of these values. */
const RESET_VALUES: Fields = { constraints: [], healthChecks: [], readinessChecks: [], requirePorts: false }

/** These settings act through instances that exist already, and an update does not reach those. */
const NEEDED_BEFOREHAND: ReadonlySet<FixKind> = new Set(['shorterShutdown', 'replaceAtOnce'])

/** A JSON pointer into an app, a pod or a BCS process. */
const IN_DEFINITION = /^\/(?:actions\/\d+\/(?:app|group|body|process)|frameworks\/\d+\/(?:apps|pods))\//

/** Keeps the edit of the past only where no request to the running cluster has its effect. */
export function asUserWouldApply(problem: WaitProblem, change: Change): Change {
  const { does } = change.label
  // An upgrade stalls on the checks of its old instances.
  const changesOldChecks = does === 'mesosChecks' && problem.explanation.why === 'OldVersion'
  const isNeededBeforehand = change.correctsRequest || NEEDED_BEFOREHAND.has(does) || changesOldChecks
  return (!isNeededBeforehand && asActions(problem, change)) || change
}

/** The same change as a patch that only adds actions. Null if no action has its effect, as for a master's flag. */
export function asActions(problem: WaitProblem, change: Change, delayMs = 0): Change | null {
  const edits = change.operations.filter((operation) => actionAddedBy(operation) === null)
  const resubmission = edits.length > 0 ? resubmissionWith(problem, edits) : null
  const whole = resubmission ? combineChanges([change, resubmission]) : change
  const actions = whole.operations.map(actionAddedBy).filter((action) => action !== null)
  if (edits.length > 0 && !resubmission) {
    const update = appUpdateAction(problem, edits)
    if (!update) return null
    actions.unshift(update)
  }
  const operations = actions.map((action) =>
    addActionOp(problem, { ...action, atMs: Number(action['atMs'] ?? Math.ceil(problem.moment.at)) + delayMs }),
  )
  return { ...whole, operations: createActionListOnce(operations) }
}

/** Submits the edited definition anew if it cannot be updated: a BCS process, a refused app, or see recreate.ts. */
function resubmissionWith(problem: WaitProblem, edits: Change['operations']): Change | null {
  const { document, workload, explanation } = problem
  const isRefused = explanation.why === 'NotDeployed'
  if (workload.kind !== 'bcs' && !isRefused && !mayUpdateFail(problem)) return null
  const patched = edits.every(({ path }) => IN_DEFINITION.test(path)) && applyPatch(document, edits)
  if (!patched || !patched.ok) return null
  const edited = { ...problem, document: patched.value as ScenarioDocument }
  if (workload.kind === 'bcs') return resubmitProcess(edited)
  return isRefused ? (submitAgain(edited)[0] ?? null) : recreateIfUpdateFails(problem, edited.document)
}

/** The action that an operation adds, or null. */
export function actionAddedBy(operation: PatchOperation): Fields | null {
  if (operation.op !== 'add') return null
  // In a document without actions, `addActionOp` creates the list with its one action.
  if (operation.path === '/actions') return (operation.value as readonly Fields[])[0] ?? null
  return operation.path === '/actions/-' ? (operation.value as Fields) : null
}

/** Whether an operation changes the value at a path, or something inside it. */
const isWithin = (operation: PatchOperation, path: Path) => `${operation.path}/`.startsWith(`${pointer(...path)}/`)

/** A forced replacement of the pod by its changed document; null if the operations change anything else. */
function podUpdateAction({ document, workload }: WaitProblem, podPath: Path, operations: Change['operations']) {
  if (!operations.every((operation) => isWithin(operation, podPath))) return null
  const patched = applyPatch(document, operations)
  if (!patched.ok) return null
  const pod = valueAt(patched.value, podPath.map(String)) as Fields
  const body = { ...pod, scaling: { kind: 'fixed', instances: workload.wanted } }
  return { framework: workload.framework, ...podRequest(body, appIdOf(workload), /* force */ true) }
}

/** A forced update with the effect of operations on the app's document; null if they change anything else. */
function appUpdateAction(problem: WaitProblem, operations: Change['operations']): Fields | null {
  const { document, moment, workload, settings } = problem
  const id = appIdOf(workload)
  if (!settings || !id || workload.kind !== 'marathon') return null
  if (settings.podPath) return podUpdateAction(problem, settings.podPath, operations)
  const patched = applyPatch(document, operations)
  const before = settings.values
  const ignored = actionsOfOtherFrameworks(document, workload.framework)
  const after = patched.ok && findAppSettings(patched.value as ScenarioDocument, id, moment.at, ignored)?.values
  if (!after) return null

  const changedKeys = Object.keys({ ...before, ...after }).filter((key) => !sameJson(before[key], after[key]))
  const changesOnlyApp = operations.every((op) => changedKeys.some((key) => isWithin(op, settings.pathOf(key))))
  if (!changesOnlyApp) return null

  const resetValues: Fields = { ...RESET_VALUES, acceptedResourceRoles: [...new Set(['*', ...workload.roles])] }
  const app = { id, ...Object.fromEntries(changedKeys.map((key) => [key, after[key] ?? resetValues[key]])) }
  const lacksResetValue = Object.values(app).some((value) => value === undefined)
  if (lacksResetValue) return null
  return { do: 'updateApp', framework: workload.framework, app, force: true }
}
