/** A workload's figures in both runs. Equal figures are left out, and the one of the headline comes first. */
import { type Both, forBothSides, type SideName, SIDES } from '#views/compare/chapters.ts'
import {
  type DifferenceKind,
  SAME_TIME_MS,
  type WorkloadComparison,
  type WorkloadOutcome,
} from '#views/compare/outcomes.ts'
import { compareService } from '#facts/history/serviceDifference.ts'
import type { CompareWords } from './compareWords.ts'

interface Cell {
  readonly text: string
  /** The length of its bar, in the figure's unit. */
  readonly size: number
  /** The run with more of it is the worse one. Absent if the figure is neither good nor bad. */
  readonly harm?: number
}

export type FigureRow = Both<Cell> & { readonly label: string; readonly worse: SideName | undefined }

const differs = ({ left, right }: FigureRow): boolean => left.text !== right.text

/** If none differs, the first row shows the state of both runs. */
const differing = (rows: readonly FigureRow[]): readonly FigureRow[] =>
  rows.some(differs) ? rows.filter(differs) : rows.slice(0, 1)

function rowOf(
  app: WorkloadComparison,
  label: string,
  cellOf: (outcome: WorkloadOutcome) => Cell,
  absent = '–',
): FigureRow {
  const { left, right } = forBothSides((side): Cell => (app[side] ? cellOf(app[side]) : { text: absent, size: 0 }))
  const gap = left.text === right.text ? 0 : (left.harm ?? NaN) - (right.harm ?? NaN)
  return { label, left, right, worse: gap > 0 ? 'left' : gap < 0 ? 'right' : undefined }
}

/** The figures that tell two runs apart if their times and final counts are the same. */
function serviceRows({ t, span, number }: CompareWords, app: WorkloadComparison) {
  const row = rowOf.bind(null, app)
  const isSameCount = app.left?.service.lowest?.serving === app.right?.service.lowest?.serving
  const lowest = row(t('figure.lowest'), ({ service }) => {
    if (!service.lowest) return { text: t('figure.neverShort'), size: 0, harm: 0 }
    const { serving: count, wanted, totalMs } = service.lowest
    const harm = isSameCount ? totalMs : wanted - count
    return { text: t('figure.ofWantedFor', { count, wanted, span: span(totalMs) }), size: harm, harm }
  })
  const missed = row(t('figure.missed'), ({ service: { missedInstanceMs: ms } }) => ({
    text: number(ms / 1000, ms < 10_000 ? 1 : 0),
    size: ms,
    harm: ms,
  }))
  const falls = row(t('figure.falls'), ({ service }) => ({
    text: number(service.falls),
    size: service.falls,
    harm: service.falls,
  }))
  const firstFall = row(t('figure.firstFall'), ({ service: { firstFallMs: ms } }) => ({
    text: span(ms ?? 0),
    size: ms ?? 0,
  }))
  return { lowest, missed, falls, firstFall }
}

export function figureRows(words: CompareWords, app: WorkloadComparison): readonly FigureRow[] {
  const { t, span, number } = words
  const outcomes = SIDES.flatMap((side) => app[side] ?? [])
  const row = rowOf.bind(null, app)
  const countCell = (count: number): Cell => ({ text: number(count), size: count })
  const timeCell = (ms: number, lasts: boolean): Cell => ({
    text: ms === 0 ? t('figure.never') : lasts ? t('figure.soFar', { span: span(ms) }) : span(ms),
    size: ms,
    harm: ms,
  })
  const momentCell = (ms: number | null): Cell =>
    ms === null ? { text: t('figure.notYet'), size: 0, harm: Infinity } : { text: span(ms), size: ms, harm: ms }
  const isJob = app.workload.kind === 'job'
  const serving = row(
    t(isJob ? 'figure.running' : 'figure.serving'),
    ({ service: { serving: count }, counts: { wanted } }) => ({
      text: wanted === 0 ? number(count) : t('figure.ofWanted', { count, wanted }),
      size: count,
      harm: isJob ? 0 : Math.max(0, wanted - count),
    }),
    t('figure.absent'),
  )
  const down = row(t('figure.down'), ({ service }) => timeCell(service.downMs, service.isDown))
  const short = row(t('figure.short'), ({ service }) => timeCell(service.shortMs, service.isShort))
  // The master may still count instances that are dead.
  const since = row(t('figure.since'), ({ completeSinceMs: ms, service }) =>
    ms !== null && service.isShort ? { text: '–', size: 0 } : momentCell(ms),
  )
  const failed = row(t('figure.failed'), ({ failures }) => ({ ...countCell(failures), harm: failures }))
  const most = row(t('figure.most'), ({ service }) => countCell(service.most))
  const typical = row(t('figure.typical'), ({ typicalTasks }) => countCell(typicalTasks ?? 0))
  const report = row(t('figure.report'), ({ shortfallUntilMs }) => momentCell(shortfallUntilMs))
  const byKind: Partial<Record<DifferenceKind, FigureRow>> = { down, missing: short, time: since, report }
  const details = serviceRows(words, app)
  const leading = app.mainDifference && { ...byKind, ...details, failures: failed }[app.mainDifference]
  const ordered = (rows: readonly FigureRow[]) => differing([...new Set(leading ? [leading, ...rows] : rows)])
  if (outcomes.every(({ typicalTasks }) => typicalTasks !== null)) return differing([typical, failed])
  if (isJob) return ordered(outcomes.some(({ counts }) => counts.wanted > 0) ? [serving, failed] : [failed])
  const wasDegraded = outcomes.some(({ service }) => service.shortMs >= service.downMs + SAME_TIME_MS)
  // An app that has not served yet is waiting, not down.
  const hasServed = outcomes.every(({ service }) => service.most > 0)
  const losses = [
    ...(hasServed || outcomes.some(({ service }) => service.downMs > 0) ? [down] : []),
    ...(wasDegraded ? [short] : []),
  ]
  const hasWaited = outcomes.some(({ service, counts }) => service.fewest < counts.wanted && service.shortMs === 0)
  const rows = [
    serving,
    ...losses,
    ...(outcomes.some(({ service, counts }) => service.most > counts.wanted) ? [most] : []),
    // The end of a loss says no more than its length.
    ...(outcomes.length === 2 && (hasWaited || !losses.some(differs)) ? [since] : []),
  ]
  const hasOtherService = app.left && app.right && compareService(app.left.service, app.right.service) !== 0
  if (!hasOtherService || [serving, ...losses, since].some(differs)) return ordered(rows)
  return ordered([...rows, ...Object.values(details)])
}
