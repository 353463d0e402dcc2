/**
 * Garbage-collects the sandboxes of ended executors after `--gc_delay`, or earlier by `--gc_disk_headroom`. Source:
 * slave.cpp, removeExecutor, gc.cpp. Simplified: one sandbox per executor, and the disk counts as empty.
 */
import type { SimEvent } from '../../kernel/definition.ts'
import type { AgentApi, ExecutorEntry } from './data.ts'
import { agentDisk } from './disk.ts'

/** Periodic timers, so that removing sandboxes does not keep a run going. */
const HOUSEKEEPING = { periodic: true }

const timerOf = (key: string): string => `gcDelay ${key}`

function arm(api: AgentApi, key: string, due: number): void {
  agentDisk(api).sandboxes[key] = due
  api.sendEvent(api.data.spec.id, { type: 'sandboxLeft', key, delayMs: Math.max(0, due - api.now) })
}

/** Schedules the removal of a removed executor's sandbox. */
export function scheduleSandboxGc(api: AgentApi, { key }: ExecutorEntry): void {
  arm(api, key, api.now + api.data.spec.flags.gcDelayMs)
}

/** Arms the timer on the agent's own machine, whichever machine requested it. */
export function scheduleRemoval(api: AgentApi, event: SimEvent): void {
  const key = event['key'] as string
  api.startTimer(timerOf(key), event['delayMs'] as number, { type: 'gcDelay', key }, HOUSEKEEPING)
}

/** Keeps the sandbox of a new executor with the same key. */
export function unscheduleRemoval(api: AgentApi, key: string): void {
  const { sandboxes } = agentDisk(api)
  if (sandboxes[key] === undefined) return
  delete sandboxes[key]
  api.cancelTimer(timerOf(key))
}

export function removeSandbox(api: AgentApi, event: SimEvent): void {
  delete agentDisk(api).sandboxes[event['key'] as string]
}

/** Removes sandboxes that are old enough for the free disk space. Source: slave.cpp, _checkDiskUsage, age. */
export function watchDisk(api: AgentApi): void {
  const { gcDelayMs, gcDiskHeadroom, diskWatchIntervalMs } = api.data.spec.flags
  const { sandboxes } = agentDisk(api)
  for (const [key, due] of Object.entries(sandboxes))
    if (due - api.now <= gcDelayMs * gcDiskHeadroom) unscheduleRemoval(api, key)
  api.startTimer('diskWatchInterval', diskWatchIntervalMs, { type: 'diskWatchInterval' }, HOUSEKEEPING)
}

/** Schedules the removals again after a restart of the agent. */
export function recoverSandboxes(api: AgentApi): void {
  for (const [key, due] of Object.entries(agentDisk(api).sandboxes)) arm(api, key, due)
}
