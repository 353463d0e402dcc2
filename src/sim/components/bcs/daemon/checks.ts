/**
 * The periodic check in which BCS' per-host daemon looks for the users' processes that it started. Source:
 * docs/reference/bcs.md#checking-a-process.
 */
import { processId } from '../info.ts'
import { type DaemonApi, processMachineId, type ProcessEntry, statusOf, unixSeconds } from './data.ts'

export const CHECK_INTERVAL_MS = 5000

/**
 * An executor that is silent this long counts as ended (ProcessHeartBeatPeriodSeconds). BCS' real code has this check
 * commented out. Source: docs/reference/bcs.md#shutdown-while-staging, #design-and-code.
 */
const HEARTBEAT_SECONDS = 600

/**
 * Whether the daemon finds the process through its pid file. The real code of BCS (`asImplemented`) cannot parse a pid
 * followed by a newline.
 */
export function isRunning(api: DaemonApi, { info }: ProcessEntry): boolean {
  const unreadable = api.data.asImplemented && info.behaviour.pidFileNewline
  return !unreadable && api.isUp(processId(info.id))
}

/** Arms the next check. While all processes are stopped, its timer does not keep the simulation going. */
export function armCheck(api: DaemonApi, delayMs = CHECK_INTERVAL_MS): void {
  const isIdle = [...api.data.processes.keys()].every((id) => statusOf(api, id) === 'stopped')
  api.startTimer('checkInterval', delayMs, { type: 'checkInterval' }, { isBackground: isIdle })
}

function hasMissedHeartbeats(api: DaemonApi, entry: ProcessEntry): boolean {
  return !api.data.asImplemented && unixSeconds(api) - entry.executorHeartBeatTime > HEARTBEAT_SECONDS
}

/** Handles a process whose executor has ended: deletes it if it is stopped, else stops it. */
function cleanUp(api: DaemonApi, { info }: ProcessEntry): void {
  const machine = processMachineId(api, info.id)
  if (statusOf(api, info.id) === 'stopped') api.sendEvent(machine, { type: 'delete' })
  else api.sendEvent(machine, { type: 'stop', timeout: info.stopTimeout, replyTo: null })
}

/** Checks all processes in sequence. */
export function checkAll(api: DaemonApi): void {
  for (const [id, entry] of api.data.processes) {
    if (hasMissedHeartbeats(api, entry)) {
      cleanUp(api, entry)
      continue
    }
    const inGrace = unixSeconds(api) - entry.lastStartTime < entry.info.startGracePeriod
    const found = isRunning(api, entry)
    const messageIfMissing = `process ${id} is done`
    api.sendEvent(processMachineId(api, id), { type: 'check', inGrace, found, message: messageIfMissing })
  }
  armCheck(api)
}
