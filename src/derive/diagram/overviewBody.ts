/** The Overview as a depth of the diagram: its rows, with their times, the states that they caused, and pauses. */
import { RECORD } from '#model/trace/records.ts'
import type { LaneId, Row } from '../overview/chapter.ts'
import type { ViewOptions } from '../view.ts'
import { effectsOf, eventBefore, eventOf } from './effects.ts'
import type { LabelContext } from './labels.ts'
import { type Part, TONES } from './parts.ts'
import { RowList } from './rowList.ts'
import { messageRow } from './rows.ts'
import { markOf, marksOf, TELLING } from './stateMarks.ts'
import { isRetried } from './statusUpdates.ts'
import type { DiagramBody, DiagramRow, Lane } from './types.ts'

type Context = Pick<LabelContext, 'run' | 'words' | 'cursor'>

/** Records of a row that are read for its marks: an offer may be of a thousand agents. */
const SAMPLE = 40
const NO_LANES: readonly Lane[] = []
/** Virtual ms between two rows from which a pause stands between them. */
const PAUSE_MS = 500

function overviewLane({ role, framework }: Part): LaneId {
  const tone = TONES[role]
  if (tone === 'scheduler') return `framework:${framework}`
  return tone === 'agent' || tone === 'executor' ? `${tone}s` : tone
}

/** The first and the last records of a row, since a status lists its later hops after all its first ones. */
function sampleOf({ records }: Row): readonly number[] {
  return records.length <= 2 * SAMPLE ? records : [...records.slice(0, SAMPLE), ...records.slice(-SAMPLE)]
}

function withMarks(context: Context, row: Row, revealed: readonly number[]): DiagramRow {
  const { run, words, cursor } = context
  const { trace } = run
  const events = sampleOf(row)
    .map((record) => eventOf(run, record, 1))
    .filter((event) => event <= cursor && trace.type[event] !== RECORD.sent)
  // A note about a state shows that one, and not all that its step has changed.
  const told = sampleOf(row).filter((record) => trace.type[record] === RECORD.state)
  const states = row.lane && told.length > 0 ? told : events.flatMap((event) => effectsOf(run, event, 1).states)
  const lanes = row.lane ? [row.lane] : row.hops.filter(({ fate }) => fate === 'arrived').map(({ to }) => to)
  const isAboutState =
    !row.lane || told.length > 0 || row.records.some((record) => trace.type[record] === RECORD.action)
  const laneOf = (part: Part): string | null => (lanes.includes(overviewLane(part)) ? overviewLane(part) : null)
  const known = isAboutState ? states.filter((state) => state <= cursor) : []
  const marks = marksOf(run, words, known, { laneOf, minRank: TELLING, preferred: revealed })
  const late = Math.max(0, ...sampleOf(row).map((record) => (run.sentOf(record) === record ? run.delayOf(record) : 0)))
  return {
    ...row,
    marks,
    ...(row.stop <= cursor ? { atMs: trace.at[row.stop] as number } : {}),
    ...(late > 0 ? { remark: words.t('delayed', { span: words.duration(late) }) } : {}),
  }
}

/** A row of Messages between the Overview's lanes. */
function addedRow(context: Context, view: ViewOptions, sent: number): DiagramRow {
  const { run, cursor } = context
  const list = new RowList(run, sent, { depth: 1, subject: null, hiddenLanes: [], openFolds: [], revealed: new Set() })
  const end = run.endOf(sent) <= cursor ? run.endOf(sent) : -1
  const rowContext = { ...context, dialect: view.dialect, isOneInstance: false, list, end: Infinity, revealed: [] }
  const row = messageRow(rowContext, sent, end < 0 ? [] : [end], end < 0 ? Infinity : end)
  const [from, to] = [overviewLane(run.from(sent)), overviewLane(run.to(sent))]
  return {
    ...row,
    hops: row.hops.map(({ step, fate }) => ({ from, to, step, fate })),
    marks: row.marks?.map((mark) => ({ ...mark, lane: to })) ?? [],
  }
}

/** The acknowledgements that ended the retries of an update, and so released one that was queued behind it. */
function releasingAcknowledgements({ run }: Context, rows: readonly Row[]): readonly number[] {
  return rows.flatMap((row) => {
    const updates = row.shape === 'status' ? sampleOf(row).filter((i) => run.sentOf(i) === i) : []
    const causes = updates.map((sent) => run.sentOf(eventBefore(run, sent, 1)))
    return causes.filter((i) => i >= 0 && run.typeOf(i).isAcknowledgement && isRetried(run, i)).slice(0, 1)
  })
}

function withPauses({ run, words }: Context, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  return rows.flatMap((row, k) => {
    const before = rows[k - 1]
    const began = Math.max(row.records[0] ?? 0, before?.stop ?? 0)
    const ms = (run.trace.at[began] as number) - (before?.atMs ?? Infinity)
    // A note beside a gap tells what is waited for; repetitions have their own frame.
    if (!(ms >= PAUSE_MS) || row.shape === 'note' || before?.shape === 'note' || row.repeat || before?.repeat)
      return [row]
    const label = words.duration(ms)
    const blank = { hops: [], lane: null, owner: null, isTrouble: false, records: [], repeat: null }
    return [{ ...blank, id: `pause-${row.id}`, shape: 'pause', label, shortLabel: label, stop: row.stop } as const, row]
  })
}

/** `revealed`: the records of `view.revealed` that belong to this chapter. */
export function overviewBody(
  context: Context,
  view: ViewOptions,
  told: readonly Row[],
  revealed: readonly number[],
): DiagramBody {
  const { run, cursor } = context
  const shows = (row: DiagramRow, record: number): boolean =>
    row.records.includes(record) ||
    row.records.includes(run.sentOf(eventOf(run, record, 1))) ||
    (row.marks ?? []).some(({ ordinal }) => ordinal === record)
  const own = told.map((row) => withMarks(context, row, revealed))
  const wanted = [...releasingAcknowledgements(context, told), ...revealed.map((record) => run.sentOf(record))]
  const added = [...new Set(wanted)]
    .filter((sent) => sent >= 0 && sent <= cursor && !own.some((row) => shows(row, sent)))
    .map((sent) => addedRow(context, view, sent))
  const sorted = [...own, ...added].sort((a, b) => (a.stop === b.stop ? 0 : a.stop - b.stop))
  const rows = withPauses(context, sorted)
  return {
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => {
      // A note may cite the message that it is about; the message's own row comes first.
      const isKnown = record >= 0 && record < run.trace.count
      const message = isKnown ? rows.findIndex((row) => row.hops.length > 0 && shows(row, record)) : -1
      return message >= 0 || !isKnown ? message : rows.findIndex((row) => shows(row, record))
    },
    newest: rows.findLastIndex(({ stop }) => stop <= cursor),
    markOf: (state) => markOf(run, context.words, state, overviewLane(run.from(state))),
    hidden: 0,
    lanes: NO_LANES,
    follow: null,
  }
}
