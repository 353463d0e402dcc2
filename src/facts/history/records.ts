/**
 * Decodes the trace's `task` records. The trace stores all records in the same columns (`from`, `to`, `name`, `link`),
 * whose meaning depends on the record's type. An `ordinal` is the index of a record.
 */
import { isTerminal } from '#model/taskState.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** The old state of a state machine that starts, and the new state of one whose process ends. */
export const NOT_RUNNING = ''

/** A `task` record: a component learns the Mesos state of a task. */
export interface TaskStatusRecord {
  readonly framework: string
  readonly taskId: string
  /** Empty if the component does not know the agent. */
  readonly agent: string
  readonly status: string
  /** Only read for a status that ends the task. */
  readonly reason: string | null
}

export function isEndStatus(status: string): boolean {
  return isTerminal(status) || status === 'TASK_UNKNOWN'
}

export function taskStatusAt(trace: TraceStore, ordinal: number): TaskStatusRecord {
  const status = trace.nameAt(ordinal)
  return {
    framework: trace.fromAt(ordinal),
    taskId: trace.taskIdAt(ordinal),
    agent: trace.text(trace.link[ordinal] as number),
    status,
    reason: isEndStatus(status) ? (trace.bodyString(ordinal, 'reason') ?? null) : null,
  }
}
