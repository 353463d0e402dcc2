/** How every executor kills a task: SIGTERM, a grace period, SIGKILL. */
import { NANOS_PER_MS } from '#base/units.ts'
import type { KillPolicy } from '#model/messages/executorBodies.ts'
import type { Effect } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { type ExecutorApi, SupervisedTask, timerNameOf, withTask } from './data.ts'
import { stopChecks } from './health.ts'
import { sendStatus } from './supervise.ts'

/** Source: launcher/executor.cpp, kill; default_executor.cpp, kill. */
const KILL_GRACE_MS = 3000

/**
 * Sends SIGTERM, and SIGKILL after the grace period. TASK_KILLING is sent first if the framework supports it,
 * unless the task has exceeded its max_completion_time (`exceededMaxTime`). Runs once per task.
 */
export function kill(api: ExecutorApi, task: SupervisedTask, graceMs: number): void {
  const { taskId } = task.info
  if (task.killed) return
  task.killed = true
  stopChecks(api, task)
  api.cancelTimer(timerNameOf(api, task, 'maxCompletionTime'))
  if (!task.exceededMaxTime && api.data.input.frameworkInfo.capabilities.includes('TASK_KILLING_STATE'))
    sendStatus(api, taskId, 'TASK_KILLING')
  api.send(task.process, 'SIGTERM', {})
  task.sigtermAt = api.now
  scheduleSigkill(api, task, graceMs)
}

function scheduleSigkill(api: ExecutorApi, task: SupervisedTask, leftMs: number): void {
  task.sigkillAt = api.now + leftMs
  api.startTimer(timerNameOf(api, task, 'killGrace'), leftMs, { type: 'killGrace', taskId: task.info.taskId })
}

export function sendSigkill(api: ExecutorApi, task: SupervisedTask): void {
  api.send(task.process, 'SIGKILL', {})
}

/** Kills a task that exceeded its time, without a grace period. It counts as failed. */
export function killOverdue(api: ExecutorApi, task: SupervisedTask): void {
  if (task.killed) return
  task.exceededMaxTime = true
  kill(api, task, /* graceMs */ 0)
}

/**
 * Handles a second kill, which can only shorten the time until SIGKILL. Its grace period counts from the first kill or,
 * for another `docker stop`, from now. Source: launcher/executor.cpp, kill; docker/executor.cpp, _killTask.
 */
export function shortenGrace(api: ExecutorApi, task: SupervisedTask, graceMs: number): void {
  const since = api.data.traits.docker ? api.now : task.sigtermAt
  if (since + graceMs < task.sigkillAt) scheduleSigkill(api, task, Math.max(0, since + graceMs - api.now))
}

/**
 * Grace period of a kill: that of the KILL, else the task's, else the executor's. For a Docker container the default is
 * the longer of the executor's shutdown grace period and `docker_stop_timeout`, in whole seconds. Source:
 * launcher/docker_executor.cpp, main; docker/executor.cpp, killTask; docker.cpp, stop.
 */
export function killGraceMs(api: ExecutorApi, task: SupervisedTask, killPolicy?: KillPolicy): number {
  const { traits, input } = api.data
  const policy = killPolicy ?? task.info.killPolicy
  const policyMs = policy && Math.ceil(policy.gracePeriod / NANOS_PER_MS)
  if (!traits.docker) return policyMs ?? KILL_GRACE_MS
  return truncateToSeconds(policyMs ?? Math.max(input.shutdownGraceMs, input.dockerStopTimeoutMs))
}

/**
 * Grace period of a kill that the executor itself decides. An executor of task groups ignores the kill policy then.
 * Source: default_executor.cpp, kill.
 */
export function selfKillGraceMs(api: ExecutorApi, task: SupervisedTask): number {
  return api.data.traits.runsTaskGroups ? KILL_GRACE_MS : killGraceMs(api, task)
}

export function truncateToSeconds(ms: number): number {
  return Math.trunc(ms / 1000) * 1000
}

/** The effect of a KILL in an executor of one task: `act` gets that task and the grace period. */
export function onKill(act: (api: ExecutorApi, task: SupervisedTask, graceMs: number) => void): Effect<ExecutorApi> {
  const effect = withTask((api, task, { body }: Received<'executor', 'killTask'>) =>
    act(api, task, killGraceMs(api, task, body.killPolicy)),
  )
  return on('killTask', effect)
}
