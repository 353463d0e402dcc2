/** Marathon's snapshot of a large app lists only its oldest instances, while a deployment waits for the newest. */
import { listOf } from '#base/json.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { recordedStateAt } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** Null unless the task is launching or has yet to pass a check. */
function pendingInstanceOf(moment: TraceMoment, task: Task, hasHealthCheck: boolean): PlacedInstance | null {
  const step = stepAt(task.steps, moment.ordinal)
  if (!step || step.state === 'ended' || step.state === 'running' || step.stopping) return null
  const common = { task: task.id, instance: task.instance, agent: task.agent, isOutgoing: false }
  if (step.state === 'launching') return { ...common, stage: 'launching' }
  if (step.state === 'unhealthy') return { ...common, stage: 'running', lacks: 'health', failedHealthCheck: true }
  if (step.state !== 'checking') return null
  const isCheckingReadiness = recordedStateAt(moment, `${task.framework}/readiness:${task.id}`).state === 'checking'
  return { ...common, stage: 'running', lacks: hasHealthCheck && !isCheckingReadiness ? 'health' : 'readiness' }
}

/** Adds the unlisted instances of the newest version that are not serving yet, from the history. */
export function withUnlistedInstances(moment: TraceMoment, pending: PendingWorkload): PendingWorkload {
  const { kind, framework, appState, placed } = pending
  if (kind !== 'marathon' || !appState?.tasksOmitted) return pending
  const app = historyOf(moment).workload(appState.id, framework)
  if (!app) return pending
  const version = stepAt(app.versions, moment.ordinal)?.number
  const hasHealthCheck = app.kind === 'pod' || listOf(appState.app, 'healthChecks').length > 0
  // The containers of a pod share an instance.
  const seen = new Set(appState.tasks.map(({ instance }) => instance))
  const unlisted: PlacedInstance[] = []
  for (const task of app.tasks) {
    const found =
      task.version === version && !seen.has(task.instance) && pendingInstanceOf(moment, task, hasHealthCheck)
    if (!found) continue
    seen.add(task.instance)
    unlisted.push(found)
  }
  return { ...pending, placed: [...placed, ...unlisted] }
}
