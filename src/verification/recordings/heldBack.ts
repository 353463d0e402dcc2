/**
 * Detects delayed updates. An agent forwards one update of a task at a time. Latencies determine whether the next
 * one leaves when its executor sends it, or with the acknowledgement of the previous one. Source:
 * task_status_update_manager.cpp, update, acknowledgement.
 *
 *     1  executor → agent   TASK_STARTING
 *     2  agent → master     TASK_STARTING   forwarded at once
 *     3  executor → agent   TASK_RUNNING    waits, because 2 is not acknowledged yet
 *     4  master → agent     acknowledgement
 *     5  agent → master     TASK_RUNNING    held back: the acknowledgement arrived after the executor's report
 */
import { isAcknowledgement, isUpdate, type EventLog, receivedOrSentAt } from './eventLog.ts'
import { taskKey } from './nameIndex.ts'

/** Positions of the updates that were forwarded because of an acknowledgement. */
export function findHeldBackUpdates({ items }: EventLog): ReadonlySet<number> {
  const reportTimes = new Map<string, number>()
  const lastAckTimes = new Map<string, number>()
  const held = new Set<number>()
  for (const item of items) {
    const { position, from, to, state } = item
    const task = taskKey(item.framework, item.task)
    if (isAcknowledgement(item) && from.role === 'master' && to.role === 'agent')
      lastAckTimes.set(task, receivedOrSentAt(item))
    if (!isUpdate(item)) continue
    if (from.role === 'executor') reportTimes.set(`${task} ${state ?? ''}`, receivedOrSentAt(item))
    const reportedAt = reportTimes.get(`${task} ${state ?? ''}`)
    const isForwarded = from.role === 'agent' && reportedAt !== undefined
    if (isForwarded && (lastAckTimes.get(task) ?? -1) >= reportedAt) held.add(position)
  }
  return held
}
