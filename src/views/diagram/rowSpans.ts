/** Adds to a row the lifelines and bars that pass it at the cursor. `spans.ts` defines *places*. */
import { RECORD } from '#model/trace/records.ts'
import { processEndOf } from '#facts/history/processEnd.ts'
import { knownInstances } from '#facts/records/instances.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { shortTaskId } from '#narration/text/names.ts'
import { programName, workName } from './hostNames.ts'
import type { RowContext } from './rows.ts'
import { PAUSE_MS, type Span } from './spans.ts'
import type { DiagramRow, RowSpan } from './types.ts'
import { hasWorkFailed, isCreation, tasksOf, workFinishedBy, workMs } from './work.ts'

/** A bar that passes more rows than this is named at both ends. */
const NEAR_ROWS = 3

/** `newestRow`: the last row up to the cursor. The rows below it are not in the list, and only continue its spans. */
export function withSpans(context: RowContext, row: DiagramRow, index: number, newestRow: number): DiagramRow {
  const { list } = context
  const at = Math.min(index, newestRow + 1)
  const spans: RowSpan[] = []
  for (const span of list.spans.near(at)) {
    const shown = spanInRow(context, span, at, newestRow)
    if (shown) spans.push(shown.exit && row.label.includes(shown.label ?? '') ? { ...shown, label: '' } : shown)
  }
  const phase = list.phases[Math.min(index, newestRow)] ?? 'other'
  if (index > newestRow) return { ...row, spans, phase }
  const startsPhase = phase !== (list.phases[index - 1] ?? 'other')
  const fields = list.kinds[index] === 'events' && eventFields(context, row, list.firstEventOf(index))
  return { ...row, ...fields, spans, phase, startsPhase }
}

/** A record without a row stands below a pause, unless it happened at the pause's start. */
function shownPlace({ run, list }: RowContext, place: number, record: number, newestRow: number): number {
  const next = place + 0.5
  if (!Number.isInteger(next) || next > newestRow || list.kinds[next] !== 'pause') return place
  return run.timeOf(record) - run.timeOf(list.eventAbove(next)) < PAUSE_MS ? place : place + 1
}

function spanInRow(context: RowContext, span: Span, row: number, newestRow: number): RowSpan | undefined {
  const { run, list, cursor } = context
  const { actor, work, start, end } = span
  if (span.from > row + 1 || span.to < row - 1 || start > cursor) return undefined
  const from = shownPlace(context, span.from, start, newestRow)
  const to = end > cursor || span.to >= newestRow + 1 ? Infinity : shownPlace(context, span.to, end, newestRow)
  if (from >= Math.min(row, newestRow) + 1 || to < row) return undefined
  if (list.spans.isTooBrief(span, Math.min(cursor, end))) return undefined
  const edge = (place: number) => (place === row ? 'at' : place === row + 0.5 ? 'below' : null)
  const lane = list.visibility.laneOf(actor)
  const hasCross = !work && to < row + 1 && lane === actor.role
  const mayHaveName = work && row <= newestRow && (row === 0 || from >= row || to <= row + 1)
  return {
    id: work ? `${start}` : actor.component,
    lane,
    start,
    end: end > cursor ? null : end,
    begins: edge(from),
    ends: edge(to),
    bar: work && { owner: knownInstances(run.trace).byId.get(actor.instance ?? '')?.owner ?? null },
    track: work && lane === 'task' ? list.spans.lifeOf(actor)?.track : span.track,
    exit: hasCross ? (isUnplanned(run, span) ? 'unplanned' : 'planned') : undefined,
    label: hasCross
      ? exitLabel(context, span)
      : mayHaveName
        ? barLabel(context, { ...span, from, to }, row)
        : undefined,
  }
}

/** A bar has its name in its first row. Its duration stands in the row that ends it, or else in the last that it passes. */
function barLabel(context: RowContext, { work, armed, start, end, from, to }: Span, row: number): string | undefined {
  const { run, list, words } = context
  const firstRow = Math.max(0, Math.floor(from))
  const isLong = to - firstRow > NEAR_ROWS
  if (isLong && row === firstRow) return workName(context, armed as number)
  if (row !== (isLong ? Math.ceil(to) - 1 : firstRow)) return undefined
  const isFinished = workFinishedBy(run, end) !== undefined
  if (isFinished && list.hasOwnRow(end)) return undefined
  const [name, span] = [workName(context, armed as number), words.duration(run.timeOf(end) - run.timeOf(start))]
  return words.t(isFinished || work?.isWait ? 'work' : 'work.aborted', { name, span })
}

/** A lane can stand for several instances, or for the containers of a pod, so a cross says which one has exited. */
function exitLabel(context: RowContext, { actor, end }: Span): string {
  const { run, followsOneInstance } = context
  const isOneOfMany = !followsOneInstance && knownInstances(run.trace).byId.size > 1
  const isContainer = actor.role === 'task' && tasksOf(run, actor, end)[0]?.workload.kind === 'pod'
  const names = [isOneOfMany && shortTaskId(actor.instance ?? ''), isContainer && programName(context, actor, end)]
  return names.filter(Boolean).join(' ')
}

function isUnplanned(run: RunIndex, { actor, end }: Span): boolean {
  const { trace } = run
  const cause = run.causeOf(end)
  if (actor.role === 'executor') {
    // An executor exits by itself after its last task, however that has ended.
    if (['ended', 'gone', 'exited'].includes(trace.oldStateAt(end)) && run.isMessage(cause)) return false
    if (trace.type[cause] === RECORD.action) return true
  }
  return processEndOf(trace, tasksOf(run, actor, end), end) === 'failed'
}

function eventFields(context: RowContext, row: DiagramRow, event: number): Partial<DiagramRow> {
  const { run, list, words, revealed } = context
  const container = list.visibility.participantsOf(event).find(({ role }) => role === 'task')
  const track = container && list.spans.lifeOf(container)?.track
  const creates = isCreation(run, event)
  const endsWork = workFinishedBy(run, event) !== undefined
  const hasFailed = endsWork && !words.hidesCauses && hasWorkFailed(run, event)
  const isExit = (state: number): boolean =>
    run.from(state).role === 'executor' && run.trace.newStateAt(state) === 'gone'
  // A bar, a box or a cross says more than these states.
  const isReplaced = (state: number): boolean =>
    creates ||
    hasFailed ||
    isExit(state) ||
    /^(?:registering\.(?:pulling|fetching|starting)|inspecting)$/.test(run.trace.newStateAt(state))
  const marks = (row.marks ?? []).map((mark) =>
    isReplaced(mark.ordinal) && !revealed.includes(mark.ordinal) ? { ...mark, hidesText: true } : mark,
  )
  if (creates) return { track, marks, ...creationFields(context, row, event) }
  if (!endsWork) return { track, marks }
  return { track, marks, workMs: workMs(run, event), ...(hasFailed && { remark: words.t('work.failed') }) }
}

function creationFields(context: RowContext, row: DiagramRow, event: number): Partial<DiagramRow> {
  const { run, list } = context
  if (run.isMessage(event)) return { creates: programName(context, run.to(event), event) }
  if (!list.lanes.has('executor')) return {}
  const hops = [{ from: row.lane as string, to: 'executor', fate: 'arrived', step: null } as const]
  return { shape: 'message', colorOwner: row.owner, hops, creates: programName(context, run.from(event), event) }
}
