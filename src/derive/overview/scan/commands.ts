/**
 * Sorts kills, and the commands with which BCS controls its processes, into the Overview's chapters. A command travels
 * scheduler → master → agent → executor. Its first message creates the event, and the later ones are appended to that
 * event's list of messages. `ordinal` is the index of the trace record being read.
 */
import { stateChangeAt } from '../../history/records.ts'
import { hasEnded } from '../facts.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { findFaultChapter } from './faults.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addTaskEvent } from './taskEvents.ts'
import { addressedTasks, tasksOfExecutorMachine } from './tasks.ts'

function appendIfNextHop(scan: Scan, messages: number[] | null, ordinal: number): void {
  const last = messages?.at(-1)
  if (last !== undefined && scan.receiverOf(last) === scan.senderOf(ordinal)) messages?.push(ordinal)
}

/** A KILL or a SHUTDOWN, on any part of its way. */
export function scanKill(scan: Scan, ordinal: number): void {
  for (const task of addressedTasks(scan, ordinal)) {
    const log = scan.taskLog(task)
    if (scan.receiverOf(ordinal) === 'master') {
      const kind = log.killMessages ? 'killAgain' : 'kill'
      log.killMessages = [ordinal]
      addTaskEvent(scan, { ordinal, kind, messages: log.killMessages, task }, findFaultChapter(scan, task, ordinal))
    } else appendIfNextHop(scan, log.killMessages, ordinal)
  }
}

/** BCS sends RELOAD and RESTART as framework messages. */
export function scanFrameworkMessage(scan: Scan, ordinal: number): void {
  const data = scan.trace.member(ordinal, 'data')
  if (data !== 'RELOAD' && data !== 'RESTART') return
  const kind = data === 'RELOAD' ? 'reloadCommand' : 'restartCommand'
  for (const task of addressedTasks(scan, ordinal)) {
    const log = scan.taskLog(task)
    if (scan.receiverOf(ordinal) === 'master') {
      log.commandMessages = [ordinal]
      addTaskEvent(scan, { ordinal, kind, messages: log.commandMessages, task })
    } else appendIfNextHop(scan, log.commandMessages, ordinal)
  }
}

/** An agent destroys an executor. We show that only if a task's kill had asked the executor to shut down. */
export function scanExecutorDestroyed(scan: Scan, ordinal: number): void {
  const { machine, oldState } = stateChangeAt(scan.trace, ordinal)
  if (oldState !== 'terminating.asked') return
  for (const task of tasksOfExecutorMachine(scan, ordinal, machine))
    if (scan.taskLog(task).killMessages) addTaskEvent(scan, { ordinal, kind: 'destroyed', task })
}

/** Something happens to the process of a task. `process` is the task's id, alone or as `task:ID` or `process:ID`. */
export function scanProcessEvent(scan: Scan, ordinal: number, process: string, kind: TaskEventKind): void {
  const tasks = scan.history.tasksWithId(process.slice(process.indexOf(':') + 1), ordinal)
  // If several tasks have the id, one that has got a kill is the likelier.
  const task = tasks.findLast((candidate) => scan.taskLog(candidate).killMessages !== null) ?? tasks.at(-1)
  if (!task) return
  // An orphan is a process that the BCS daemon starts although its task has already ended.
  if (kind === 'daemonStarts' && hasEnded(task, ordinal)) addTaskEvent(scan, { ordinal, kind: 'orphan', task })
  else if (kind === 'daemonStarts' || kind === 'download') addLaunchEvent(scan, { ordinal, kind, task })
  else addTaskEvent(scan, { ordinal, kind, task }, findFaultChapter(scan, task, ordinal))
}

/** The BCS daemon downloads the package of a process. Its state machine for that is `daemon:AGENT/process:ID`. */
export function scanDownload(scan: Scan, ordinal: number): void {
  const { machine } = stateChangeAt(scan.trace, ordinal)
  scanProcessEvent(scan, ordinal, machine.slice(machine.lastIndexOf('/') + 1), 'download')
}

/** A BCS process has ended. It has exited by itself if its timer `run` triggered the transition. */
export function scanProcessExit(scan: Scan, ordinal: number): void {
  const { machine } = stateChangeAt(scan.trace, ordinal)
  const trigger = scan.trace.nameAt(ordinal)
  if (machine.startsWith('process:') && trigger === 'run') scanProcessEvent(scan, ordinal, machine, 'processExits')
}
