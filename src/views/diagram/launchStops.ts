/** Where a launch has completed each of its numbered steps: at the record that a click on the number selects. */
import { sort } from 'd3'
import { chaptersOfLaunch } from '#narration/chapters/facts.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import { rowsAndStopsOf } from '#narration/chapters/stops.ts'
import { relayOf } from './relay.ts'

const STEP_OF_ROW: Readonly<Record<string, number>> = { action: 4, offer: 5, accept: 6, launch: 7, start: 8 }

/** In order of time. A launch that needs several offers repeats steps. */
export function launchStopsOf(scan: Scan, root: ChapterLog): readonly Readonly<{ step: number; ordinal: number }>[] {
  const stops = chaptersOfLaunch({ root }).flatMap((chapter) => [
    ...rowsAndStopsOf(scan, chapter).rows.flatMap(({ kind, completeOrdinal: ordinal }) =>
      STEP_OF_ROW[kind] ? { step: STEP_OF_ROW[kind], ordinal } : [],
    ),
    ...(relayOf(scan, chapter.id)?.hops ?? []).map(({ record, ordinal }) => ({
      step: scan.trace.stepOf(record),
      ordinal,
    })),
  ])
  return sort(stops, ({ ordinal }) => ordinal)
}
