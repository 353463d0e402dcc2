/**
 * Reduces each wave of a rolling upgrade to its launch and its kills:
 *
 *     offer, accept, launch, … running
 *     sends 6 offers, declines them       →   ( launch new /api on node-5 )
 *     5 s until the health check passes
 *     new /api passes its health check        health check passed, then kill old /api
 *     kill old /api
 */
import type { DiagramRow } from '../diagram/types.ts'
import { isPassedCheck } from './launches.ts'
import { hasKind, isRoutine } from './rowFacts.ts'

/** Each kill that follows passed checks, with those checks. Only pauses may lie between them. */
export function checkedKills(rows: readonly DiagramRow[]): ReadonlyMap<DiagramRow, readonly DiagramRow[]> {
  const checksByKill = new Map<DiagramRow, readonly DiagramRow[]>()
  let checks: DiagramRow[] = []
  for (const row of rows) {
    if (hasKind(row, 'kill') && checks.length > 0) checksByKill.set(row, checks)
    if (isPassedCheck(row)) checks.push(row)
    else if (row.shape !== 'pause') checks = []
  }
  return checksByKill
}

/** Whether a row is a finished download for the tasks of an accept. */
export function isFinishedDownloadOf({ tasks = [] }: DiagramRow, row: DiagramRow): boolean {
  const isOver = isRoutine(row) && row.downloads?.every((download) => download.isOver) === true
  return isOver && row.tasks?.every((task) => tasks.includes(task)) === true
}

/** The rows in which later waves wait for their turn: unused offers, and notes on that wait. */
export function waitsBetweenWaves(rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const isAccept = (row: DiagramRow): boolean => hasKind(row, 'accept')
  return rows
    .slice(0, Math.max(0, rows.findLastIndex(isAccept)))
    .filter((row) => isRoutine(row) && hasKind(row, 'offer', 'decline', 'offerWait', 'longWait', 'revive'))
}
