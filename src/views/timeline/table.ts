/** Lists the timeline's bars, marks and share changes as the rows of a table, the text alternative to the picture. */
import { allRows } from './rows.ts'
import { shareText } from './shareLines.ts'
import { periodText } from './times.ts'
import type { TrackRow, SeenRun } from './types.ts'

export interface TimelineTableRow {
  readonly track: string
  readonly time: string
  readonly what: string
  readonly fromMs: number
}

function tableRowsOf({ words, at: seenUntilMs }: SeenRun, trackRow: TrackRow): readonly TimelineTableRow[] {
  const { bars = [], marks = [], lines: shareCurves = [] } = trackRow.content()
  const track = trackRow.kind === 'instance' ? `${trackRow.track} · ${trackRow.name}` : trackRow.name
  const tableRow = (what: string, fromMs: number, toMs?: number) => {
    return { track, fromMs, what, time: periodText(words, fromMs, toMs) }
  }
  const ofBars = bars.map(({ text, fromMs, toMs }) => {
    const durationMs = Math.min(toMs, seenUntilMs) - fromMs
    return tableRow(text(durationMs).detail, fromMs, toMs)
  })
  const ofMarks = marks.map(({ text, fromMs }) => tableRow(text().detail, fromMs))
  // A curve's first step is an artificial zero from which the picture draws it.
  const ofShares = shareCurves.flatMap(({ name, steps }) =>
    steps.slice(1).map(([fromMs, share]) => tableRow(`${name} ${shareText(words, share)}`, fromMs)),
  )
  return [...ofBars, ...ofMarks, ...ofShares].sort((a, b) => a.fromMs - b.fromMs)
}

/** The first `limit` table rows, ordered by track (a row of the picture) and then by time. */
export function timelineTableRows(run: SeenRun, limit: number): readonly TimelineTableRow[] {
  let table: readonly TimelineTableRow[] = []
  for (const trackRow of allRows(run)) {
    if (table.length >= limit) break
    table = table.concat(tableRowsOf(run, trackRow))
  }
  return table.slice(0, limit)
}
