/**
 * Finds where the Next and Back buttons land (the stops) in the detailed sequence diagram. Every position is an
 * ordinal, the index of a trace record. A row draws one or more events, such as a message's arrival. Both buttons stop
 * at the last effect of these events:
 *
 *     ordinal 40   an offer arrives         the row's event
 *     ordinal 41   a state changes          an effect
 *     ordinal 42   ACCEPT is sent           the last effect, and so the row's stop
 *
 * The diagram shows one section of the trace at a time, so we search the rows of one section after the other. Each
 * section belongs to a chapter, an episode such as "Submit /web".
 *
 * `launchStepStop` makes larger jumps, between the twelve messages that the diagram numbers as the steps of a launch.
 */
import type { PlaybackStop } from '#narration/chapters/chapter.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { isClientNotification } from './routine.ts'
import type { RowList } from './rowList.ts'
import { rowId } from './rows.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { Sections } from './sections.ts'
import { stateOfFirstUpdate } from './statusUpdates.ts'

/** Limits the search for a launch step, because a long run may have no further launch. */
const MAX_SEARCHED_RECORDS = 100_000
/** What `trace.stepOf` returns for a message that is not one of the numbered steps. */
const NO_LAUNCH_STEP = 0

interface ShownSection {
  readonly chapterId: string
  /** Whether the chapter is about an app or a framework. */
  readonly hasOwner: boolean
  readonly list: RowList
  /** Where the diagram turns to the next section; Infinity for the last. Later rows do not count. */
  readonly endOrdinal: number
}

export function nextDetailStop(sections: Sections, currentOrdinal: number): PlaybackStop | null {
  let section = sectionShownAt(sections, Math.max(0, currentOrdinal))
  while (section) {
    const { list, endOrdinal } = section
    const firstRow = firstUnfinishedRow(section, currentOrdinal)
    const rowCount = list.kinds.length
    for (let row = firstRow; row < rowCount && list.firstEventOf(row) < endOrdinal; row += 1) {
      const stop = stopOfRow(section, row)
      if (stop && stop.ordinal > currentOrdinal) return stop
    }
    section = endOrdinal === Infinity ? null : sectionShownAt(sections, endOrdinal)
  }
  return null
}

export function previousDetailStop(sections: Sections, currentOrdinal: number): PlaybackStop | null {
  let searchOrdinal = currentOrdinal - 1
  while (searchOrdinal >= 0) {
    const section = sectionShownAt(sections, searchOrdinal)
    if (!section) return null
    for (let row = section.list.lastRowUntil(searchOrdinal); row >= 0; row -= 1) {
      const stop = stopOfRow(section, row)
      if (stop && stop.ordinal < currentOrdinal) return stop
    }
    searchOrdinal = section.list.firstRecord - 1
  }
  return null
}

function sectionShownAt(sections: Sections, ordinal: number): ShownSection | null {
  const section = sections.at(ordinal)
  if (!section) return null
  const endOrdinal = Math.min(section.end, sections.nextStart(ordinal)) // Sections can overlap.
  return {
    chapterId: section.chapter.id,
    hasOwner: Boolean(section.chapter.owner),
    list: sections.rowListOf(section),
    endOrdinal,
  }
}

/** The first row with an event still to come. Next skips a row that is fully drawn, even if some effects are left. */
function firstUnfinishedRow({ list, endOrdinal }: ShownSection, currentOrdinal: number): number {
  const currentRow = list.lastRowUntil(currentOrdinal)
  if (currentRow < 0) return 0
  const lastEventOrdinal = list.eventsOf(currentRow, /* up to */ endOrdinal - 1).at(-1) as number
  return lastEventOrdinal <= currentOrdinal ? currentRow + 1 : currentRow
}

function stopOfRow({ chapterId, hasOwner, list, endOrdinal }: ShownSection, row: number): PlaybackStop | null {
  const kind = list.kinds[row]
  const firstEventOrdinal = list.firstEventOf(row)
  if (firstEventOrdinal >= endOrdinal || (kind !== 'events' && kind !== 'fold')) return null
  // A fold is a row of collapsed repetitions, such as pings. In an idle cluster it grows forever, so it has no stop.
  const isLastRowOfRun = endOrdinal === Infinity && row === list.kinds.length - 1
  const isInside = list.visibility.depth === DEPTH.inside
  if (kind === 'fold' && isLastRowOfRun && !(isInside && list.isFollowUp(firstEventOrdinal))) return null
  // A single event for the client only repeats the step before it.
  const isSingle = kind === 'fold' && list.eventsOf(row, endOrdinal - 1).length === 1
  if (isInside && isSingle && isClientNotification(list.run, firstEventOrdinal)) return null
  // The offers that an idle cluster declines have not shown what an offer does for an app.
  const topic = `${hasOwner} ${topicOf(list.run, firstEventOrdinal)}`
  return { ordinal: list.nextButtonStopOf(row, endOrdinal), chapterId, rowId: rowId(firstEventOrdinal), topic }
}

/** For example `delivered StatusUpdateMessage master TASK_RUNNING`. */
function topicOf(run: RunIndex, event: number): string {
  const topic = `${run.trace.typeOf(event)} ${run.trace.nameAt(event)}`
  if (!run.isMessage(event)) return topic
  return `${topic} ${run.to(event).role} ${stateOfFirstUpdate(run, [run.sentRecordOf(event)]) ?? ''}`
}

/** The stop at the next (1) or previous (-1) launch step that the diagram shows, with the number of that step. */
export function launchStepStop(sections: Sections, currentOrdinal: number, direction: 1 | -1) {
  const { trace } = sections.run
  const start = Math.min(currentOrdinal + direction, trace.count - 1)
  for (let i = start; i >= 0 && i < trace.count && Math.abs(i - start) < MAX_SEARCHED_RECORDS; i += direction) {
    if (trace.typeOf(i) !== 'delivered' || trace.stepOf(i) === NO_LAUNCH_STEP) continue
    const list = sections.rowListAt(i)
    if (!list?.hasOwnRow(i)) continue // The message is filtered out, or hidden in a fold.
    if (list.hidesStepOf(trace.sentRecordOf(i))) continue
    const ordinal = launchStepEndOrdinal(list, i)
    if (Math.sign(ordinal - currentOrdinal) === direction) return { ordinal, step: trace.stepOf(i) }
  }
  return null
}

/**
 * A launch step ends with the last effect of its message, but before anything else is drawn or the next step is sent.
 * For example, the step of an offer includes the scheduler's changes of state, but not the ACCEPT that it sends.
 */
function launchStepEndOrdinal(list: RowList, arrivalOrdinal: number): number {
  const levelOfDetail = list.visibility.depth
  const effects = effectsOf(list.run, arrivalOrdinal, levelOfDetail)
  const nextStepOrdinal = effects.sent.find((sent) => list.run.trace.stepOf(sent) > NO_LAUNCH_STEP) ?? Infinity
  return Math.min(effects.last, list.eventAfter(arrivalOrdinal) - 1, nextStepOrdinal - 1)
}
