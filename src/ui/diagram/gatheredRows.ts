/**
 * Brings the diagram rows that a lesson points at (anchors, in brackets below) into one view. Anchors from other
 * chapters (episodes of the run) are inserted into the open chapter's rows (`body`) in order of time. The longest gaps
 * between anchors are then left out until all anchors fit. With room for 5 rows:
 *
 *     rows      0 [1] 2 3 4 5 6 [7] 8 [9] 10
 *     shown     0 [1] "5 rows"  [7] 8 [9] 10
 */
import { sum } from 'd3'
import type { DiagramBody, DiagramRow } from '#derive/diagram/types.ts'
import { mergedLanes } from './lanes.ts'
import { partitionPoint } from '#base/search.ts'
import { labelledPause } from '#derive/diagram/rows.ts'

interface Anchor {
  readonly row: DiagramRow
  /** Index of the trace record that the lesson points at. */
  readonly record: number
  /** The rows of the chapter that the anchor comes from. */
  readonly source: DiagramBody
  /** The anchor takes the place of the open chapter's rows [from, to). The range is empty for a plain insertion. */
  readonly from: number
  readonly to: number
}

export interface Gathering {
  readonly records: readonly number[]
  readonly maxRows: number
  /** The rows of the chapter that shows a record. */
  readonly bodyOf: (record: number) => DiagramBody | null
  readonly gapLabel: (count: number) => string
}

const rowAt = (body: DiagramBody, index: number): DiagramRow | undefined => body.slice(index, index + 1)[0]

export function gatheredRows(body: DiagramBody, gathering: Gathering): DiagramBody {
  const found = gathering.records.flatMap((record) => findAnchor(body, record, gathering) ?? [])
  const fromOtherChapters = found.filter(({ source }) => source !== body)
  const anchors = found.toSorted(
    (a, b) => a.from - b.from || a.to - b.to || a.row.completeOrdinal - b.row.completeOrdinal,
  )
  const onePerRow = anchors.filter(({ row }, i) => row.id !== anchors[i - 1]?.row.id)
  // `gapSizes[n]` counts the rows between anchor n and the one before it.
  const gapSizes = onePerRow.map(({ from }, i) => Math.max(0, from - (onePerRow[i - 1]?.to ?? from)))
  const omitted = gapsToOmit(gapSizes, gathering.maxRows - onePerRow.length)
  if (omitted.size === 0 && fromOtherChapters.length === 0) return body
  const newRows = onePerRow.flatMap(({ row, from }, i) => {
    const size = gapSizes[i] ?? 0
    if (omitted.has(i)) return [labelledPause(`gap-${from}`, gathering.gapLabel(size), row.completeOrdinal), row]
    return [...body.slice(from - size, from), row]
  })
  const lanes = fromOtherChapters.reduce((merged, { source }) => mergedLanes(merged, source.lanes), body.lanes)
  return { ...spliceBody(body, anchors, newRows), lanes }
}

function findAnchor(body: DiagramBody, record: number, { bodyOf }: Gathering): Anchor | null {
  const source = body.indexOf(record) >= 0 ? body : bodyOf(record)
  if (!source) return null
  const index = source.indexOf(record)
  const row = index < 0 ? undefined : rowAt(source, index)
  if (!row) return null
  if (source === body) return { row, record, source, from: index, to: index + 1 }
  const from = countRowsCompleteAt(body, row.completeOrdinal)
  // An anchor replaces a pause row (idle time) into which it falls, because its duration would no longer be true.
  return { row, record, source, from, to: rowAt(body, from)?.shape === 'pause' ? from + 1 : from }
}

/** Number of the rows that are complete at a record. `completeOrdinal` is the record at which a row is complete. */
function countRowsCompleteAt(body: DiagramBody, record: number): number {
  return partitionPoint(0, body.count, (index) => (rowAt(body, index)?.completeOrdinal ?? Infinity) <= record)
}

/** Drops `sentAfter`, the index of the row where a slanted arrow begins. It is wrong once the rows have moved. */
const withoutSentAfter = (row: DiagramRow): DiagramRow => ({
  ...row,
  hops: row.hops.map(({ from, to, step, fate }) => ({ from, to, step, fate })),
})

/** The indexes of the gaps to leave out, the longest first. A gap that is left out still takes one row. */
function gapsToOmit(gapSizes: readonly number[], availableRows: number): ReadonlySet<number> {
  const omitted = new Set<number>()
  let neededRows = sum(gapSizes)
  for (const [i, size] of [...gapSizes.entries()].toSorted(([, a], [, b]) => b - a)) {
    if (neededRows <= availableRows || size <= 1) break
    omitted.add(i)
    neededRows -= size - 1
  }
  return omitted
}

/** Replaces the rows from the first anchor to the last. Earlier rows keep their index; later ones move by `shift`. */
function spliceBody(body: DiagramBody, anchors: readonly Anchor[], newRows: readonly DiagramRow[]): DiagramBody {
  const [first, end] = [anchors[0]?.from ?? 0, anchors.at(-1)?.to ?? 0]
  const shift = newRows.length - (end - first)
  const indexOfNewRow = (row: DiagramRow | undefined): number => {
    const index = newRows.findIndex(({ id }) => id === row?.id)
    return index < 0 ? -1 : first + index
  }
  const movedIndex = (index: number): number => {
    if (index < first) return index
    return index >= end ? index + shift : indexOfNewRow(rowAt(body, index))
  }
  return {
    ...body,
    count: body.count + shift,
    newest: movedIndex(body.newest),
    slice: (from, to) => [
      ...body.slice(Math.min(from, first), Math.min(to, first)),
      ...newRows.slice(Math.max(0, from - first), Math.max(0, to - first)).map(withoutSentAfter),
      ...body.slice(Math.max(end, from - shift), Math.max(end, to - shift)).map(withoutSentAfter),
    ],
    indexOf: (record) => {
      const anchor = anchors.find((candidate) => candidate.record === record)
      return anchor ? indexOfNewRow(anchor.row) : movedIndex(body.indexOf(record))
    },
  }
}
