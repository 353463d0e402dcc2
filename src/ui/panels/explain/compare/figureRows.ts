/** A workload's figures in both runs. Equal figures are left out, and the one of the headline comes first. */
import type { Finding } from '#narration/text/conclusion.ts'
import { type Both, forBothSides, type SideName } from '#views/compare/chapters.ts'
import {
  type DifferenceKind,
  differencesOfFigures,
  lossTimes,
  SAME_TIME_MS,
  type WorkloadComparison,
  type WorkloadOutcome,
} from '#views/compare/outcomes.ts'
import { sort } from 'd3'
import type { CompareWords } from './compareWords.ts'

interface Cell {
  readonly text: string
  /** The same for a sentence. */
  readonly finding: Finding
  /** The length of its bar, in the figure's unit. Infinity fills the bar. */
  readonly size: number
  /** The run with more of it is the worse one. Absent if the figure is neither good nor bad. */
  readonly harm?: number
}

type CellOf = (words: CompareWords, outcome: WorkloadOutcome) => Cell

function countCell({ number }: CompareWords, kind: Finding['kind'], value: number): Cell {
  return { text: number(value), finding: { kind, value }, size: value }
}

function timeCell(text: string, kind: Finding['kind'], ms: number): Cell {
  return { text, finding: { kind, value: text }, size: ms, harm: ms }
}

function lossCell({ t, span }: CompareWords, kind: 'down' | 'degraded', ms: number): Cell {
  const states = kind === 'down' ? (['neverDown', 'stillDown'] as const) : (['neverDegraded', 'stillDegraded'] as const)
  if (ms === 0) return { text: t('figure.never'), finding: { kind: states[0] }, size: 0, harm: 0 }
  if (ms === Infinity) return { text: t('figure.lasts'), finding: { kind: states[1] }, size: ms, harm: ms }
  return timeCell(span(ms), kind, ms)
}

const runningCell: CellOf = ({ t, number }, { workload, serving: count, counts: { wanted } }) => {
  const isJob = workload.kind === 'job'
  if (isJob && wanted === 0) return { text: number(count), finding: { kind: 'tasks', value: count }, size: count }
  return {
    text: t('figure.ofWanted', { count, wanted }),
    finding: { kind: isJob ? 'runningTasks' : 'running', value: count, params: { count: wanted } },
    size: count,
    harm: isJob ? 0 : Math.max(0, wanted - count),
  }
}

/** In a pair with equal counts, the time decides which is worse. */
const lowestCell: CellOf = (words, outcome) => {
  if (!outcome.impact) return { ...lossCell(words, 'degraded', 0), text: words.t('figure.neverShort') }
  const { serving: count, wanted } = outcome.impact.lowest
  const { lowestMs } = lossTimes(outcome)
  const lasts = lowestMs === Infinity
  const size = wanted - count
  const harm = size + (lasts ? 0.9 : Math.min(0.8, lowestMs / 1e9))
  const params = { count: wanted }
  if (lasts)
    return {
      text: words.t('figure.ofWanted', { count, wanted }),
      finding: { kind: 'fewest', value: count, params },
      size,
      harm,
    }
  const span = words.span(lowestMs)
  const finding = { kind: 'lowest', value: span, params: { ...params, serving: count } } as const
  return { text: words.t('figure.ofWantedFor', { count, wanted, span }), finding, size, harm }
}

const CELLS = {
  running: runningCell,
  down: (words, outcome) => lossCell(words, 'down', lossTimes(outcome).downMs),
  split: (words, { typicalTasks }) => countCell(words, 'typical', typicalTasks ?? 0),
  duplicates: (words, { duplicates }) => ({
    ...countCell(words, 'duplicates', duplicates),
    ...(duplicates === 0 && { finding: { kind: 'noDuplicates' } }),
    harm: duplicates,
  }),
  degraded: (words, outcome) => lossCell(words, 'degraded', lossTimes(outcome).degradedMs),
  lowest: lowestCell,
  launch: ({ span }, { launchMs }) => timeCell(span(launchMs ?? 0), 'launched', launchMs ?? 0),
  upgrade: ({ span }, { upgrade }) => timeCell(span(upgrade?.tookMs ?? 0), 'upgraded', upgrade?.tookMs ?? 0),
  peak: (words, { upgrade }) => countCell(words, 'peak', upgrade?.peak ?? 0),
  failures: (words, { failures }) => ({ ...countCell(words, 'failures', failures), harm: failures }),
  start: ({ span }, { workload, startMs }) => ({
    ...timeCell(span(startMs ?? 0), workload.kind === 'job' ? 'started' : 'grown', startMs ?? 0),
    harm: 0,
  }),
  report: ({ t, span }, { reportDelayMs: ms }) =>
    ms < SAME_TIME_MS
      ? { text: t('figure.noDelay'), finding: { kind: 'noReportDelay' }, size: 0, harm: 0 }
      : timeCell(span(ms), 'reportDelay', ms),
} as const satisfies Partial<Record<DifferenceKind, CellOf>>

type FigureKind = keyof typeof CELLS

export interface FigureRow extends Both<Cell> {
  readonly kind: FigureKind
  readonly label: string
  readonly worse: SideName | undefined
}

export function rowOf(words: CompareWords, app: WorkloadComparison, kind: FigureKind): FigureRow {
  const absent: Cell = { text: words.t('figure.absent'), finding: { kind: 'absent' }, size: 0 }
  const { left, right } = forBothSides((side) => (app[side] ? CELLS[kind](words, app[side]) : absent))
  const gap = left.text === right.text ? 0 : (left.harm ?? NaN) - (right.harm ?? NaN)
  const label = words.t(kind === 'running' && app.workload.kind !== 'job' ? 'figure.serving' : `figure.${kind}`)
  return { kind, label, left, right, worse: gap > 0 ? 'left' : gap < 0 ? 'right' : undefined }
}

function kindsOf({ workload, left, right, mainDifference }: WorkloadComparison): readonly FigureKind[] {
  if (!left || !right) return ['running']
  if (left.typicalTasks !== null && right.typicalTasks !== null) return ['split', 'failures']
  if (left.isLooping && right.isLooping) return ['failures']
  const figures = differencesOfFigures(left, right)
  const isOnlyDown = [left, right]
    .map(lossTimes)
    .every(({ downMs, degradedMs }) => !(degradedMs > downMs + SAME_TIME_MS))
  const isRepeated = (kind: DifferenceKind): boolean => {
    if (kind === 'degraded') return isOnlyDown && figures.includes('down')
    return kind === 'lowest' && (figures.includes('down') || figures.includes('degraded'))
  }
  const isJob = workload.kind === 'job'
  const hasTasks = !isJob || left.counts.wanted + right.counts.wanted > 0
  return [
    ...(hasTasks ? (['running'] as const) : []),
    ...figures.filter((kind): kind is FigureKind => !isRepeated(kind)),
    ...(mainDifference === 'start' || mainDifference === 'report' ? [mainDifference] : []),
    ...(isJob || mainDifference === 'failures' ? (['failures'] as const) : []),
  ]
}

export function figureRows(words: CompareWords, app: WorkloadComparison): readonly FigureRow[] {
  const kinds = sort(kindsOf(app), (kind) => kind !== app.mainDifference)
  const rows = kinds.map((kind) => rowOf(words, app, kind))
  const differing = rows.filter(({ left, right }) => left.text !== right.text)
  // If none differs, the first row shows the state of both runs.
  return differing.length > 0 ? differing : rows.slice(0, 1)
}
