/**
 * A scheduler without its stored data registers as a new framework of the same name, and may launch a task id again
 * while the old task runs. Records name only the id, so these functions find the task that one is about.
 */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { TrackedTask } from './frameworks.ts'
import { hasEndedForGood } from './taskKnowledge.ts'

/** The newest task with this id that passes a test, or else the newest of all. */
export function taskWhere(newest: TrackedTask, matches: (tracked: TrackedTask) => boolean): TrackedTask {
  return newest.duplicates.length === 0 || matches(newest) ? newest : (newest.duplicates.findLast(matches) ?? newest)
}

/** The master's state machine whose step has led to a status record: `master/task:ID`, with a suffix if that is taken. */
function masterMachineAt(trace: TraceStore, ordinal: number): string | null {
  const plain = `master/task:${trace.taskIdAt(ordinal)}`
  for (let record = ordinal - 1; record > (trace.cause[ordinal] as number); record -= 1) {
    const machine = trace.type[record] === RECORD.state ? trace.machineAt(record) : ''
    if (machine === plain || machine.startsWith(`${plain}~`)) return machine
  }
  return null
}

export function taskOfStatus(newest: TrackedTask, agent: string, trace: TraceStore, ordinal: number): TrackedTask {
  if (newest.duplicates.length === 0) return newest
  const onAgent = [...newest.duplicates.filter(({ known }) => !hasEndedForGood(known)), newest].filter(
    ({ task }) => task.agent === agent,
  )
  const machine = onAgent.length > 1 && masterMachineAt(trace, ordinal)
  const isMeant = ({ task: { records } }: TrackedTask): boolean => masterMachineAt(trace, records[0] ?? 0) === machine
  return (machine && onAgent.findLast(isMeant)) || (onAgent.at(-1) ?? newest)
}
