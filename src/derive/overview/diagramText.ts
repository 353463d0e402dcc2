/**
 * Exports the Overview, which summarizes a run in chapters, as a Mermaid or PlantUML sequence diagram. A lane is a
 * lifeline. A row is either a note on one `lane` or a chain of arrows (`hops`). Rows with one `repeat` form a loop.
 */
import { assembleDiagram, DIAGRAM_SYNTAX, type DiagramSyntax, type ExportFormat } from '../text/diagramSyntax.ts'
import type { Formats } from '../text/whyText.ts'
import type { LaneId, Overview, OverviewArrow, OverviewRow } from './chapter.ts'
import { Phrases } from './phrases.ts'
import { chapterHeading, startTimeText } from './summary.ts'

const FIXED_LANES: readonly LaneId[] = ['master', 'agents', 'executors']
const isScheduler = (lane: LaneId): boolean => lane.startsWith('framework:')

/** Draws all chapters up to the trace record with the index `cursor`. The text ends with a newline. */
export function overviewDiagram(format: ExportFormat, overview: Overview, cursor: number, words: Formats): string {
  const syntax = DIAGRAM_SYNTAX[format]
  const phrases = new Phrases(words)
  const chapters = overview
    .chaptersAt(cursor)
    .map((chapter) => ({ chapter, rows: overview.bodyAt(chapter.id, cursor).rows }))
  const lanes = lanesOf(chapters.flatMap(({ rows }) => rows))
  const idOf = (lane: LaneId): string => `p${lanes.indexOf(lane)}`
  const nameOf = (lane: LaneId): string =>
    isScheduler(lane) ? phrases.framework(lane.slice('framework:'.length)) : phrases.tOrEmpty(`lane.${lane}`)
  return assembleDiagram(syntax, [
    ...lanes.map((lane) => syntax.lane(idOf(lane), syntax.escaped(nameOf(lane)))),
    ...chapters.flatMap(({ chapter, rows }) => [
      syntax.chapter(syntax.escaped(`${startTimeText(chapter)}: ${chapterHeading(chapter)}`), lanes.map(idOf)),
      ...rowLines(syntax, rows, idOf),
    ]),
  ])
}

function lanesOf(rows: readonly OverviewRow[]): readonly LaneId[] {
  const used = new Set(rows.flatMap(({ hops, lane }) => (lane ? [lane] : hops.flatMap(({ from, to }) => [from, to]))))
  const schedulers = [...used].filter((lane) => lane === 'schedulers' || isScheduler(lane))
  return [
    ...(used.has('client') ? (['client'] as const) : []),
    ...schedulers,
    ...FIXED_LANES,
    ...(used.has('daemons') ? (['daemons'] as const) : []),
  ]
}

function rowLines(syntax: DiagramSyntax, rows: readonly OverviewRow[], idOf: (lane: LaneId) => string): string[] {
  const { escaped } = syntax
  return rows.flatMap((row, rowIndex) => {
    const { repeat, lane, hops, shape } = row
    const loopStart = repeat && rows[rowIndex - 1]?.repeat?.id !== repeat.id ? [`loop ${escaped(repeat.label)}`] : []
    const loopEnd = repeat && rows[rowIndex + 1]?.repeat?.id !== repeat.id ? ['end'] : []
    const arrows = hops.map((hop, index) => {
      const style = { isDashed: shape !== 'message', isLost: hop.fate === 'lost' }
      return syntax.arrow(idOf(hop.from), idOf(hop.to), style, escaped(hopText(row, hop, index)))
    })
    return [...loopStart, ...(lane ? [syntax.note(idOf(lane), escaped(row.label))] : arrows), ...loopEnd]
  })
}

/** The label stands on the first arrow of a row; the others have only their number in the twelve steps of a launch. */
function hopText({ label }: OverviewRow, { step }: OverviewArrow, index: number): string {
  return [step === null ? '' : `(${step})`, index === 0 ? label : ''].join(' ').trim() || '…'
}
