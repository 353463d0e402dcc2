/** Finds the longest wait of an incident that is over, for its card. */
import { greatest } from 'd3'
import { contentsOf, openWaitAfter } from '../contents/contents.ts'
import type { Contents } from '../contents/types.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { filterOfDecline } from '#facts/history/filters.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { hasKind, LONG_PAUSE_MS } from './rowFacts.ts'
import type { IncidentContext, OpenChapter } from './types.ts'

export interface PastWait {
  /** The row below which the card hangs. */
  readonly rowId: string
  readonly contents: Contents
  readonly fromMs: number
  /** When the wait ended. */
  readonly atMs: number
}

function filterWait(context: IncidentContext, row: DiagramRow): PastWait | null {
  const { blocking, current, now } = context
  const [dueMs, decline] = [blocking?.wait.facts.untilMs, blocking?.round.declines[0]]
  if (dueMs === undefined || decline === undefined || dueMs > current.fromMs) return null
  const filter = filterOfDecline(runIndex(now.trace, now.scenario), decline, now.ordinal)
  if (!filter || filter === 'none' || filter.endAt(now.ordinal)?.how !== 'expired') return null
  const fromMs = dueMs - (filter.untilMs - filter.fromMs)
  const contents = { kind: 'wait', timer: 'filter', fromMs, dueMs, parts: 1, owner: current.owner } as const
  return { rowId: row.id, contents, fromMs, atMs: dueMs }
}

/** The launch timeout that has led to a kill. */
function timeoutBefore({ now }: IncidentContext, owner: Chapter['owner'], row: DiagramRow): PastWait | null {
  const contents = contentsOf({ ...now, owner }, row)
  if (contents?.kind !== 'wait' || row.atMs === undefined) return null
  return { rowId: row.id, contents, fromMs: contents.fromMs, atMs: row.atMs }
}

function waitAt(context: IncidentContext, { owner }: Chapter, row: DiagramRow, below: readonly DiagramRow[]) {
  const { now, scan } = context
  if (hasKind(row, 'decline') && row.reason) return filterWait(context, row)
  if (hasKind(row, 'kill')) return timeoutBefore(context, owner, row)
  if (!hasKind(row, 'ping', 'longWait', 'unheard', 'unhealthy', 'unhealthyUpdate')) return null
  const isPing = hasKind(row, 'ping')
  const end = below.find((one) =>
    isPing ? hasKind(one, 'agentUnreachable') : one.hops.length > 0 && one.completeOrdinal > row.completeOrdinal,
  )
  if (end?.atMs === undefined) return null
  // A timer is known when it starts. Missed pings and failed checks are counted at their end.
  const { completeOrdinal: ordinal } = hasKind(row, 'longWait', 'unheard') ? row : end
  const contents = contentsOf({ ...now, owner, ordinal, at: scan.timeOf(ordinal) }, isPing ? end : row)
  if (contents?.kind !== 'wait' && contents?.kind !== 'check') return null
  // A launch timeout that has ended a wait has its card at the kill.
  if (contents.kind === 'wait' && contents.timer === 'launchTimeout') return null
  const fromMs = contents.kind === 'wait' ? contents.fromMs : (contents.failures[0]?.atMs ?? end.atMs)
  return { rowId: row.id, contents, fromMs, atMs: end.atMs }
}

/** A decline whose reason still holds keeps its card, even if other rows have followed it. The card covers no time. */
export function standingDecline({ now, current }: IncidentContext, rows: readonly DiagramRow[]): PastWait | null {
  const row = current.outcome === 'waiting' && rows.findLast((one) => hasKind(one, 'decline'))
  const contents = row ? openWaitAfter({ ...now, owner: current.owner }, row) : null
  return row && contents?.kind === 'decline' ? { rowId: row.id, contents, fromMs: 0, atMs: 0 } : null
}

export function longestPastWait(
  context: IncidentContext,
  open: readonly Omit<OpenChapter, 'plain'>[],
): PastWait | null {
  const all = open.flatMap(({ rows }) => rows)
  const waits = open.flatMap(({ chapter, rows }) =>
    rows.flatMap((row) => waitAt(context, chapter, row, all.slice(all.indexOf(row) + 1)) ?? []),
  )
  const longest = greatest(waits, ({ fromMs, atMs }) => atMs - fromMs)
  return longest && longest.atMs - longest.fromMs >= LONG_PAUSE_MS ? longest : null
}
