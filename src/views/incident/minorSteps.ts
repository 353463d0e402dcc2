/** The rows that a successful launch can do without, so that its numbered steps fit. */
import type { DiagramRow } from '../diagram/types.ts'
import { lengthOf } from './reportedWaits.ts'
import { hasKind, isLongPause, LONG_PAUSE_MS } from './rowFacts.ts'

function isMinor(row: DiagramRow): boolean {
  if (row.downloads) return hasKind(row, 'fetch') && row.downloads.every((one) => lengthOf(one) < LONG_PAUSE_MS)
  if (row.shape === 'pause') return hasKind(row, 'offerWait') && !isLongPause(row)
  return row.taskState === 'TASK_STARTING' || hasKind(row, 'revive', 'checkFails', 'download', 'poll', 'pollAnswer')
}

/** The row into which a minor one collapses: the next major row, or the previous one if a wait comes first. */
export function majorStepOf(rows: readonly DiagramRow[], index: number): DiagramRow | undefined {
  const row = rows[index] as DiagramRow
  if (!isMinor(row)) return undefined
  const isMajor = (one: DiagramRow): boolean => one.shape !== 'pause' && !isMinor(one) && !hasKind(one, 'decline')
  const isClose = (one: DiagramRow | undefined): boolean =>
    Math.abs((one?.atMs ?? NaN) - (row.atMs ?? NaN)) < LONG_PAUSE_MS
  const below = rows.find((one, k) => k > index && isMajor(one))
  return [below, rows.findLast((one, k) => k < index && isMajor(one))].find(isClose)
}

/** For a decline: the accept of other offers in the same message. */
export function acceptBeside(
  { accepts: [accept] = [] }: DiagramRow,
  rows: readonly DiagramRow[],
): DiagramRow | undefined {
  return accept === undefined ? undefined : rows.find(({ records }) => records.includes(accept))
}
