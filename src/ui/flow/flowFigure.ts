/** What Flow exports: the heading of its left column, and the rows that led to it. */
import { type DiagramFrame, diagramText, headingTexts, timeText } from '#views/figure/figureText.ts'
import type { ListedStep } from '#views/figure/runFigures.ts'
import { hostsAt } from '#views/flow/bars.ts'
import { explainFlowRow } from '#views/flow/explain.ts'
import { rowOfProgress } from '#views/flow/narration.ts'
import { dueResultAt } from '#views/flow/result.ts'
import { firstRecordOf, type FlowSheet, flowSheetOf } from '#views/flow/sheet.ts'
import { isTroubleRow, tasksOfRow } from '#views/flow/texts.ts'
import type { FlowArrow, FlowRow } from '#views/flow/types.ts'
import type { MomentWords } from '#views/moment/moment.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import type { Result } from '#narration/result/types.ts'
import { type Heading, resultHeading } from '#views/steps/heading.ts'
import { componentName } from '#narration/text/names.ts'
import type { ExportFormat } from '#narration/text/diagramSyntax.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { playbackMoment, type Session } from '#store/session/session.ts'
import { labelOf, verdictNotes } from './labels.ts'

export interface FlowFigure {
  readonly now: TraceMoment
  readonly sheet: FlowSheet
  readonly heading: Heading
  readonly result: Result | null
  /** All rows, or the first and the last ones of a long figure. `gapText` then counts those between them. */
  readonly parts: readonly (readonly FlowRow[])[]
  readonly gapText: string
}

/** The page's figure has at least the rows of a laptop's screen. */
const SCREEN_PX = 520
const PART_ROWS = 100

function rowHeading({ run }: FlowSheet, words: MomentWords, row: FlowRow | undefined): Heading {
  if (!row) return { above: '', headline: words.with('flow').t('intro.title'), text: '' }
  const { headline, sentences } = explainFlowRow(run, words, row, labelOf(run, words, row, row.stop))
  return { above: '', headline, text: words.hidesCauses ? '' : sentences.join(words.gap) }
}

/** Begins at the cause of its heading, or earlier to fill `minPx`, and ends at a selected row. */
export function flowFigureAt(now: TraceMoment, words: MomentWords, { selectedIndex = -1, minPx = 0 } = {}): FlowFigure {
  const sheet = flowSheetOf(now)
  const last = sheet.indexAt(now.ordinal)
  const selected = sheet.rows[selectedIndex]
  const change = lastChangeAt(scanOf(now.trace, now.scenario), selected?.stop ?? now.ordinal)
  const result = selected || words.hidesCauses ? null : dueResultAt(now, words, change)
  const changeIndex = change.actions.length > 0 ? sheet.indexOfRecord(change.ordinal) : -1
  const heading = result
    ? resultHeading(result, words)
    : rowHeading(sheet, words, selected ?? rowOfProgress(sheet, change, changeIndex, last))
  const from = result ? Math.min(result.firstOrdinal, result.period.ordinal) : change.ordinal
  const screenTop = (selected?.top ?? sheet.yAt(now)) - minPx
  const first = 1 + sheet.lastIndex((row) => firstRecordOf(row) < from && row.top < screenTop)
  const rows = sheet.rows.slice(first, 1 + (selected ? selectedIndex : last))
  const count = rows.length - 2 * PART_ROWS
  const parts = count > 0 ? [rows.slice(0, PART_ROWS), rows.slice(-PART_ROWS)] : [rows]
  return { now, sheet, heading, result, parts, gapText: words.with('overview').t('follow.hidden', { count }) }
}

export const flowFigureOfPage = (session: Session, words: MomentWords): FlowFigure =>
  flowFigureAt(playbackMoment(session), words, { selectedIndex: selectedRowIndex(session), minPx: SCREEN_PX })

/** For a handout: explains the first important row of each kind that `explained` lacks, and adds the kind to it. */
export function flowNotes({ sheet, parts }: FlowFigure, words: MomentWords, explained: Set<string>): ListedStep[] {
  return parts.flat().flatMap((row) => {
    if (row.isMinor || explained.has(row.kind)) return []
    explained.add(row.kind)
    const { headline, text: why } = rowHeading(sheet, words, row)
    return why ? { id: row.kind, number: '', headline, why } : []
  })
}

/** The text formats label each arrow and note, so one on a host counts only what that host has. */
function rowOnHost({ run }: FlowSheet, row: FlowRow, ends: readonly string[]): FlowRow {
  const lanes = row.lanes.filter((id) => ends.includes(id))
  if (lanes.length === 0 || row.kind === 'action' || row.kind === 'crashLoop') return row
  const tasks = tasksOfRow(run, row).flatMap(({ id, agent }) => (lanes.includes(agent) ? id : []))
  const arrows = row.arrows.filter(({ from, to }) => lanes.includes(from) || lanes.includes(to))
  return { ...row, lanes, tasks, arrows }
}

/** Equal arrows are written once, so the master forwards the status updates after all hosts have sent theirs. */
function inOrderOfHops({ kind, arrows, framework }: FlowRow): FlowRow['arrows'] {
  const hopOf = ({ to }: FlowArrow): number => ['master', framework, 'client'].indexOf(to)
  return kind === 'status' ? arrows.toSorted((a, b) => hopOf(a) - hopOf(b)) : arrows
}

export function flowText(
  format: ExportFormat,
  figure: FlowFigure,
  annotations: Pick<DiagramFrame, 'note' | 'setup'>,
  words: MomentWords,
): string {
  const { now, sheet, heading, result, parts, gapText } = figure
  const components = [{ id: 'client' }, ...now.scenario.frameworks, { id: 'master' }, ...hostsAt(now)]
  const lanes = new Map(components.map(({ id }) => [id, componentName(words, id)]))
  const title = heading.headline
  const frame = { ...annotations, title, texts: headingTexts(heading, result, title, words), footnotes: [], lanes }
  return diagramText(format, frame, words, ({ syntax, ids }) => {
    const idOf = (lane = ''): string => ids.get(lane) ?? (ids.get('master') as string)
    const linesOf = (row: FlowRow, index: number, rows: readonly FlowRow[]): readonly string[] => {
      const time = timeText(words, row.fromMs)
      const stamp = time === timeText(words, rows[index - 1]?.fromMs ?? -1000) ? '' : time + words.colon
      const textOn = (...ends: string[]): string =>
        syntax.escaped(stamp + labelOf(sheet.run, words, rowOnHost(sheet, row, ends), now.ordinal))
      const isDashed = row.kind === 'status' || row.kind === 'decline'
      const arrows = inOrderOfHops(row)
        .filter(({ from, to }) => ids.has(from) && ids.has(to))
        .map(({ from, to, isLost }) => syntax.arrow(idOf(from), idOf(to), { isDashed, isLost }, textOn(from, to)))
      const verdicts = row.isMinor ? [] : verdictNotes(sheet.run, words, row)
      const notes = verdicts.map(({ agent, text }) => syntax.note(idOf(agent), syntax.escaped(text)))
      if (arrows.length > 0) return [...new Set(arrows), ...notes]
      const over = row.kind === 'repeat' ? [] : row.lanes.filter((lane) => ids.has(lane))
      return (over.length > 0 ? over : ['master']).flatMap((lane) =>
        isTroubleRow(row) ? syntax.trouble([idOf(lane)], textOn(lane)) : syntax.note(idOf(lane), textOn(lane)),
      )
    }
    const gap = syntax.pause(idOf('master'), syntax.escaped(gapText))
    return parts.flatMap((rows, index) => [...(index > 0 ? [gap] : []), ...rows.flatMap(linesOf)])
  })
}
