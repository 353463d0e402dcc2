/**
 * Adds a scheduler's commands for a task, such as a kill, to the Overview's chapters (episodes of a run).
 *
 * A command takes three hops: scheduler → master → agent → executor. The Overview shows them as one event, which we
 * create at the first hop. To add the later hops to that event, we keep its array of `messages` in the task's log.
 * A message is given by its `ordinal`, the index of the trace record that sends it.
 */
import type { Task } from '#facts/history/types.ts'
import { findCauseChapter } from './causeChapters.ts'
import { beginNextChapter } from './chapters.ts'
import type { Scan } from './scan.ts'
import { addTaskEvent } from './taskEvents.ts'
import { addressedTasks, tasksOfExecutorMachine } from './tasks.ts'
import { readStateRecord } from '#facts/trace/stateIndex.ts'

const isFirstHop = (scan: Scan, ordinal: number): boolean => scan.receiverOf(ordinal) === 'master'

/** Appends a message to the hops of a command if it continues from where the last hop ended. */
function appendIfNextHop(scan: Scan, hops: number[], ordinal: number): void {
  if (scan.receiverOf(hops.at(-1) as number) === scan.senderOf(ordinal)) hops.push(ordinal)
}

/**
 * Whether a kill gives up a lost launch, for which a sequel has done nothing but wait. The instances that follow get a
 * chapter of their own, or they would be dated at the start of that wait.
 */
function endsWaitForLaunch(scan: Scan, task: Task, ordinal: number): boolean {
  const { currentChapter: chapter, unansweredChapter, isAppOrBcsProcess } = scan.taskLog(task).workload
  if (!chapter?.isSequel || chapter.hasEnded || unansweredChapter || !isAppOrBcsProcess) return false
  const isOfLaunch = task.acceptOrdinal > chapter.root.firstOrdinal && task.acceptOrdinal < chapter.firstOrdinal
  if (!isOfLaunch || scan.deliveryAt(task.acceptOrdinal, ordinal) !== 'lost') return false
  return !chapter.events.some(({ kind }) => kind === 'kill' || kind === 'accept')
}

/** Reads any hop of a KILL or SHUTDOWN. If it has a cause such as an agent's return, that chapter shows it too. */
export function scanKill(scan: Scan, ordinal: number): void {
  for (const task of addressedTasks(scan, ordinal)) {
    const taskLog = scan.taskLog(task)
    if (isFirstHop(scan, ordinal)) {
      const kind = taskLog.killOrdinals ? 'killAgain' : 'kill'
      taskLog.killOrdinals = [ordinal]
      if (endsWaitForLaunch(scan, task, ordinal))
        beginNextChapter(scan, taskLog.workload, ordinal, { origin: 'sequel' })
      addTaskEvent(scan, { ordinal, kind, messages: taskLog.killOrdinals, task }, findCauseChapter(scan, task, ordinal))
    } else if (taskLog.killOrdinals) {
      appendIfNextHop(scan, taskLog.killOrdinals, ordinal)
      // The chapter of a scale-down has ended at the first hop, and must now say that the instance runs on.
      if (Number.isNaN(scan.delayMs(ordinal))) taskLog.workload.currentChapter?.invalidateSummary(ordinal)
    }
  }
}

/** Reads any hop of a RELOAD or RESTART, which Tencent's scheduler BCS sends as framework messages. */
export function scanFrameworkMessage(scan: Scan, ordinal: number): void {
  const command = scan.trace.bodyString(ordinal, 'data')
  if (command !== 'RELOAD' && command !== 'RESTART') return
  const kind = command === 'RELOAD' ? 'reloadCommand' : 'restartCommand'
  for (const task of addressedTasks(scan, ordinal)) {
    const taskLog = scan.taskLog(task)
    if (isFirstHop(scan, ordinal)) {
      taskLog.commandOrdinals = [ordinal]
      addTaskEvent(scan, { ordinal, kind, messages: taskLog.commandOrdinals, task })
    } else if (taskLog.commandOrdinals) appendIfNextHop(scan, taskLog.commandOrdinals, ordinal)
  }
}

/** An agent destroys an executor. We show that only if a task's kill had asked the executor to shut down. */
export function scanExecutorDestroyed(scan: Scan, ordinal: number): void {
  const { of: stateMachineId, before } = readStateRecord(scan.trace, ordinal)
  if (before !== 'terminating.asked') return
  for (const task of tasksOfExecutorMachine(scan, ordinal, stateMachineId))
    if (scan.taskLog(task).killOrdinals) addTaskEvent(scan, { ordinal, kind: 'destroyed', task })
}
