/**
 * Finds the actions that would undo what is broken at a moment: a restart, a reconnection, a rollback. Menus and
 * suggestions offer them. `TRAITS` names the repair of each fault.
 *
 * An `ordinal` is the index of a trace record. A workload (an app, pod or job) has two lists of changes (steps): its
 * `versions`, and its `counts` of instances. `stepAt` returns the step that is in effect at a record.
 */
import { type Fields, sameJson } from '#base/json.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import type { ActionKeys, ActionName } from '#model/actions/actions.ts'
import type { Action } from '#model/scenario/types.ts'
import { historyOf } from './history/history.ts'
import { stepAt, stepsUntil, workloadsUntil } from './history/steps.ts'
import type { Version, Workload } from './history/types.ts'
import { appAt } from './trace/seriesIndex.ts'
import { isCrashLooping } from './why/failures.ts'
import type { TraceMoment } from './trace/moment.ts'

export type UntimedAction = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

/** Returns the parameters that name an action's target, such as `{ agent }`; null for other kinds of target. */
function targetOf(action: Action): Fields | null {
  if (actsOn(action, 'master')) return {}
  if (actsOn(action, 'scheduler')) return { framework: action['framework'] }
  if (actsOn(action, 'link')) return { between: action['between'] ?? [action['from'], action['to']] }
  // `agentUse` stands for an operator's calls, such as a drain.
  return actsOn(action, 'agent', 'agentUse', 'machine', 'daemon') ? { agent: action['agent'] } : null
}

/** The same text for a fault and for the action that repairs it: `healLink agent-1 master`. */
function repairKey(repair: ActionName, target: Fields): string {
  return [repair, ...Object.values(target).flat().toSorted()].join(' ')
}

/** Returns the repairs of the faults that are still in effect, the newest first. Refused actions are ignored. */
export function repairsAt(moment: TraceMoment): readonly UntimedAction[] {
  const { scenario, ordinal, at } = moment
  const pastActions = stepsUntil(historyOf(moment).actions, ordinal).map(({ action }) => action)
  const repairs = new Map<string, UntimedAction>()
  for (const action of pastActions) {
    const wasRefused = action.impossible !== undefined
    if (wasRefused) continue
    const target = targetOf(action as Action)
    const { repair } = TRAITS[action.do]
    if (target && repair) {
      // The action is a fault. Deleting first moves a repeated fault to the end of the map, as the newest.
      repairs.delete(repairKey(repair, target))
      repairs.set(repairKey(repair, target), { do: repair, ...target } as UntimedAction)
    } else if (target) repairs.delete(repairKey(action.do, target)) // The action may itself be a pending repair.
    const removesAgentForGood = action.do === 'markAgentGone' || (action.do === 'drainAgent' && action.markGone)
    if (removesAgentForGood) repairs.delete(repairKey('reactivateAgent', { agent: action.agent }))
  }
  // Faults that make launches fail have no target above, so they are looked up separately.
  for (const { agent, app } of launchFaultsAt(scenario.actions, at))
    repairs.set(`launches ${agent} ${app}`, { do: 'repairLaunches', ...(agent && { agent }), ...(app && { app }) })
  return [...repairs.values()].toReversed()
}

/** Whether an update is being deployed, so that cancelling its deployment brings back the version before. */
export function canRollBack({ kind, counts, versions }: Workload, ordinal: number): boolean {
  const current = stepAt(counts, ordinal)
  const isUpdating =
    current?.presence === 'present' && current.deploying && stepAt(versions, ordinal)?.cause === 'update'
  return isUpdating && (kind === 'app' || kind === 'pod') && (current.old > 0 || current.running < current.wanted)
}

/** Marathon omits these while they are empty, and an update keeps omitted fields. So a rollback sends them empty. */
export const EMPTY_APP_FIELDS: Readonly<Record<string, unknown>> = {
  constraints: [],
  dependencies: [],
  env: {},
  fetch: [],
  healthChecks: [],
  readinessChecks: [],
  secrets: {},
}

function revertsChangesOf(version: Version, previous: Version): boolean {
  const inverse = previous.changes.map(({ path, from, to }) => [path, to, from])
  const changes = version.changes.map(({ path, from, to }) => [path, from, to])
  return sameJson(inverse, changes)
}

/** An app that keeps failing since a completed update has no deployment to cancel; it gets its previous definition. */
function updateToPreviousDefinition(moment: TraceMoment, workload: Workload): UntimedAction | null {
  const { id, framework, kind, versions, counts } = workload
  const { trace, ordinal } = moment
  const version = stepAt(versions, ordinal)
  // Version numbers start at 1, so the previous version has the index `number - 2`.
  const previous = version?.cause === 'update' ? versions[version.number - 2] : undefined
  const current = stepAt(counts, ordinal)
  if (kind !== 'app' || !version || !previous || current?.presence !== 'present') return null
  const isAlreadyRollback = revertsChangesOf(version, previous)
  const snapshot = appAt(trace, framework, id, ordinal)
  if (isAlreadyRollback || !snapshot || !isCrashLooping(moment, snapshot)) return null
  const previousApp = appAt(trace, framework, id, version.ordinal - 1)?.point.app
  return previousApp ? updateToDefinition(framework, previousApp as Fields, current.wanted) : null
}

/** The update that gives an app an earlier definition again, as Marathon has printed it. */
export function updateToDefinition(framework: string, app: Fields, instances: number): UntimedAction {
  const { version: _version, versionInfo: _info, ...definition } = app
  return { do: 'updateApp', framework, app: { ...EMPTY_APP_FIELDS, ...definition, instances }, force: true }
}

/** Rollbacks of updates that are being deployed or have led to a crash loop, the newest first. */
export function rollbacksAt(moment: TraceMoment): readonly UntimedAction[] {
  const { ordinal } = moment
  const updateOrdinalOf = ({ versions }: Workload): number => stepAt(versions, ordinal)?.ordinal ?? -1
  return workloadsUntil(historyOf(moment), ordinal)
    .filter(({ versions }) => stepAt(versions, ordinal)?.cause === 'update')
    .sort((a, b) => updateOrdinalOf(b) - updateOrdinalOf(a))
    .flatMap((workload): UntimedAction | [] =>
      canRollBack(workload, ordinal)
        ? { do: 'cancelDeployment', framework: workload.framework, app: workload.id }
        : (updateToPreviousDefinition(moment, workload) ?? []),
    )
}
