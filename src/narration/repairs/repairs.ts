/**
 * Finds the actions that would undo what is broken at a moment: a restart, a reconnection, a rollback. Menus and
 * suggestions offer them. `TRAITS` names the repair of each fault.
 *
 * An `ordinal` is the index of a trace record. A workload (an app, pod or job) has two lists of changes (steps): its
 * `versions`, and its `counts` of instances. `stepAt` returns the step that is in effect at a record.
 */
import { asObject, type Fields } from '#base/json.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import { embeddedPod, podRequest } from '#model/marathon/podDocument.ts'
import type { ActionKeys, ActionName } from '#model/actions/actions.ts'
import type { Action } from '#model/scenario/types.ts'
import { decideForceAlone } from '../cluster/force.ts'
import { isRollback } from '#facts/history/changes.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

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
  for (const { agent, framework, app } of launchFaultsAt(scenario.actions, at)) {
    const scope = { ...(agent && { agent }), ...(framework && { framework }), ...(app && { app }) }
    repairs.set(`launches ${JSON.stringify(scope)}`, { do: 'repairLaunches', ...scope })
  }
  return [...repairs.values()].toReversed()
}

/** Whether an update is being deployed, so that cancelling its deployment brings back the version before. */
export function canRollBack({ kind, counts, versions }: Workload, ordinal: number): boolean {
  const current = stepAt(counts, ordinal)
  const isUpdating =
    current?.presence === 'present' && current.deploying && stepAt(versions, ordinal)?.cause === 'update'
  return isUpdating && (kind === 'app' || kind === 'pod') && (current.old > 0 || current.running < current.wanted)
}

/** An app's or pod's definition in the form that a client sends, from the one that Marathon has printed. */
export function editableDefinition(printed: Fields): Fields {
  const { version: _version, versionInfo: _info, ...definition } = embeddedPod(printed) ?? printed
  return definition
}

/** The request that replaces the whole definition of an app or a pod. Keys that it omits get their defaults. */
export function replacementOf(
  { framework, id, kind }: Pick<Workload, 'framework' | 'id' | 'kind'>,
  definition: Fields,
): UntimedAction {
  if (kind === 'pod') return { ...podRequest({ ...definition, id }, id), framework }
  return { do: 'updateApp', framework, app: { ...definition, id }, replace: true }
}

/** The update that brings back an earlier definition, as Marathon has printed it, with a number of instances. */
export function updateToDefinition(framework: string, printed: Fields, instances: number): UntimedAction {
  const kind = embeddedPod(printed) ? 'pod' : 'app'
  const scale = kind === 'pod' ? { scaling: { kind: 'fixed', instances } } : { instances }
  const target = { framework, id: String(printed['id']), kind } as const
  return replacementOf(target, { ...editableDefinition(printed), ...scale })
}

/** Cancels the deployment of an app's last update, or undoes the update if that is over. A later scaling stays. */
export function rollbackOf(moment: TraceMoment, workload: Workload): UntimedAction | null {
  const { trace, ordinal } = moment
  const { id, framework, kind, versions, counts } = workload
  const version = stepAt(versions, ordinal)
  const current = stepAt(counts, ordinal)
  if (kind === 'process' || version?.cause !== 'update' || current?.presence !== 'present') return null
  const { wanted } = stepAt(counts, version.ordinal) ?? {}
  // After a scaling, the deployment under way is no longer that of the update.
  const isScaled = stepsUntil(counts, ordinal).some((step) => step.ordinal > version.ordinal && step.wanted !== wanted)
  if (!isScaled && canRollBack(workload, ordinal)) return { do: 'cancelDeployment', framework, app: id }
  const previous = asObject(appDefinitionAt(trace, framework, id, version.ordinal - 1))
  if (!previous || isRollback(version)) return null
  const update = updateToDefinition(framework, previous, isScaled ? current.wanted : Number(previous['instances']))
  return decideForceAlone(moment, update).request
}

/** Rollbacks of updates that are being deployed or have led to a crash loop, the newest first. */
export function rollbacksAt(
  moment: TraceMoment,
  workloads = workloadsUntil(historyOf(moment), moment.ordinal),
): readonly UntimedAction[] {
  const { ordinal } = moment
  const updateOrdinalOf = ({ versions }: Workload): number => stepAt(versions, ordinal)?.ordinal ?? -1
  return workloads
    .filter(({ versions }) => stepAt(versions, ordinal)?.cause === 'update')
    .sort((a, b) => updateOrdinalOf(b) - updateOrdinalOf(a))
    .filter((workload) => canRollBack(workload, ordinal) || keepsFailing(moment, workload))
    .flatMap((workload) => rollbackOf(moment, workload) ?? [])
}
