/** What Flow exports: the heading of its left column, and the rows that led to it. */
import { type DiagramFrame, diagramText, headingTexts, timeText } from '#derive/figure/figureText.ts'
import type { ListedStep } from '#derive/figure/runFigures.ts'
import { hostsAt } from '#derive/flow/bars.ts'
import { explainFlowRow } from '#derive/flow/explain.ts'
import { rowOfProgress } from '#derive/flow/narration.ts'
import { dueResultAt } from '#derive/flow/result.ts'
import { firstRecordOf, type FlowSheet, flowSheetOf } from '#derive/flow/sheet.ts'
import { isTroubleRow } from '#derive/flow/texts.ts'
import type { FlowRow } from '#derive/flow/types.ts'
import type { MomentWords } from '#derive/moment/moment.ts'
import { scanOf } from '#derive/overview/overview.ts'
import { lastChangeAt } from '#derive/result/change.ts'
import type { Result } from '#derive/result/types.ts'
import { type Heading, resultHeading } from '#derive/steps/heading.ts'
import { componentName } from '#derive/text/names.ts'
import type { ExportFormat } from '#derive/text/diagramSyntax.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { playbackMoment, type Session } from '#store/session/session.ts'
import { labelOf, verdictLines } from './labels.ts'

export interface FlowFigure {
  readonly now: TraceMoment
  readonly sheet: FlowSheet
  readonly heading: Heading
  readonly result: Result | null
  readonly rows: readonly FlowRow[]
  readonly footnotes: readonly string[]
}

/** The page's figure has at least the rows of a laptop's screen. */
const SCREEN_PX = 520
const MAX_ROWS = 200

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
  const wanted = sheet.rows.slice(first, 1 + (selected ? selectedIndex : last))
  const count = wanted.length - MAX_ROWS
  const footnotes = count > 0 ? [words.with('overview').t('follow.hidden', { count })] : []
  return { now, sheet, heading, result, rows: wanted.slice(-MAX_ROWS), footnotes }
}

export const flowFigureOfPage = (session: Session, words: MomentWords): FlowFigure =>
  flowFigureAt(playbackMoment(session), words, { selectedIndex: selectedRowIndex(session), minPx: SCREEN_PX })

/** For a handout: explains the first important row of each kind that `explained` lacks, and adds the kind to it. */
export function flowNotes(
  { sheet, rows }: FlowFigure,
  words: MomentWords,
  explained: Set<string>,
): readonly ListedStep[] {
  const notes: ListedStep[] = []
  for (const row of rows) {
    if (row.isMinor || explained.has(row.kind)) continue
    explained.add(row.kind)
    const { headline, text: why } = rowHeading(sheet, words, row)
    if (why) notes.push({ id: row.kind, number: '', headline, why })
  }
  return notes
}

export function flowText(
  format: ExportFormat,
  figure: FlowFigure,
  annotations: Pick<DiagramFrame, 'note' | 'setup'>,
  words: MomentWords,
): string {
  const { now, sheet, heading, result, rows, footnotes } = figure
  const laneIds = [
    'client',
    ...now.scenario.frameworks.map(({ id }) => id),
    'master',
    ...hostsAt(now).map(({ id }) => id),
  ]
  const lanes = new Map(laneIds.map((id) => [id, componentName(words, id)]))
  const title = heading.headline
  const frame = { ...annotations, title, texts: headingTexts(heading, result, title, words), footnotes, lanes }
  return diagramText(format, frame, words, ({ syntax, ids }) =>
    rows.flatMap((row, index) => {
      const time = timeText(words, row.fromMs)
      const isNewTime = time !== timeText(words, rows[index - 1]?.fromMs ?? -1000)
      const label = labelOf(sheet.run, words, row, now.ordinal)
      const text = syntax.escaped((isNewTime ? time + words.colon : '') + label)
      const idsOf = (names: readonly string[]) => names.flatMap((name) => ids.get(name) ?? [])
      const isDashed = row.kind === 'status' || row.kind === 'decline'
      const arrows = row.arrows.flatMap(({ from, to, isLost }) => {
        const [sender, receiver] = idsOf([from, to])
        return sender && receiver ? syntax.arrow(sender, receiver, { isDashed, isLost }, text) : []
      })
      const verdicts = row.isMinor ? [] : verdictLines(sheet.run, words, row)
      const notes = verdicts.map((line, i) =>
        syntax.note(ids.get(row.verdicts[i]?.agent ?? '') ?? 'p0', syntax.escaped(line)),
      )
      if (arrows.length > 0) return [...new Set(arrows), ...notes]
      const over = idsOf(row.lanes.some((lane) => ids.has(lane)) ? row.lanes : ['master'])
      return over.flatMap((id) => (isTroubleRow(row) ? syntax.trouble([id], text) : syntax.note(id, text)))
    }),
  )
}
