/** Finds the row that a selection means, and the position that Next would have at that row. */
import type { Words } from '#content/locales/words.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { pageChapterStarts } from '#narration/contest/pageOverview.ts'
import { diagramModelOf } from '../diagram/diagram.ts'
import { relayHopsOf, rowAtHop } from '../diagram/relayRows.ts'
import type { DiagramModel, DiagramRow } from '../diagram/types.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { viewFollowing } from './resultChapter.ts'

export interface RowReference {
  /** A record that the row shows. */
  readonly ordinal: number
  /**
   * Needed if several rows show that record, or the row is a group of collapsed repetitions. Below the Overview,
   * `CHAPTER/ROW` means a row that the chapter has while its own app is followed, as it is beside a result.
   */
  readonly rowId?: string | undefined
  /** Whether the result after the row is meant, if the two have the same record. */
  readonly showsResult?: boolean
}

export interface SelectedRow {
  readonly chapterId: string
  readonly row: DiagramRow
  /** The view, in which the record is revealed if it would have no row. */
  readonly view: ViewOptions
  /** The run when the row had just arrived. For a message that is still in flight, the run at the cursor. */
  readonly now: TraceMoment
}

/** The record by which a row is selected: its first message, if it has one. */
export function mainRecordOf(trace: TraceStore, { mainRecord, records, completeOrdinal }: DiagramRow): number {
  return mainRecord ?? records.find((record) => trace.typeOf(record) === 'sent') ?? records[0] ?? completeOrdinal
}

/** The id of a row in the Overview is `CHAPTER/ROW`. */
export function overviewRowById(model: DiagramModel, rowId: string, cursor: number) {
  const [chapterId = ''] = rowId.split('/')
  const body = model.bodyAt(chapterId, cursor)
  const row = body.slice(0, body.count).find(({ id }) => id === rowId)
  return row ? { chapterId, row } : null
}

function rowOfRecord(model: DiagramModel, { ordinal, rowId }: RowReference, cursor: number) {
  const chapterId = model.chapterOf(ordinal, cursor)
  if (chapterId === null) return null
  const body = model.bodyAt(chapterId, cursor)
  const index = body.indexOf(ordinal)
  const [row] = index < 0 ? [] : body.slice(index, index + 1)
  return row && (row.shape !== 'fold' || row.id === rowId) ? { chapterId, row } : null
}

/** A link may name a chapter that is now a part of another. */
function withCurrentChapterId({ trace, scenario }: TraceMoment, reference: RowReference): RowReference {
  const [chapterId = '', rowId] = reference.rowId?.split('/') ?? []
  const chapter = rowId === undefined ? undefined : scanOf(trace, scenario).chaptersById.get(chapterId)
  return chapter && chapter.id !== chapterId ? { ...reference, rowId: `${chapter.id}/${rowId}` } : reference
}

/** A relay's first message also names the whole row, whose result comes after the last hop. */
function stopInRow(trace: TraceStore, row: DiagramRow, { ordinal, showsResult }: RowReference): number {
  const hops = relayHopsOf(row)
  const hop = hops.find(({ record }) => record === trace.sentRecordOf(ordinal))
  return (showsResult && hop === hops[0] ? hops.at(-1) : hop)?.ordinal ?? row.completeOrdinal
}

/** `reached` is the run at the cursor. A selected record has a row even if the view leaves it out. */
export function findSelectedRow(
  reached: TraceMoment,
  view: ViewOptions,
  words: Words,
  linked: RowReference,
): SelectedRow | null {
  const { trace, scenario, ordinal: cursor } = reached
  const reference = withCurrentChapterId(reached, linked)
  if (reference.ordinal > cursor) return null
  const findIn = (options: ViewOptions, rowId: string | undefined): SelectedRow | null => {
    const model = diagramModelOf(trace, scenario, options, words)
    const named = view.figure === 'overview' && rowId ? overviewRowById(model, rowId, cursor) : null
    const found = named ?? rowOfRecord(model, { ...reference, rowId }, cursor)
    if (!found) return null
    const ordinal = stopInRow(trace, found.row, reference)
    const now = ordinal >= 0 && ordinal <= cursor ? { ...reached, ordinal, at: trace.at[ordinal] ?? 0 } : reached
    return { ...found, row: rowAtHop(found.row, now.ordinal), view: options, now }
  }
  const [chapterId, rowId] = reference.rowId?.split('/') ?? []
  if (view.figure !== 'overview' && rowId !== undefined) {
    const chapter = pageChapterStarts(trace, scenario).find(({ id }) => id === chapterId)
    const inChapter = chapter && findIn(viewFollowing(chapter, view), rowId)
    if (inChapter && inChapter.chapterId === chapterId) return inChapter
  }
  const revealing = { ...view, revealed: [...(view.revealed ?? []), reference.ordinal] }
  return findIn(view, reference.rowId) ?? findIn(revealing, reference.rowId)
}
