/**
 * Kills in flight: a limited number at a time, each repeated until the task has ended or is unreachable. Mesos does the
 * rest (SIGTERM, then SIGKILL). Source: KillServiceActor.scala; docs/reference/marathon.md#killing.
 */
import { setupMachine } from '../define.ts'
import { isLive } from './conditions.ts'
import { type MarathonApi, type MarathonData, endMachine, subjectIdOf } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { unfinishedTaskIds } from './podState.ts'
import type { KilledAge, KillReason, UpgradeTrigger } from '#model/trace/causes.ts'
import { recordCause } from '../causes.ts'

/** The kill of one task. It waits while `killChunkSize` kills are unanswered, then is sent repeatedly. */
export const killMachine = setupMachine<typeof KILL_EFFECTS>().createMachine({
  id: 'kill',
  initial: 'queued',
  states: {
    queued: { on: { issue: { target: 'issued', actions: 'sendKill' } } },
    issued: { on: { killRetry: { actions: 'sendKill' } } },
    done: { type: 'final' },
  },
  on: { taskEnded: '.done' },
})

function killMachineId(data: MarathonData, taskId: string): string {
  return `${data.id}/kill:${taskId}`
}

/** Records why the task of an instance is to end. The first reason counts. */
export function noteKillReason(
  api: MarathonApi,
  { task }: InstanceRecord,
  reason: KillReason,
  details?: { readonly trigger: UpgradeTrigger } | { readonly age: KilledAge },
): void {
  const about = { framework: api.data.framework, reason, ...details }
  for (const id of task ? unfinishedTaskIds(task) : []) recordCause(api, { note: 'kill', task: id, ...about })
}

/** Kills an instance's task, or a pod's unfinished tasks. A kill in flight is not repeated here. */
export function killTask(api: MarathonApi, { task }: InstanceRecord): void {
  for (const id of task ? unfinishedTaskIds(task) : []) killById(api, id)
}

/** Takes over the kills of an earlier leader. The driver is not connected yet, so only their retries reach Mesos. */
export function resumeKills(api: MarathonApi): void {
  for (const instance of api.data.store.instances.values())
    if (instance.goal !== 'Running' && isLive(instance)) killTask(api, instance)
}

/** Kills a task that belongs to no instance any more. */
export function killUnknown(api: MarathonApi, taskId: string): void {
  recordCause(api, { note: 'kill', framework: api.data.framework, task: taskId, reason: 'givenUp' })
  killById(api, taskId)
}

function killById(api: MarathonApi, taskId: string): void {
  const { data } = api
  if (data.queuedKills.has(taskId) || data.killsInFlight.has(taskId)) return
  data.queuedKills.add(taskId)
  api.spawn('marathon/kill', killMachineId(data, taskId), /* input */ null)
  issueKills(api)
}

function issueKills(api: MarathonApi): void {
  const { data } = api
  for (const taskId of data.queuedKills) {
    if (data.killsInFlight.size >= data.spec.flags.killChunkSize) return
    data.queuedKills.delete(taskId)
    data.killsInFlight.add(taskId)
    api.sendEvent(killMachineId(data, taskId), { type: 'issue' })
  }
}

/** Called when the task has ended or is unknown. */
export function finishKill(api: MarathonApi, taskId: string): void {
  const { data } = api
  const wasBeingKilled = data.killsInFlight.delete(taskId) || data.queuedKills.delete(taskId)
  if (!wasBeingKilled) return
  endMachine(api, killMachineId(data, taskId), 'taskEnded')
  issueKills(api)
}

/** Ends the kills of an instance that has become unreachable. If it returns and is still wanted, it lives on. */
export function abandonKills(api: MarathonApi, { task, goal }: InstanceRecord): void {
  const { framework, killsInFlight, queuedKills } = api.data
  for (const id of task ? unfinishedTaskIds(task) : []) {
    if (!killsInFlight.has(id) && !queuedKills.has(id)) continue
    finishKill(api, id)
    if (goal === 'Running') recordCause(api, { note: 'killAbandoned', framework, task: id })
  }
}

/** Time after the launch timeout in which Marathon's periodic check notices it, and a kill or its retry succeeds. */
const OVERDUE_KILL_MS = 30_000

/** Whether an instance is launching that Marathon may yet replace for taking too long. */
export function awaitsLaunchTimeout(
  { launchingInstances, store, spec: { flags } }: MarathonData,
  now: number,
): boolean {
  const latestMs = Math.max(flags.taskLaunchConfirmTimeoutMs, flags.taskLaunchTimeoutMs) + OVERDUE_KILL_MS
  for (const id of launchingInstances)
    if (now <= (store.instances.get(id)?.task?.stagedAt ?? -Infinity) + latestMs) return true
  return false
}

export const KILL_EFFECTS = {
  sendKill: (api: MarathonApi) => {
    const { driver, spec, launchingInstances } = api.data
    api.send(driver, 'killTask', { taskId: subjectIdOf(api.id) }) // The inverse of `killMachineId`.
    // An agent that never got a task may ignore its kill forever. Those retries must not keep the run from ending.
    const isBackground = launchingInstances.size > 0 && !awaitsLaunchTimeout(api.data, api.now)
    api.startTimer('killRetry', spec.flags.killRetryTimeoutMs, { type: 'killRetry' }, { isBackground })
  },
}
