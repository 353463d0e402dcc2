/** A scheduler's snapshot of a large app lists only its oldest instances. The history supplies the others. */
import { listOf } from '#base/json.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { EndCause, LiveStep, Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { AppSnapshot } from '../trace/seriesIndex.ts'
import { recordedStateAt, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** How many of the `serving` instances, which are corrected for the listed ones only, are dead or cut off. */
export function countUnlistedLosses(moment: TraceMoment, { framework, point }: AppSnapshot, serving: number): number {
  // A trial run may list no instance at all, and is then not corrected.
  if (point.tasksOmitted === 0 || point.tasks.length === 0) return 0
  const counts = stepAt(historyOf(moment).workload(point.id, framework)?.counts ?? [], moment.ordinal)
  const hasLosses = counts && (counts.unconfirmed > 0 || serving < (point.serving ?? point.running))
  return hasLosses ? Math.max(0, serving - counts.confirmedRunning - counts.draining) : 0
}

/** After these stops the instance is still wanted, and gets a new task. */
const RELAUNCH_CAUSES = new Set<EndCause>(['health', 'overdue', 'drain', 'maintenance', 'sibling'])

type Condition = Omit<PlacedInstance, 'task' | 'agent' | 'isOutgoing'>

/** Null if no cause of a wait can count the task. */
function conditionOf(moment: TraceMoment, pending: PendingWorkload, task: Task, step: LiveStep): Condition | null {
  const { kind, appState, placed, isStuck } = pending
  if (step.state === 'unreachable') {
    // The scheduler treats the instances of one unreachable agent alike.
    const peer = placed.find(({ agent }) => agent === task.agent)
    return peer && unreachableSince(moment, task.agent) !== null ? peer : null
  }
  if (step.stopping) return { stage: kind === 'bcs' ? 'stopping' : 'running' }
  if (step.state === 'launching') return { stage: 'launching' }
  if (step.state === 'running' || kind === 'bcs') return step.discrepancy || isStuck ? { stage: 'running' } : null
  if (step.state === 'unhealthy') return { stage: 'running', lacks: 'health', failedHealthCheck: true }
  if (step.state !== 'checking') return null
  const hasHealthCheck = task.workload.kind === 'pod' || listOf(appState?.app, 'healthChecks').length > 0
  const isCheckingReadiness = recordedStateAt(moment, `${task.framework}/readiness:${task.id}`).state === 'checking'
  return { stage: 'running', lacks: hasHealthCheck && !isCheckingReadiness ? 'health' : 'readiness' }
}

/** Adds the unlisted instances that are starting, stopping, dead or out of reach. */
export function withUnlistedInstances(moment: TraceMoment, pending: PendingWorkload): PendingWorkload {
  const { framework, appState, placed, endsMissedByMaster = [] } = pending
  if (!appState?.tasksOmitted) return pending
  const app = historyOf(moment).workload(appState.id, framework)
  if (!app) return pending
  const version = stepAt(app.versions, moment.ordinal)?.number
  // The containers of a pod share an instance.
  const seen = new Set(appState.tasks.map(({ instance }) => instance))
  const [all, missed] = [[...placed], [...endsMissedByMaster]]
  for (const task of app.tasks) {
    const step = stepAt(task.steps, moment.ordinal)
    if (!step || step.state === 'ended') continue
    const { id, instance, agent } = task
    const condition = conditionOf(moment, pending, task, step)
    if (!condition || seen.has(instance)) continue
    seen.add(instance)
    const isOutgoing = task.version !== version || (step.stopping !== null && !RELAUNCH_CAUSES.has(step.stopping))
    const found = { ...condition, task: id, instance, agent, isOutgoing }
    all.push(found)
    const hasDiedServing = step.state === 'running' && step.discrepancy === 'dead' && !isOutgoing
    if (hasDiedServing && unreachableSince(moment, agent) === null) missed.push(found)
  }
  return { ...pending, placed: all, endsMissedByMaster: missed }
}
