/** Health checks that an executor performs. Source: health_checker.cpp. */
import type { HealthCheckInfo } from '#model/messages/objects.ts'
import { recordCause, recordFailedCheck } from '../causes.ts'
import { type ExecutorApi, type SupervisedTask, timerNameOf } from './data.ts'
import type { TaskProcess } from './task.ts'

/**
 * Timer name of a series: one repeating chain of checks. A task starts with one series, and `resumeChecks` adds another
 * if the agent returns before the next check is due.
 */
function seriesTimer(api: ExecutorApi, task: SupervisedTask, series: number): string {
  const name = timerNameOf(api, task, 'healthCheck')
  return series === 0 ? name : `${name}/${series + 1}`
}

function armCheck(api: ExecutorApi, task: SupervisedTask, seconds: number, series = 0): void {
  const { taskId } = task.info
  task.healthTimerCount = Math.max(task.healthTimerCount, series + 1)
  const event = { type: 'healthCheck', taskId, series }
  api.startTimer(seriesTimer(api, task, series), Math.round(seconds * 1000), event, { isBackground: true })
}

export function startChecks(api: ExecutorApi, task: SupervisedTask): void {
  const { healthCheck } = task.info
  task.checkedSince = api.now
  if (healthCheck) armCheck(api, task, healthCheck.delaySeconds)
}

/**
 * Called when the agent has returned: checks every task at once. An earlier series whose next check is still due
 * continues in parallel. Source: default_executor.cpp, received; checker_process.cpp, pause, resume.
 */
export function resumeChecks(api: ExecutorApi): void {
  for (const task of api.data.tasks.values()) {
    if (!task.info.healthCheck || task.killed) continue
    let series = 0
    while (api.timerDueAt(seriesTimer(api, task, series)) !== null) series += 1
    armCheck(api, task, /* seconds */ 0, series)
  }
}

export function stopChecks(api: ExecutorApi, task: SupervisedTask): void {
  for (let series = 0; series < task.healthTimerCount; series += 1) api.cancelTimer(seriesTimer(api, task, series))
}

/** Whether the result of a check is reported, and whether the task must be killed. */
export type Verdict = 'silent' | 'healthy' | 'unhealthy' | 'kill'

/** Performs one check. Simplified: the response arrives without a delay. */
export function runHealthCheck(api: ExecutorApi, task: SupervisedTask, series: number): Verdict {
  const { healthCheck } = task.info
  if (!healthCheck || task.killed || isPaused(api)) return 'silent'
  armCheck(api, task, healthCheck.intervalSeconds, series)
  const process = api.contextOf(task.process) as TaskProcess | null
  const passes = process?.healthy === true && !healthCheck.unmapped
  noteProbe(api, task, passes)
  return passes ? countSuccess(task) : countFailure(api, task, healthCheck)
}

function noteProbe(api: ExecutorApi, task: SupervisedTask, passes: boolean): void {
  if (passes === task.hasPassedCheck) return
  task.hasPassedCheck = passes
  const about = { framework: api.data.input.framework, task: task.info.taskId }
  recordCause(api, { note: 'probe', ...about, by: 'executor', result: passes ? 'passed' : 'failed' })
}

/**
 * Whether checks are paused. Nested containers are checked through the agent, so they are not checked while the
 * executor is disconnected. Source: default_executor.cpp, disconnected.
 */
function isPaused(api: ExecutorApi): boolean {
  return api.data.traits.runsTaskGroups && api.stateOf(api.data.input.driver) !== 'subscribed'
}

/** The first success is reported, and the first one after failures. */
function countSuccess(task: SupervisedTask): Verdict {
  const shouldReport = task.awaitsFirstSuccess || task.consecutiveFailures > 0
  task.awaitsFirstSuccess = false
  task.consecutiveFailures = 0
  return shouldReport ? 'healthy' : 'silent'
}

/** Failures in the grace period before the first success do not count. */
function countFailure(api: ExecutorApi, task: SupervisedTask, limits: HealthCheckInfo): Verdict {
  const { gracePeriodSeconds, consecutiveFailures } = limits
  const inGrace = gracePeriodSeconds > 0 && api.now - task.checkedSince <= gracePeriodSeconds * 1000
  const isCounted = !(task.awaitsFirstSuccess && inGrace)
  if (isCounted) task.consecutiveFailures += 1
  recordFailedCheck(api, task.consecutiveFailures, {
    taskId: task.info.taskId,
    limit: Math.max(1, consecutiveFailures),
  })
  if (!isCounted) return 'silent'
  return task.consecutiveFailures >= consecutiveFailures ? 'kill' : 'unhealthy'
}
