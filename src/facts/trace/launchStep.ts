/** The number that a message is shown with: its step, 1 to 12, in the DC/OS figure of a launch. */
import { pushTo } from '#base/collections.ts'
import { reportedState } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'

export const FIRST_UPDATE_STEP = 9
const UPDATE_TO_CLIENT_STEP = 12

/** The `task` records of each task, by its id. */
const taskRecordsOf = memoizePerTrace((trace) => {
  const byTask = new Map<string, number[]>()
  let recordsRead = 0
  const grow = (): void => {
    for (; recordsRead < trace.count; recordsRead += 1)
      if (trace.type[recordsRead] === RECORD.task) pushTo(byTask, trace.taskIdAt(recordsRead), recordsRead)
  }
  return { byTask, grow }
})

/**
 * 0 for none. The trace numbers every status update, but that of a kill or a reconciliation is no part of a launch.
 * Nor is one that tells the scheduler nothing new, such as the periodic report of BCS' executor.
 */
export function shownStepOf(trace: TraceStore, sent: number): number {
  const step = trace.stepOf(sent)
  if (step < FIRST_UPDATE_STEP) return step
  const state = reportedState(trace, sent)
  const isComingUp = state === 'TASK_STARTING' || state === 'TASK_RUNNING'
  if (!isComingUp || trace.bodyString(sent, 'reason') !== undefined) return 0
  return step < UPDATE_TO_CLIENT_STEP && stateKnownToScheduler(trace, sent) === state ? 0 : step
}

/** The state that the scheduler had for the task of an update when that was sent. */
function stateKnownToScheduler(trace: TraceStore, sent: number): string | undefined {
  const records = taskRecordsOf(trace).byTask.get(trace.bodyString(sent, 'taskId') ?? '')
  const last = records?.findLast((record) => record < sent && trace.seenBy(record) === 'scheduler')
  return last === undefined ? undefined : trace.nameAt(last)
}

/**
 * The classic DC/OS diagram of a launch numbers its messages from 1 to 12. `trace.stepOf` returns that number for a
 * message, or 0 if it has none. These are the numbers that the Overview looks for.
 */
export const LAUNCH_STEP = {
  request: 4,
  offer: 5,
  taskToAgent: 7,
  taskToExecutor: 8,
  updateToAgent: 9,
  updateToMaster: 10,
  updateToScheduler: 11,
  updateToClient: 12,
} as const
