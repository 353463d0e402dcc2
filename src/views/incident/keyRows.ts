/**
 * The result of an interrupted launch makes no sense without some rows, so they stay in view if their chapter is closed:
 *
 *     > Submit /web
 *     > The master crashes
 *         accepts agent-1  ✕       the accept that the result calls lost
 *     > The master restarts
 *         /web running  10 11 12   or the status that the crash has held up
 */
import type { DiagramRow } from '../diagram/types.ts'
import { chaptersOfLaunch } from '#narration/chapters/facts.ts'
import { isHeldStatus } from '#narration/chapters/rowTopic.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { IncidentPlan } from './incident.ts'
import { ownRows } from './openRows.ts'
import { hasKind, withSlopesKept } from './rowFacts.ts'
import type { OpenChapter } from './types.ts'

const isLostAccept = (row: DiagramRow): boolean =>
  hasKind(row, 'accept') && row.hops.some(({ fate }) => fate === 'lost')

/** The closed chapters that have such rows, with only those. A chapter that the user has collapsed has none. */
export function keyRows(
  { context, situation: { result, chapters } }: IncidentPlan,
  open: readonly OpenChapter[],
  toggled: ReadonlyMap<string, boolean> | undefined,
): readonly OpenChapter[] {
  if (!result?.interrupted) return []
  const { restarts } = runIndex(context.now.trace, context.now.scenario)
  const shown = new Set(open.flatMap(({ rows }) => rows.flatMap(({ records }) => records)))
  // Without its restart, a scheduler would seem to subscribe after it has exited.
  const subscribes = open.some(({ rows }) => rows.some((row) => hasKind(row, 'subscribe', 'frameworkBack')))
  const launch = chaptersOfLaunch(result.interrupted).map(({ id }) => id)
  const { fault } = result.interrupted
  const isKey = (id: string, row: DiagramRow): boolean => {
    if (id === fault.id) return subscribes && restarts.has(row.records[0] ?? -1)
    return launch.includes(id) ? isLostAccept(row) : isHeldStatus(row)
  }
  const ids = [...launch, fault.id, ...result.period.change.actions.map(({ id }) => id)]
  const closed: OpenChapter[] = []
  for (const chapter of chapters) {
    const { id } = chapter
    if (!ids.includes(id) || toggled?.has(id) || open.some((one) => one.chapter.id === id)) continue
    const own = ownRows(context, chapter)
    const rows = own.rows.filter((row) => isKey(id, row) && !shown.has(row.records[0] ?? -1))
    for (const record of rows.flatMap(({ records }) => records)) shown.add(record)
    if (rows.length > 0) closed.push({ ...own, rows: withSlopesKept(own.rows, rows) })
  }
  return closed
}
