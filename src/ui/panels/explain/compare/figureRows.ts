/** The rows of the table in which a workload's figures of both runs stand side by side. Equal rows are left out. */
import { type Both, forBothSides, SIDES } from '#derive/compare/chapters.ts'
import { SAME_TIME_MS, type WorkloadComparison, type WorkloadOutcome } from '#derive/compare/outcomes.ts'
import type { CompareWords } from './compareWords.ts'

interface Cell {
  readonly text: string
  readonly isTrouble: boolean
}

type Row = Both<Cell> & { readonly label: string }

const differs = ({ left, right }: Row): boolean => left.text !== right.text

/** If none differs, the first row shows the state of both runs. */
const differing = (rows: readonly Row[]): readonly Row[] =>
  rows.some(differs) ? rows.filter(differs) : rows.slice(0, 1)

export function figureRows({ t, duration, number }: CompareWords, app: WorkloadComparison): readonly Row[] {
  const outcomes = SIDES.flatMap((side) => app[side] ?? [])
  const row = (label: string, cellOf: (outcome: WorkloadOutcome) => Cell, absent = '–'): Row => ({
    label,
    ...forBothSides((side) => (app[side] ? cellOf(app[side]) : { text: absent, isTrouble: false })),
  })
  const timeCell = (ms: number, lasts: boolean): Cell => ({
    text: ms === 0 ? t('figure.never') : lasts ? t('figure.soFar', { span: duration(ms) }) : duration(ms),
    isTrouble: ms > 0,
  })
  const isJob = app.workload.kind === 'job'
  const serving = row(
    t(isJob ? 'figure.running' : 'figure.serving'),
    ({ service: { serving: count }, counts: { wanted } }) => ({
      text: wanted === 0 ? number(count) : t('figure.ofWanted', { count, wanted }),
      isTrouble: !isJob && count < wanted,
    }),
    t('figure.absent'),
  )
  const down = row(t('figure.down'), ({ service }) => timeCell(service.downMs, service.isDown))
  const short = row(t('figure.short'), ({ service }) => timeCell(service.shortMs, service.isShort))
  const since = row(t('figure.since'), ({ completeSinceMs: ms, service }) => {
    if (ms === null) return { text: t('figure.notYet'), isTrouble: true }
    // The master may still count instances that are dead.
    return { text: service.isShort ? '–' : t('figure.at', { s: number(ms / 1000, 1) }), isTrouble: false }
  })
  const failed = row(t('figure.failed'), ({ failures }) => ({ text: number(failures), isTrouble: failures > 0 }))
  const most = row(t('figure.most'), ({ service }) => ({ text: number(service.most), isTrouble: false }))
  const typical = row(t('figure.typical'), ({ typicalTasks }) => ({
    text: number(typicalTasks ?? 0),
    isTrouble: false,
  }))
  if (outcomes.every(({ typicalTasks }) => typicalTasks !== null)) return differing([typical, failed])
  if (isJob) return differing(outcomes.some(({ counts }) => counts.wanted > 0) ? [serving, failed] : [failed])
  const wasDegraded = outcomes.some(({ service }) => service.shortMs >= service.downMs + SAME_TIME_MS)
  // An app that has not served yet is waiting, not down.
  const hasServed = outcomes.every(({ service }) => service.most > 0)
  const losses = [
    ...(hasServed || outcomes.some(({ service }) => service.downMs > 0) ? [down] : []),
    ...(wasDegraded ? [short] : []),
  ]
  const hasWaited = outcomes.some(({ service, counts }) => service.fewest < counts.wanted && service.shortMs === 0)
  return differing([
    serving,
    ...losses,
    ...(outcomes.some(({ service, counts }) => service.most > counts.wanted) ? [most] : []),
    // The end of a loss says no more than its length.
    ...(outcomes.length === 2 && (hasWaited || !losses.some(differs)) ? [since] : []),
  ])
}
