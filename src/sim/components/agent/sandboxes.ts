/**
 * Garbage-collects the sandboxes of ended executors after `--gc_delay`, or earlier by `--gc_disk_headroom`. A sandbox
 * is simulated only as an entry of `sandboxes` on the agent's disk: its executor's key, and the time of its removal.
 * Source: slave.cpp, removeExecutor, gc.cpp. Simplified: one sandbox per executor, and the disk counts as empty.
 */
import type { SimEvent, TimerOptions } from '../../kernel/definition.ts'
import type { AgentApi, ExecutorEntry } from './data.ts'
import { agentDisk } from './disk.ts'

/** Removing sandboxes does not keep an otherwise idle simulation going. */
const HOUSEKEEPING: TimerOptions = { isBackground: true }

const timerOf = (executorKey: string): string => `gcDelay ${executorKey}`

/**
 * Stores when a sandbox is due. A timer dies with the state machine that started it, and this one must outlive the
 * executor's machine. So we send `sandboxLeft` to the agent's machine, which then calls `startGcTimer`.
 */
function scheduleGcAt(api: AgentApi, executorKey: string, dueAt: number): void {
  agentDisk(api).sandboxes[executorKey] = dueAt
  api.sendEvent(api.data.spec.id, { type: 'sandboxLeft', executorKey, delayMs: Math.max(0, dueAt - api.now) })
}

/** Schedules the removal of a removed executor's sandbox. */
export function scheduleSandboxGc(api: AgentApi, executor: ExecutorEntry): void {
  scheduleGcAt(api, executor.key, api.now + api.data.spec.flags.gcDelayMs)
}

export function startGcTimer(api: AgentApi, event: SimEvent): void {
  const executorKey = event['executorKey'] as string
  api.startTimer(timerOf(executorKey), event['delayMs'] as number, { type: 'gcDelay', executorKey }, HOUSEKEEPING)
}

/** Drops a sandbox's entry and timer: the sandbox was removed early, or a new executor has its key. */
export function forgetSandbox(api: AgentApi, executorKey: string): void {
  const { sandboxes } = agentDisk(api)
  if (sandboxes[executorKey] === undefined) return
  delete sandboxes[executorKey]
  api.cancelTimer(timerOf(executorKey))
}

/** Handles the timer `gcDelay`. */
export function removeSandbox(api: AgentApi, event: SimEvent): void {
  delete agentDisk(api).sandboxes[event['executorKey'] as string]
}

/** Removes sandboxes early, once at most gc_delay × headroom is left. Source: slave.cpp, _checkDiskUsage, age. */
export function watchDisk(api: AgentApi): void {
  const { gcDelayMs, gcDiskHeadroom, diskWatchIntervalMs } = api.data.spec.flags
  for (const [executorKey, dueAt] of Object.entries(agentDisk(api).sandboxes))
    if (dueAt - api.now <= gcDelayMs * gcDiskHeadroom) forgetSandbox(api, executorKey)
  api.startTimer('diskWatchInterval', diskWatchIntervalMs, { type: 'diskWatchInterval' }, HOUSEKEEPING)
}

/** Schedules the removals again after a restart of the agent. */
export function recoverSandboxes(api: AgentApi): void {
  for (const [executorKey, dueAt] of Object.entries(agentDisk(api).sandboxes)) scheduleGcAt(api, executorKey, dueAt)
}
