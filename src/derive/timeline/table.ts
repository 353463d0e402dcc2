/** Lists the timeline's bars, marks and share changes as the rows of a table, the text alternative to the picture. */
import { allRows } from './rows.ts'
import { shareText } from './shareLines.ts'
import { periodText } from './times.ts'
import type { Bar, Mark, TrackRow, SeenRun } from './types.ts'

export interface TimelineTableRow {
  readonly track: string
  readonly time: string
  readonly what: string
  readonly fromMs: number
}

function factsOfRow({ words, at }: SeenRun, row: TrackRow): readonly TimelineTableRow[] {
  const { bars = [], marks = [], lines = [] } = row.content()
  const track = row.kind === 'instance' ? `${row.track} · ${row.name}` : row.name
  const items: readonly (Bar | Mark)[] = [...bars, ...marks]
  const facts = items.map((item) => {
    const { fromMs } = item
    const toMs = 'toMs' in item ? item.toMs : undefined
    const what = item.text(Math.min(toMs ?? fromMs, at) - fromMs).detail
    return { track, fromMs, what, time: periodText(words, fromMs, toMs) }
  })
  // A line's first step is an artificial zero from which the picture draws it.
  const shares = lines.flatMap(({ name, steps }) =>
    steps.slice(1).map(([fromMs, share]) => {
      return { track, fromMs, what: `${name} ${shareText(words, share)}`, time: periodText(words, fromMs) }
    }),
  )
  return [...facts, ...shares].sort((a, b) => a.fromMs - b.fromMs)
}

/** The first `limit` table rows, ordered by track (a row of the picture) and then by time. */
export function timelineTableRows(run: SeenRun, limit: number): readonly TimelineTableRow[] {
  let facts: readonly TimelineTableRow[] = []
  for (const row of allRows(run)) {
    if (facts.length >= limit) break
    facts = facts.concat(factsOfRow(run, row))
  }
  return facts.slice(0, limit)
}
