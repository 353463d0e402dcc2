/**
 * Sorts kills into the Overview's chapters, and likewise what happens to the processes of BCS (Tencent's scheduler).
 * A command travels scheduler → master → agent → executor. Its first hop creates the event, which shares its array
 * of hops with the task's log, and so also gets the later ones. `ordinal` is the index of the record being read.
 */
import { stateChangeAt } from '../../history/records.ts'
import { hasEnded } from '../facts.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addTaskEvent } from './taskEvents.ts'
import { addressedTasks, tasksOfExecutorMachine } from './tasks.ts'

function appendIfNextHop(scan: Scan, messages: number[] | null, ordinal: number): void {
  const lastHop = messages?.at(-1)
  if (lastHop !== undefined && scan.receiverOf(lastHop) === scan.senderOf(ordinal)) messages?.push(ordinal)
}

/** A KILL or a SHUTDOWN, on any part of its way. */
export function scanKill(scan: Scan, ordinal: number): void {
  for (const task of addressedTasks(scan, ordinal)) {
    const taskLog = scan.taskLog(task)
    if (scan.receiverOf(ordinal) === 'master') {
      const kind = taskLog.killOrdinals ? 'killAgain' : 'kill'
      taskLog.killOrdinals = [ordinal]
      addTaskEvent(scan, { ordinal, kind, messages: taskLog.killOrdinals, task }, findCauseChapter(scan, task, ordinal))
    } else appendIfNextHop(scan, taskLog.killOrdinals, ordinal)
  }
}

/** BCS sends RELOAD and RESTART as framework messages. */
export function scanFrameworkMessage(scan: Scan, ordinal: number): void {
  const command = scan.trace.bodyString(ordinal, 'data')
  if (command !== 'RELOAD' && command !== 'RESTART') return
  const kind = command === 'RELOAD' ? 'reloadCommand' : 'restartCommand'
  for (const task of addressedTasks(scan, ordinal)) {
    const taskLog = scan.taskLog(task)
    if (scan.receiverOf(ordinal) === 'master') {
      taskLog.commandOrdinals = [ordinal]
      addTaskEvent(scan, { ordinal, kind, messages: taskLog.commandOrdinals, task })
    } else appendIfNextHop(scan, taskLog.commandOrdinals, ordinal)
  }
}

/** An agent destroys an executor. We show that only if a task's kill had asked the executor to shut down. */
export function scanExecutorDestroyed(scan: Scan, ordinal: number): void {
  const { machine, oldState } = stateChangeAt(scan.trace, ordinal)
  if (oldState !== 'terminating.asked') return
  for (const task of tasksOfExecutorMachine(scan, ordinal, machine))
    if (scan.taskLog(task).killOrdinals) addTaskEvent(scan, { ordinal, kind: 'destroyed', task })
}

/** Something happens to the process of a task. `address` is the task's id, alone or as `task:ID` or `process:ID`. */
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
  const { machine } = stateChangeAt(scan.trace, ordinal)
  scanProcessEvent(scan, ordinal, machine.slice(machine.lastIndexOf('/') + 1), 'download')
}

/** A BCS process has ended. We show that only if it exited by itself, when the timer for its run time (`run`) fired. */
export function scanProcessExit(scan: Scan, ordinal: number): void {
  const { machine } = stateChangeAt(scan.trace, ordinal)
  const trigger = scan.trace.nameAt(ordinal)
  if (machine.startsWith('process:') && trigger === 'run') scanProcessEvent(scan, ordinal, machine, 'processExits')
}
