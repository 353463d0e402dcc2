import { partitionPoint } from '#base/search.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { DiagramBody } from '../diagram/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'

/** The time at which a chapter continues below a later one: that of its first row since the later one began. */
export function continuationMs(trace: TraceStore, cursor: number, body: DiagramBody, later: Chapter): number {
  const ordinalOfRow = (k: number): number => Math.min(cursor, body.slice(k, k + 1)[0]?.completeOrdinal ?? cursor)
  const first = partitionPoint(0, body.newest + 1, (k) => ordinalOfRow(k) < later.firstOrdinal)
  return Math.max(later.fromMs, trace.at[ordinalOfRow(first)] ?? 0)
}
