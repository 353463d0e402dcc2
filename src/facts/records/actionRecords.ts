/** Finds the records of a document's actions. The actions of one millisecond are recorded in the document's order. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { expandedTimes } from '#model/scenario/timedEntries.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** For each record of an action up to `untilMs`, the action's index in the document. One that adds a group has many. */
export function actionIndexesByRecord(
  trace: TraceStore,
  document: ScenarioDocument,
  untilMs = Infinity,
): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>()
  let ordinal = 0
  for (const { atMs, index } of expandedTimes(document)) {
    if (atMs > untilMs) break
    ordinal = Math.max(ordinal, trace.ordinalAt(atMs - 1) + 1)
    while (ordinal < trace.count && trace.at[ordinal] === atMs && trace.typeOf(ordinal) !== 'action') ordinal += 1
    if (ordinal >= trace.count || trace.at[ordinal] !== atMs) break
    indexes.set(ordinal, index)
    ordinal += 1
  }
  return indexes
}
