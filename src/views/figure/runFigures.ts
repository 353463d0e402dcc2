/** The figures of a whole run: a complete one for the CLI and the transcript, and one per incident for handouts. */
import type { Words } from '#content/locales/words.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { relayHopsOf } from '../diagram/relayRows.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { momentAt } from '../moment/moment.ts'
import { mainRecordOf } from '../moment/selectedRow.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import { stepAt } from '../steps/step.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { figureOf, type RunFigure } from './figure.ts'
import { causeNotes } from './figureNotes.ts'

const OVERVIEW: ViewOptions = { ...DEFAULT_VIEW, figure: 'overview', followsLaunch: true }

export function wholeRunFigure(now: TraceMoment, words: Words, view = OVERVIEW): RunFigure {
  const moment = momentAt(now, view, words)
  const chapters = pageOverviewOf(now.trace, now.scenario, words).chaptersAt(now.ordinal)
  return figureOf({ moment, toggled: new Map(chapters.map(({ id }) => [id, true])), spareHeight: () => 0 }, words)
}

/** The chapters of the earlier actions that a figure shows as a part of its own incident, such as a repaired fault. */
function absorbedBy({ moment: { result }, sections }: RunFigure): readonly string[] {
  const { period, interrupted } = result ?? {}
  const causes = [...(period?.opening.actions ?? []), interrupted?.root, interrupted?.fault]
  return sections.flatMap(({ line }) => (causes.some((cause) => cause?.id === line.id) ? line.id : []))
}

/** In the order of time. An action that had no result before the next one is a part of that one's figure. */
function incidentFigures(now: TraceMoment, view: ViewOptions, words: Words): readonly RunFigure[] {
  const { trace, scenario } = now
  const [scan, overview] = [scanOf(trace, scenario), pageOverviewOf(trace, scenario, words)]
  const figures = [figureOf({ moment: momentAt(now, view, words) }, words)]
  for (let end = lastChangeAt(scan, now.ordinal).ordinal - 1; end >= 0;) {
    const change = lastChangeAt(scan, end)
    if (change.actions.length + change.frameworks.length === 0) break
    const absorbed = figures.flatMap(absorbedBy)
    if (change.frameworks.length > 0 || change.actions.some(({ id }) => !absorbed.includes(id))) {
      const ordinal = Math.min(end, findOutcomeRecord(overview, { trace, scenario, at: Infinity }, change) ?? end)
      const moment = momentAt({ trace, scenario, ordinal, at: scan.timeOf(ordinal) }, view, words)
      if (moment.result) figures.unshift(figureOf({ moment }, words))
    }
    end = Math.min(end, change.ordinal) - 1
  }
  return figures
}

export interface ListedStep {
  readonly id: string
  /** "7" or "10–12"; empty for a note on an incident. */
  readonly number: string
  readonly headline: string
  readonly why: string
}

/** What "Step through it" says at the numbered arrows of a launch, and at the events and waits of an incident. */
function stepsOf(figure: RunFigure, listsNumbers: boolean, words: Words): readonly ListedStep[] {
  const { moment, sections } = figure
  const { reached, view } = moment
  const causes = causeNotes(figure, words)
  const explain = (row: DiagramRow, ordinal: number): ListedStep | [] => {
    const selected = momentAt(reached, view, words, { selection: { ordinal, rowId: row.id } })
    const step = selected.isSelected && stepAt(selected, view.figure, words)
    const numbers = selected.row?.hops.flatMap((hop) => (hop.isMuted ? [] : (hop.step ?? []))) ?? []
    const number = [...new Set([numbers[0], numbers.at(-1)])].join('–')
    return step && step.why ? { id: `${row.id} ${number}`, number, headline: step.headline, why: step.why } : []
  }
  const steps = sections.flatMap(({ line, rows }) =>
    rows.flatMap((row) => {
      const isNumbered = row.hops.some(({ step }) => step !== null)
      const isEvent = row.shape === 'note' && row.records.length > 0 && ['fault', 'recovery'].includes(line.kind)
      const isListed = isNumbered ? listsNumbers && !row.hidesSteps : isEvent || causes.has(row.id)
      const hops = relayHopsOf(row).map(({ record }) => record)
      const records = isNumbered && hops.length > 0 ? hops : [mainRecordOf(reached.trace, row)]
      return isListed ? records.flatMap((record) => explain(row, record)) : []
    }),
  )
  // A number comes again with each round and each update. We keep the last one up to the highest step, TASK_RUNNING.
  const rank = ({ number }: ListedStep): number => Number.parseInt(number) || 0
  const launch = steps.slice(0, steps.findLastIndex((step) => rank(step) === Math.max(...steps.map(rank))) + 1)
  const lastOf = (step: ListedStep) => launch.findLast(({ number }) => number === step.number) ?? step
  const numbered = steps.filter((step) => step.number && step === lastOf(step)).toSorted((a, b) => rank(a) - rank(b))
  return steps.flatMap((step) => (step.number ? (step === lastOf(step) && numbered.shift()) || [] : step))
}

export interface HandoutFigure {
  readonly figure: RunFigure
  readonly steps: readonly ListedStep[]
}

const hasLaunch = ({ sections }: RunFigure): boolean =>
  sections.some(({ line, rows }) => line.kind === 'launch' && rows.length > 0)

/** Each note and each step is listed once: a step under the first launch, or without one under the first relaunch. */
export function withNotes(figures: readonly RunFigure[], words: Words): readonly HandoutFigure[] {
  const listed = new Set<string>()
  const isNew = ({ number, why }: ListedStep): boolean => listed.size < listed.add(number || why).size
  const listsNumbers = (figure: RunFigure): boolean => hasLaunch(figure) || !figures.some(hasLaunch)
  return figures.map((figure) => ({ figure, steps: stepsOf(figure, listsNumbers(figure), words).filter(isNew) }))
}

/** Steps 1 to 3 happen when the cluster starts, so the figure of the first launch opens that chapter too. */
function withClusterStart(figure: RunFigure, words: Words): RunFigure {
  const { moment, sections } = figure
  const [start, second] = pageOverviewOf(moment.now.trace, moment.now.scenario, words).chaptersAt(moment.now.ordinal)
  const isFirstLaunch = start?.kind === 'start' && second?.kind === 'launch' && sections[0]?.line.id === second.id
  const opensStart = isFirstLaunch && !moment.result?.interrupted
  return opensStart ? figureOf({ moment, toggled: new Map([[start.id, true]]) }, words) : figure
}

export function handoutFigures(now: TraceMoment, view: ViewOptions, words: Words): readonly HandoutFigure[] {
  const figures = incidentFigures(now, { ...view, followsLaunch: true }, words)
  return withNotes(
    figures.map((figure, index) => (index === 0 ? withClusterStart(figure, words) : figure)),
    words,
  )
}
