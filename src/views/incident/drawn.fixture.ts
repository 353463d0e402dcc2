/** The Overview at a result as the page lays it out, without a browser. */
import { fitColumns } from '#ui/diagram/columns.ts'
import { spareHeightIn } from '#ui/diagram/incident/fitting.ts'
import { incidentLanes } from '../diagram/lanes.ts'
import { rowContextOf } from '#ui/diagram/rowContext.ts'
import { layoutRows } from '#ui/diagram/rowStack.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import type { Moment } from '../moment/moment.ts'
import { continuedLabel } from '#narration/text/continuedLabel.ts'
import { barsOf } from './bars.ts'
import { planIncident, showIncident } from './incident.ts'

/** The diagram's area below two apps' tracks, in a window of 1366×650, and in one so tall that nothing collapses. */
export const LAPTOP = { width: 736, height: 453 }
export const TALL = { width: 736, height: 3000 }

const words = WORDS.with('overview')
const secondsIn = (text: string) => (text ? Number.parseFloat(text.replaceAll(',', '')) : undefined)

/** `items` are the lines and rows from top to bottom, with the times that the page prints. */
export function drawn(moment: Moment, area = LAPTOP, choices = {}) {
  const { scenario, ordinal } = moment.now
  const spareHeight = spareHeightIn(area, words, scenario)
  const plan = planIncident(moment, WORDS, spareHeight)
  const shown = showIncident(plan, { view: moment.view, ...choices })
  const options = { width: area.width, hasGutter: true, hasBars: true, folded: {}, highlighted: [] }
  const columns = fitColumns(incidentLanes(words, scenario, shown), options)
  const itemsOf = ({ rows, fromMs, isCompact, chapter: home, line, isContinued }) => {
    const context = rowContextOf(words, { columns, fromMs, isCompact, isOverview: true, times: 'gaps' })
    return layoutRows(rows, context).rows.map(({ row, time, pill }, k) => {
      const text = (row.drawnLabel ?? row.label).replaceAll('\u00a0', ' ')
      return { row, home, line, pill, text, isContinued: isContinued && k === 0, seconds: secondsIn(time) }
    })
  }
  const items = shown.lines.flatMap((chapter) => [
    {
      chapter,
      isOpen: shown.open.some((one) => one.chapter === chapter),
      text: chapter.label,
      seconds: secondsIn(words.number(chapter.fromMs / 1000, 1)),
    },
    ...shown.stretches.filter(({ line }) => line === chapter).flatMap(itemsOf),
  ])
  const bars = barsOf(plan, shown, ordinal)
  /** The index of the item at which the bars have a position; the number of items for their end. */
  const placeOf = (position: number): number => {
    const { id, rowId } = bars.anchors[position] ?? {}
    return id ? items.findIndex(({ row, chapter }) => (rowId ? row?.id === rowId : chapter?.id === id)) : items.length
  }
  const fits = plan.sparePxPerRow !== undefined || spareHeight(shown, plan.pastWait?.contents ?? null) >= 0
  return { moment, plan, shown, columns, bars, items, placeOf, fits }
}

/** A bar is `:` while starting, `|` while serving and `x` at its end. `]` is the bracket. */
function barsText({ bars, placeOf }, place: number): string {
  if (!bars || place < placeOf(0)) return ''
  const signs = bars.bars.map(({ from, to, end, parts }) => {
    if (end && placeOf(to) === place) return 'x'
    if (place < placeOf(from) || place >= placeOf(to)) return ' '
    return parts.findLast((part) => placeOf(part.from) <= place).isServing ? '|' : ':'
  })
  const isBracketed = [bars.bracket, bars.downBracket].some((one) =>
    one?.extents.some(({ from, to }) => placeOf(from) <= place && place <= placeOf(to)),
  )
  return signs.join('') + (isBracketed ? ' ]' : '')
}

export function drawnText(drawing): string {
  const { plan, bars, items, fits } = drawing
  const { headline, phases = [] } = plan.situation.result ?? {}
  const lines = items.map(({ row, isOpen, seconds = '', text, home, isContinued }, place) => {
    const sign = row ? `  ${row.shape === 'pause' ? '…' : row.members ? '▸' : ' '}` : isOpen ? 'v' : '>'
    const heading = isContinued ? `         ${continuedLabel(words, home.label)}\n` : ''
    return `${heading}${String(seconds).padStart(6)} ${`${sign} ${text}`.padEnd(66)} ${barsText(drawing, place)}`.trimEnd()
  })
  const extras = [
    bars?.downBracket && `bracket: ${bars.downBracket.lines.join(' ')}`,
    bars?.bracket && `bracket: ${bars.bracket.lines.join(' ')}`,
    bars?.versions && `bars: ${bars.versions.labels.filter(Boolean).join(', ')}`,
    plan.pastWait && 'card',
    !fits && 'scrolls',
  ]
  return [headline, ...phases.map(({ time, label }) => `[${time} ${label}]`), ...lines, ...extras.filter(Boolean)]
    .join('\n')
    .replaceAll('\u00a0', ' ')
}
