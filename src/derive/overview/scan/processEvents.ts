/**
 * Adds what happens to a task's OS process to the Overview's chapters (episodes of a run). Most of these events come
 * from Tencent's framework BCS, in which a daemon on each agent downloads, starts and stops the processes.
 * `ordinal` is the index of the trace record being read, and `machine` the id of the state machine that it changes.
 */
import { hasEnded } from '../facts.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { TaskEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addTaskEvent } from './taskEvents.ts'

/** `address` is the task's id, alone or as `task:ID` or `process:ID`. */
export function scanProcessEvent(scan: Scan, ordinal: number, address: string, kind: TaskEventKind): void {
  const tasks = scan.history.tasksWithId(address.slice(address.indexOf(':') + 1), ordinal)
  // If several tasks have the id, we prefer one that is being killed, and else take the newest.
  const task = tasks.findLast((candidate) => scan.taskLog(candidate).killOrdinals !== null) ?? tasks.at(-1)
  if (!task) return
  // An orphan is a process that the BCS daemon starts although its task has already ended.
  if (kind === 'daemonStarts' && hasEnded(task, ordinal)) addTaskEvent(scan, { ordinal, kind: 'orphan', task })
  else if (kind === 'daemonStarts' || kind === 'download') addLaunchEvent(scan, { ordinal, kind, task })
  else addTaskEvent(scan, { ordinal, kind, task }, findCauseChapter(scan, task, ordinal))
}

/** The BCS daemon downloads the package of a process. Its state machine for that is `daemon:AGENT/process:ID`. */
export function scanDownload(scan: Scan, ordinal: number): void {
  const machine = scan.trace.machineAt(ordinal)
  scanProcessEvent(scan, ordinal, machine.slice(machine.lastIndexOf('/') + 1), 'download')
}

/** A BCS process has ended. We show that only if it exited by itself, when the timer for its run time (`run`) fired. */
export function scanProcessExit(scan: Scan, ordinal: number): void {
  const machine = scan.trace.machineAt(ordinal)
  const trigger = scan.trace.nameAt(ordinal)
  if (machine.startsWith('process:') && trigger === 'run') scanProcessEvent(scan, ordinal, machine, 'processExits')
}
