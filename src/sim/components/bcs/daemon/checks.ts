/** The daemon's periodic check of all its processes. Source: docs/reference/bcs.md#checking-a-process. */
import { processId } from '../info.ts'
import { type DaemonApi, machineOf, type ProcessBook, statusOf, unixSeconds } from './books.ts'

export const CHECK_INTERVAL_MS = 5000

/**
 * ProcessHeartBeatPeriodSeconds: defined in the code of BCS, but its use is commented out. Source:
 * docs/reference/bcs.md#shutdown-while-staging, #design-and-code.
 */
const HEARTBEAT_SECONDS = 600

/**
 * Looks for the process of the pid file by the name of its executable. The code of BCS cannot parse a number followed
 * by a newline.
 */
export function isRunning(api: DaemonApi, { info }: ProcessBook): boolean {
  const unreadable = api.books.asImplemented && info.behaviour.pidFileNewline
  return !unreadable && api.isUp(processId(info.id))
}

/** Arms the next check. Without running processes the timer is periodic, so that it does not keep the run going. */
export function armCheck(api: DaemonApi, delayMs = CHECK_INTERVAL_MS): void {
  const isIdle = [...api.books.processes.keys()].every((id) => statusOf(api, id) === 'stopped')
  api.arm('checkInterval', delayMs, { type: 'checkInterval' }, { periodic: isIdle })
}

function isSilent(api: DaemonApi, book: ProcessBook): boolean {
  return !api.books.asImplemented && unixSeconds(api) - book.executorHeartBeatTime > HEARTBEAT_SECONDS
}

/** Handles a process whose executor has ended: deletes it if it is stopped, else stops it. */
function cleanUp(api: DaemonApi, { info }: ProcessBook): void {
  const machine = machineOf(api, info.id)
  if (!api.step(machine, { type: 'delete' }))
    api.step(machine, { type: 'stop', timeout: info.stopTimeout, waiting: null })
}

/** Checks all processes in sequence. */
export function checkAll(api: DaemonApi): void {
  for (const [id, book] of api.books.processes) {
    if (isSilent(api, book)) {
      cleanUp(api, book)
      continue
    }
    const inGrace = unixSeconds(api) - book.lastStartTime < book.info.startGracePeriod
    const found = isRunning(api, book)
    const message = `process ${id} is done`
    api.step(machineOf(api, id), { type: 'check', inGrace, found, message })
  }
  armCheck(api)
}
