/** A moment's heading and the rows that lead to it. Pictures, Mermaid, PlantUML and handouts draw this. */
import { sum } from 'd3'
import { incidentLanes } from '../diagram/lanes.ts'
import type { DiagramRow, Lane } from '../diagram/types.ts'
import {
  type IncidentPlan,
  planIncident,
  showIncident,
  type ShownIncident,
  type SpareHeight,
} from '../incident/incident.ts'
import { type Moment, momentAt, type MomentWords } from '../moment/moment.ts'
import { mainRecordOf } from '../moment/selectedRow.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { type Heading, headingOf } from '../steps/heading.ts'
import { mergedChapters } from './mergedChapters.ts'

/** So many rows and lines fit on a sheet of A4, together with their notes. */
const ROWS_PER_SHEET = 24
/** A shorter figure spreads by this much for each row that it lacks. */
const SPREAD_PX = 4

type PlannedIncident = ShownIncident & { readonly plan: IncidentPlan }

export interface FigureRequest {
  readonly moment: Moment
  /** The page's own rows. Without them, the figure plans its rows for `spareHeight`. */
  readonly incident?: PlannedIncident | null | undefined
  /** The chapters that the user has expanded (true) or collapsed. */
  readonly toggled?: ReadonlyMap<string, boolean> | undefined
  /** The chapter that is open on the page, if it is not the moment's. */
  readonly chapterId?: string | null | undefined
  /** A result collapses rows until this is not negative. By default it is fitted to a sheet of A4. */
  readonly spareHeight?: SpareHeight
  /** Whether the run is one of a comparison, which collapses more. */
  readonly isCompared?: boolean
}

/** A chapter's line, and the rows below it, which may be those of an earlier chapter. */
export interface Section {
  readonly line: Chapter
  readonly rows: readonly DiagramRow[]
}

export interface RunFigure {
  /** The run ends here, even if the page has later rows below a selected one. */
  readonly moment: Moment
  readonly heading: Heading
  readonly lanes: readonly Lane[]
  readonly sections: readonly Section[]
  /** What the Overview has at this moment. Null in an exercise, and if no chapter is open. */
  readonly incident: PlannedIncident | null
  /** The Follow choice, and what is left out. */
  readonly footnotes: readonly string[]
}

/** The record of the row that the heading explains, if that row is selected. */
export const selectedRecordOf = ({ isSelected, isSummary, row, now }: Moment): number | null =>
  isSelected && !isSummary && row ? mainRecordOf(now.trace, row) : null

function spareOnSheet({ lines, stretches }: ShownIncident): number {
  const spareRows = ROWS_PER_SHEET - lines.length - sum(stretches, ({ rows }) => rows.length)
  return spareRows < 0 ? -Infinity : spareRows * SPREAD_PX
}

/** Cuts off what the page shows below a selected row. */
function endingAtSelection(incident: PlannedIncident, { isSelected, row, chapter }: Moment): PlannedIncident {
  const { plan, stretches } = incident
  const isSelectedRow = ({ id }: DiagramRow): boolean => isSelected && id === row?.id
  const index = stretches.findIndex(({ rows }) => rows.some(isSelectedRow))
  const last = stretches[index]
  if (!last || stretches.at(-1)?.rows.at(-1)?.id === row?.id) return incident
  const count = last.rows.findIndex(isSelectedRow) + 1
  const rows = last.rows.slice(0, count)
  const slice = (from: number, to: number) => rows.slice(Math.max(0, from), to)
  const body = { ...last.body, count, newest: count - 1, slice }
  const above = stretches.slice(0, index).map((stretch) => ({ ...stretch, isCurrent: false }))
  const lines = incident.lines.slice(0, incident.lines.indexOf(last.line) + 1)
  return {
    ...incident,
    // A result would draw the whole outage beside these rows.
    plan: { ...plan, situation: { ...plan.situation, result: null } },
    chapters: incident.chapters.map((one) => (one.id === chapter?.id ? chapter : one)),
    lines,
    open: incident.open.filter((one) => lines.includes(one.chapter)),
    stretches: [...above, { ...last, rows, entries: last.entries.slice(0, count), body, isCurrent: true }],
  }
}

function incidentOf(request: FigureRequest, words: MomentWords): PlannedIncident | null {
  if (request.incident) return endingAtSelection(request.incident, request.moment)
  const { moment, toggled = new Map(), spareHeight = spareOnSheet, isCompared } = request
  const plan = planIncident(moment, words, spareHeight, isCompared)
  if (!plan) return null
  const markedId = moment.result ? undefined : moment.row?.id
  return { ...showIncident(plan, { view: moment.view, toggled, markedId }), plan }
}

function sectionsOf({ chapters, lines, stretches }: ShownIncident): readonly Section[] {
  const rowsBelow = ({ id }: Chapter) =>
    stretches.flatMap(({ line, rows, isCompact }) =>
      line.id !== id ? [] : isCompact ? rows.map((row) => ({ ...row, hidesSteps: true })) : rows,
    )
  return chapters.flatMap((line) => (lines.some(({ id }) => id === line.id) ? { line, rows: rowsBelow(line) } : []))
}

function diagramOf(request: FigureRequest, words: MomentWords): Omit<RunFigure, 'moment' | 'heading'> {
  const { moment, chapterId } = request
  const { now, view } = moment
  const openId = chapterId ?? moment.chapter?.id
  // An incident names its causes, which an exercise asks for.
  if (words.hidesCauses) return { incident: null, ...mergedChapters(moment, [openId], words) }
  const isOverview = view.figure === 'overview'
  const inOverview = isOverview ? moment : momentAt(now, { ...view, figure: 'overview' }, words)
  const incident = incidentOf({ ...request, moment: inOverview }, words)
  if (!incident?.open.length) return { incident: null, ...mergedChapters(moment, [openId], words) }
  if (!isOverview)
    return { incident, ...mergedChapters(moment, [openId, ...incident.lines.map(({ id }) => id)], words) }
  const lanes = incidentLanes(words.with('overview'), now.scenario, incident)
  return { incident, lanes, sections: sectionsOf(incident), footnotes: [] }
}

export function figureOf(request: FigureRequest, words: MomentWords): RunFigure {
  const moment = { ...request.moment, reached: request.moment.now }
  return { moment, heading: headingOf(moment, words), ...diagramOf({ ...request, moment }, words) }
}
