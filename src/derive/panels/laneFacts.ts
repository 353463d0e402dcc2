/** What the heads of the Overview's lanes say at a record. */
import type { TraceStore } from '#model/trace/store.ts'
import { seriesIndex, taskPoint } from './seriesIndex.ts'
import { stateIndex } from './stateIndex.ts'

export interface LaneFacts {
  /** State of the master; null before its start, empty while it is down. */
  readonly master: string | null
  /** Registered and active agents, and running tasks, as the master knows them. */
  readonly agents: number
  readonly runningTasks: number
}

export function laneFacts(trace: TraceStore, ordinal: number): LaneFacts {
  const index = seriesIndex(trace)
  let [agents, runningTasks] = [0, 0]
  for (const series of index.of('agent')) if (series.values[trace.pointAt(series, ordinal)] === 1) agents += 1
  for (const series of index.of('task')) {
    const k = trace.pointAt(series, ordinal)
    if (series.values[k] === 1 && taskPoint(trace, series, k).state === 'TASK_RUNNING') runningTasks += 1
  }
  return { master: stateIndex(trace).at('master', ordinal)?.state ?? null, agents, runningTasks }
}
