/** The master counts a task as stopping once it has the kill. This module finds out whether the agent has it too. */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import { RECORD } from '#model/trace/records.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'

const STOP_MESSAGES = new Set(['KillTaskMessage', 'ShutdownExecutorMessage', 'DrainSlaveMessage'])
const ALL_TASKS = ''

/** The ordinals at which stop messages arrived, by the agent and the id of the task or executor. */
const stopIndex = memoizePerTrace((trace) => {
  const deliveries = new Map<string, number[]>()
  let next = 0
  const grow = (): void => {
    for (; next < trace.count; next += 1) {
      if (trace.type[next] !== RECORD.delivered || !STOP_MESSAGES.has(trace.nameAt(next))) continue
      const body = trace.body(trace.sentRecordOf(next))
      const id = fieldOf(body, 'taskId') ?? fieldOf(body, 'executorId')
      pushTo(deliveries, `${trace.toAt(next)} ${typeof id === 'string' ? id : ALL_TASKS}`, next)
    }
  }
  return { deliveries, grow }
})

export function hasKillReachedAgent({ trace, ordinal }: TraceMoment, task: Task): boolean {
  const { deliveries } = stopIndex(trace)
  return [task.id, task.executor, ALL_TASKS].some((id) =>
    deliveries.get(`${task.agent} ${id}`)?.some((i) => i > task.acceptOrdinal && i <= ordinal),
  )
}
