/** Finds the state changes of the current step, which the board lights. */
import { stateChangeRank } from '../diagram/stateMarks.ts'
import type { DiagramModel, DiagramRow } from '../diagram/types.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf, rowEventOf } from '#facts/records/effects.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { readStateRecord, type StateChange } from '#facts/trace/stateIndex.ts'
import type { ViewOptions } from '#facts/settings/view.ts'

export interface BoardStep {
  /** The record at which Back would stop. All later changes count, because a timer may have no row. */
  readonly previousStop: number
  /** The records after this one are less than a second old. */
  readonly recentAfter: number
  /** The changes that the marked row has made, by record, the most important first. */
  readonly rowChanges: ReadonlyMap<number, StateChange>
  /** The events of Marathon's instances that belong to other rows. They are lit only if the marked row has made them. */
  readonly otherRowsEvents: readonly string[]
}

/** Shorter than the allocator's default interval. */
const RECENT_MS = 900
/** A row can stand for thousands of messages, and one message can change thousands of machines. */
const MAX_SEARCHED = 64

export function boardStepAt(
  now: TraceMoment,
  model: DiagramModel,
  row: DiagramRow | null,
  view: ViewOptions,
): BoardStep {
  const { trace, scenario, ordinal, at } = now
  const run = runIndex(trace, scenario)
  const previousStop = model.previousStop(ordinal)?.ordinal ?? -1
  const recentAfter = trace.ordinalAt(at - RECENT_MS)
  const { records = [], marks = [] } = row && row.completeOrdinal > previousStop ? row : {}
  const depth = view.figure === 'overview' ? DEPTH.messages : view.depth
  const events = new Set(records.slice(-MAX_SEARCHED).map((record) => rowEventOf(run, record, depth)))
  const effects = [...events].flatMap((event) => effectsOf(run, event, depth).states).slice(0, MAX_SEARCHED)
  const changes = [...marks.map((mark) => mark.ordinal), ...effects]
    .filter((record) => record > Math.min(previousStop, recentAfter) && record <= ordinal)
    .map((record) => readStateRecord(trace, record))
    .filter(({ state, before }) => state !== before && state !== '')
    .sort((a, b) => stateChangeRank(run, b.ordinal) - stateChangeRank(run, a.ordinal))
  const rowChanges = new Map(changes.map((change) => [change.ordinal, change]))
  const hiddenUpdates = view.figure === 'overview' ? ['TASK_STAGING', 'TASK_STARTING'] : []
  // Marathon matches all offers of a round at once, and may decline one before it accepts another.
  const isDecline = records.length > 0 && records.every((record) => trace.nameAt(record) === 'DECLINE')
  const otherRowsEvents = isDecline ? [...hiddenUpdates, 'provision'] : hiddenUpdates
  return { previousStop, recentAfter, rowChanges, otherRowsEvents }
}
