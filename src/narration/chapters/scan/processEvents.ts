/**
 * Adds what happens to a task's OS process to the Overview's chapters (episodes of a run). Most of these events come
 * from Tencent's framework BCS, in which a daemon on each agent downloads, starts and stops the processes.
 * `ordinal` is the index of the trace record being read, and `machine` the id of the state machine that it changes.
 */
import { memberAt } from '#base/json.ts'
import type { Task } from '#facts/history/types.ts'
import { hasEnded } from '../facts.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { TaskEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addTaskEvent } from './taskEvents.ts'

/** If several tasks have the id, we prefer one that is being killed, and else take the newest. */
function taskWithId(scan: Scan, ordinal: number, id: string): Task | undefined {
  const tasks = scan.history.tasksWithId(id, ordinal)
  return tasks.findLast((candidate) => scan.taskLog(candidate).killOrdinals !== null) ?? tasks.at(-1)
}

/** After a time limit, SIGKILL follows SIGTERM at once, whether or not the process would have stopped. */
function hadNoGracePeriod(scan: Scan, sigkill: number): boolean {
  const graceStart = scan.causes.causeOf(scan.causes.causeOf(sigkill))
  return scan.trace.nameAt(scan.causes.causeOf(graceStart)).startsWith('maxCompletionTime')
}

/** `address` is `task:ID` or `process:ID`. */
export function scanProcessEvent(scan: Scan, ordinal: number, address: string, kind: TaskEventKind): void {
  const task = taskWithId(scan, ordinal, address.slice(address.indexOf(':') + 1))
  if (!task || (kind === 'sigkill' && hadNoGracePeriod(scan, ordinal))) return
  // An orphan is a process that the BCS daemon starts although its task has already ended.
  if (kind === 'daemonStarts' && hasEnded(task, ordinal)) addTaskEvent(scan, { ordinal, kind: 'orphan', task })
  else if (kind === 'daemonStarts' || kind === 'download') addLaunchEvent(scan, { ordinal, kind, task })
  else addTaskEvent(scan, { ordinal, kind, task }, findCauseChapter(scan, task, ordinal))
}

/** The executor passes a RELOAD or RESTART on to the daemon. */
export function scanDaemonCommand(scan: Scan, ordinal: number): void {
  const task = taskWithId(scan, ordinal, scan.trace.bodyString(ordinal, 'id') ?? '')
  if (task)
    addTaskEvent(
      scan,
      { ordinal, kind: 'daemonAsked', task, messages: [ordinal] },
      findCauseChapter(scan, task, ordinal),
    )
}

export function scanHandOver(scan: Scan, ordinal: number): void {
  const task = taskWithId(scan, ordinal, String(memberAt(scan.trace.body(ordinal), ['process', 'id'])))
  if (task) addLaunchEvent(scan, { ordinal, kind: 'handOver', task, messages: [ordinal] })
}

/** An executor polls every second for as long as it lives, so only its first poll gets a row. */
export function scanPoll(scan: Scan, ordinal: number): void {
  const task = taskWithId(scan, ordinal, scan.trace.bodyString(ordinal, 'id') ?? '')
  if (!task || scan.taskLog(task).polling !== null || hasEnded(task, ordinal)) return
  scan.taskLog(task).polling = 'asked'
  addLaunchEvent(scan, { ordinal, kind: 'poll', task, messages: [ordinal] })
}

/** Called for every answer with the status 200. */
export function scanPollAnswer(scan: Scan, ordinal: number): void {
  const { trace } = scan
  if (!trace.fromAt(ordinal).startsWith('daemon:')) return
  const task = taskWithId(scan, ordinal, trace.bodyString(ordinal, 'id') ?? '')
  if (!task || scan.taskLog(task).polling !== 'asked' || hasEnded(task, ordinal)) return
  if (memberAt(trace.body(ordinal), ['data', 'status']) !== 'running') return
  scan.taskLog(task).polling = 'answered'
  addLaunchEvent(scan, { ordinal, kind: 'pollAnswer', task, messages: [ordinal] })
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
