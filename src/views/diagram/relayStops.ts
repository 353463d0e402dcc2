/** Adds a stop for each hop of a relay to the stops of the Overview's rows. */
import { greatest, least } from 'd3'
import type { PlaybackStop } from '#narration/chapters/chapter.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { cannotStopAfter } from '#narration/chapters/stops.ts'
import { relayOf } from './relay.ts'
import type { DiagramStops } from './types.ts'

/** The hops strictly between two records. Launches can interleave, so any chapter may have some. */
function hopsBetween(scan: Scan, after: number, before: number): readonly PlaybackStop[] {
  return scan.chapters
    .filter((chapter) => chapter.workload && chapter.firstOrdinal < before)
    .filter((chapter) => after < 0 || !cannotStopAfter(scan, chapter, after))
    .flatMap(({ id }) => relayOf(scan, id)?.hops ?? [])
    .filter(({ ordinal }) => ordinal > after && ordinal < before)
}

function rowStopFrom(scan: Scan, adjacent: DiagramStops['nextStop'], cursor: number): PlaybackStop | null {
  const stop = adjacent(cursor)
  const relay = stop && relayOf(scan, stop.chapterId)
  if (!relay) return stop
  if (stop.rowId === relay.overlappedRowId) return rowStopFrom(scan, adjacent, stop.ordinal)
  return relay.hops.find(({ rowId, ordinal }) => rowId === stop.rowId && ordinal === stop.ordinal) ?? stop
}

/** `scan` is called for each query, because the trace grows. */
export function withRelayStops(rows: DiagramStops, scan: () => Scan): DiagramStops {
  return {
    nextStop: (cursor) => {
      const row = rowStopFrom(scan(), rows.nextStop, cursor)
      return least(hopsBetween(scan(), cursor, row?.ordinal ?? cursor), ({ ordinal }) => ordinal) ?? row
    },
    previousStop: (cursor) => {
      const row = rowStopFrom(scan(), rows.previousStop, cursor)
      return greatest(hopsBetween(scan(), row?.ordinal ?? cursor, cursor), ({ ordinal }) => ordinal) ?? row
    },
  }
}
