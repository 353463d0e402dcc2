/**
 * Whether one of Marathon's periodic jobs (`timers.ts`) is still going to change an instance. Only the end of a run
 * depends on this, so it may read the master's state, which Marathon itself cannot.
 */
import { isTerminal } from '#model/taskState.ts'
import type { NetworkView } from '../../kernel/definition.ts'
import type { MasterData } from '../master/data.ts'
import { isLaunchingOrRunning, isTerminalCondition } from './conditions.ts'
import { isInDeployment, type MarathonData } from './data.ts'
import { awaitsLaunchTimeout } from './kills.ts'
import { awaitsCheck, awaitsUnhealthyKill } from './pendingChecks.ts'
import { unfinishedTaskIds } from './podState.ts'
import { activeOrScheduledInstances } from './scale.ts'
import type { InstanceRecord } from './store.ts'
import { isImportedPod } from './updates.ts'

export function awaitsTimer(data: MarathonData, view: NetworkView): boolean {
  if (awaitsCheck(data, view)) return true
  const master = view.dataOf('master') as MasterData | null
  const isConnected = master !== null && view.areConnected(data.driver, 'master')
  if (awaitsUnhealthyKill(data, view, isConnected)) return true
  if (!isConnected) return false
  return (
    awaitsLaunchTimeout(data, view.now) ||
    data.unusedReservations.size > 0 ||
    awaitsScaling(data) ||
    awaitsReconciliation(data, master)
  )
}

/** An app has too few or too many instances, or an inactive one may be blocking its replacement until it is expunged. */
function awaitsScaling(data: MarathonData): boolean {
  const { apps, instances } = data.store
  for (const [id, { app }] of apps)
    if (!isInDeployment(data, id) && activeOrScheduledInstances(data, id).length !== app.instances) return true
  return [...data.inactiveInstances].some((id) => {
    const app = instances.get(id)?.spec.app
    if (!app || app.constraints.length === 0) return false
    return activeOrScheduledInstances(data, app.id).some(({ condition }) => condition === 'Scheduled')
  })
}

/** Marathon replaces an unreachable instance only when a reconciliation reports it as unreachable again. */
function awaitsReplacement({ condition, goal, spec }: InstanceRecord): boolean {
  return condition === 'Unreachable' && goal === 'Running' && spec.app.unreachableStrategy !== 'disabled'
}

/** Whether the master's answer to a reconciliation would differ from what Marathon has stored. */
function awaitsReconciliation({ store }: MarathonData, master: MasterData): boolean {
  const tasks = master.frameworks.get(store.frameworkId ?? '')?.tasks
  if (!tasks) return false
  const known = new Set<string>()
  for (const instance of store.instances.values()) {
    const { task, condition, spec, unreachableSinceMs } = instance
    if (!task || isTerminalCondition(condition)) continue
    const ids = unfinishedTaskIds(task)
    for (const id of ids) known.add(id)
    if (task.state === null || !store.apps.has(spec.app.id)) continue
    const isStale =
      unreachableSinceMs === null
        ? ids.some((id) => isTerminal(tasks.get(id)?.state ?? 'TASK_GONE'))
        : !master.unreachable.has(task.placement.slaveId)
    if (isStale || awaitsReplacement(instance)) return true
  }
  return [...tasks].some(
    ([id, { state }]) => !known.has(id) && isLaunchingOrRunning(state) && !isImportedPod(store, id),
  )
}
