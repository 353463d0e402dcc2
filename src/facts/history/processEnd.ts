/** Decides whether somebody wanted the end of a process, at a time when the master may not have heard of it. */
import type { TraceStore } from '#model/trace/store.ts'
import { stepAt, stepsUntil } from './steps.ts'
import type { Task } from './types.ts'

export type ProcessEnd = 'finished' | 'planned' | 'failed'

export function processEndOf(trace: TraceStore, tasks: readonly Task[], ordinal: number): ProcessEnd {
  // The executor knows that the exit code was 0, even if the master hears of it late or never.
  const hasFinished = ({ records, processChanges }: Task): boolean =>
    !processChanges.some((change) => change.isAlive && change.ordinal > ordinal) &&
    records.some((record) => trace.nameAt(record) === 'TASK_FINISHED')
  if (tasks.every(hasFinished)) return 'finished'
  const wasPlanned = ({ steps, processChanges }: Task): boolean => {
    const atExit = stepAt(steps, stepAt(processChanges, ordinal)?.ordinal ?? ordinal)
    const next = steps[stepsUntil(steps, atExit?.ordinal ?? ordinal).length]
    const step = atExit?.state === 'ended' || !next || next.ordinal > ordinal ? atExit : next
    return step?.state === 'ended' ? step.end.planned : step?.state === 'stopping'
  }
  return tasks.every(wasPlanned) ? 'planned' : 'failed'
}
