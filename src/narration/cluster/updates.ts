/** Status updates that an agent keeps because their acknowledgement is overdue. */
import { updatesSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'

/** In an ordinary launch, an acknowledgement takes a few milliseconds. */
const OVERDUE_MS = 1000

/**
 * Counts the overdue updates of one task from the lengths of its queue (`values`) over time (`timesMs`). If the queue
 * held 3 updates a second ago and 1 has left since, 2 are overdue.
 */
function overdueIn({ values, timesMs }: Series, newestIndex: number, at: number): number {
  let [index, dequeued] = [newestIndex, 0]
  for (; index >= 0 && at - (timesMs[index] as number) <= OVERDUE_MS; index -= 1)
    dequeued += Math.max(0, (values[index - 1] ?? 0) - (values[index] as number))
  return Math.max(0, (values[index] ?? 0) - dequeued)
}

export function overdueUpdates(moment: TraceMoment, agent: string): number {
  const { trace, ordinal, at } = moment
  const prefix = updatesSeries(agent, '')
  // Queues vanish when the agent goes down, so only those that were recorded again since then count.
  const steps = stepsUntil(historyOf(moment).component(agent)?.steps ?? [], ordinal)
  const lastDownOrdinal = steps.findLast(({ down }) => down !== undefined)?.ordinal ?? -1
  let count = 0
  for (const series of seriesIndex(trace).withTopic('updates')) {
    const newestIndex = series.name.startsWith(prefix) ? trace.pointIndexAt(series, ordinal) : -1
    if (newestIndex >= 0 && (series.ordinals[newestIndex] as number) > lastDownOrdinal)
      count += overdueIn(series, newestIndex, at)
  }
  return count
}
