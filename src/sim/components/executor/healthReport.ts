/** Runs a task's health check and reports its result. Source: launcher/executor.cpp, taskHealthUpdated. */
import type { SimEvent } from '../../kernel/definition.ts'
import type { ExecutorApi, SupervisedTask } from './data.ts'
import { runHealthCheck } from './health.ts'
import { sendStatus } from './supervise.ts'
import { killGraceMs, kill } from './kill.ts'

const REASON = 'REASON_TASK_HEALTH_CHECK_STATUS_UPDATED'

/** Sends TASK_RUNNING again with the new health. After too many consecutive failures the task is killed. */
export function checkHealth(api: ExecutorApi, task: SupervisedTask, event: SimEvent): void {
  const verdict = runHealthCheck(api, task, event['series'] as number)
  if (verdict === 'silent') return
  const { taskId } = task.info
  sendStatus(api, taskId, 'TASK_RUNNING', { reason: REASON, healthy: verdict === 'healthy' })
  if (verdict !== 'kill') return
  task.unhealthy = true
  api.data.hasKilledUnhealthyTask = true
  kill(api, task, killGraceMs(api, task))
  api.sendEvent(api.id, { type: 'unhealthy', taskId })
}
