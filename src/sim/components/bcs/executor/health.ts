/**
 * Health checks in the process executor of Tencent BCS, a Mesos framework. BCS' design describes them, but its real
 * code has none, so they are off if the scenario sets `asImplemented`. Only a task's first health check is used.
 *
 * The executor has a state machine, and so has each of its tasks. They call the functions here in this order:
 * 1. The task's machine calls `startChecking`, which sends the event `checkFrom` to the executor's machine.
 * 2. The executor's machine then calls `scheduleFirstCheck`, which sets a timer.
 * 3. Each time that timer fires, it calls `check`, and when the process answers, it calls `checked`.
 * Source: docs/reference/bcs.md#process-documents, #design-and-code.
 */
import type { CheckResult } from '#model/trace/causes.ts'
import type { SimEvent } from '../../../kernel/definition.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { recordCause, recordFailedCheck } from '../../causes.ts'
import { processId } from '../info.ts'
import { type ExecutorApi, ownTask, type TaskEntry, taskMachineId } from './data.ts'

/** Annotates the run's recording with what the checks of a task have found, if it has any. */
export function noteProbe(api: ExecutorApi, task: TaskEntry, result: CheckResult): void {
  if (task.process.healthChecks.length === 0 || api.data.asImplemented || task.notedProbe === result) return
  task.notedProbe = result
  recordCause(api, { note: 'probe', framework: api.data.input.framework, task: task.id, by: 'executor', result })
}

/** Runs whenever a task becomes RUNNING, but starts the checks only the first time, when `runningAt` is still 0. */
export function startChecking(api: ExecutorApi): void {
  const task = ownTask(api)
  const [definition] = task.process.healthChecks
  if (!definition || api.data.asImplemented || task.runningAt > 0) return
  task.runningAt = api.now
  const delayMs = definition.delaySeconds * 1000
  api.sendEvent(api.data.input.executorComponent, { type: 'checkFrom', task: task.id, delayMs })
}

export function scheduleFirstCheck(api: ExecutorApi, event: SimEvent): void {
  scheduleCheck(api, event['task'] as string, event['delayMs'] as number)
}

/** Sets the timer that calls `check` after one interval plus `delayMs`. */
function scheduleCheck(api: ExecutorApi, taskId: string, delayMs = 0): void {
  const intervalMs = (api.data.tasks.get(taskId)?.process.healthChecks[0]?.intervalSeconds ?? 0) * 1000
  api.startTimer(`healthCheck ${taskId}`, delayMs + intervalMs, { type: 'healthCheck', task: taskId })
}

/** Performs a check. It fails at once if the process has ended; the next check follows after the interval. */
export function check(api: ExecutorApi, event: SimEvent): void {
  const task = api.data.tasks.get(event['task'] as string)
  if (!task) return
  const to = processId(task.id)
  if (api.isUp(to)) api.send(to, 'healthCheck', { type: task.process.healthChecks[0]?.type ?? 'TCP' })
  else recordResult(api, task, /* healthy */ false)
  scheduleCheck(api, task.id)
}

export function checked(api: ExecutorApi, event: Received<'executor', 'checked'>): void {
  const { id, healthy } = event.body
  const task = api.data.tasks.get(id)
  if (task) recordResult(api, task, healthy)
}

/**
 * Records a result. Failures in the grace period before the first success do not count; too many consecutive failures
 * end the whole task group.
 */
function recordResult(api: ExecutorApi, task: TaskEntry, healthy: boolean): void {
  const [definition] = task.process.healthChecks
  if (!definition) return
  noteProbe(api, task, healthy ? 'passed' : 'failed')
  const inGrace = task.healthy === null && api.now - task.runningAt < definition.gracePeriodSeconds * 1000
  const limit = definition.consecutiveFailures > 0 ? definition.consecutiveFailures : null
  if (!healthy) recordFailedCheck(api, inGrace ? 0 : task.failures + 1, { taskId: task.id, limit })
  if (!healthy && inGrace) return
  const changed = task.healthy !== healthy
  task.healthy = healthy
  task.failures = healthy ? 0 : task.failures + 1
  // The event `again` makes the task send another status update.
  if (changed) api.sendEvent(taskMachineId(api.id, task.id), { type: 'again' })
  if (task.failures === limit) api.sendEvent(api.id, { type: 'unhealthy' })
}
