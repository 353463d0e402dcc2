/**
 * Brings the diagram rows that a lesson points at (anchors, in brackets below) into one view. Anchors from other
 * chapters (episodes of the run) are inserted into the open chapter's rows (`body`) in order of time. The longest gaps
 * between anchors are then left out until all anchors fit. With room for 5 rows:
 *
 *     rows      0 [1] 2 3 4 5 6 [7] 8 [9] 10
 *     shown     0 [1] "5 rows"  [7] 8 [9] 10
 */
import type { DiagramBody, DiagramRow } from '#derive/diagram/types.ts'
import { mergedLanes } from './lanes.ts'
import { partitionPoint } from '#base/search.ts'
import { labelledPause } from '#derive/diagram/rows.ts'

/** Replaces the open chapter's rows [from, to): itself or, if it is from another chapter, a pause row or nothing. */
interface Anchor {
  readonly row: DiagramRow
  readonly record: number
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

/** Number of the rows that are complete at a record. */
function rowsUntil(body: DiagramBody, record: number): number {
  return partitionPoint(0, body.count, (index) => (rowAt(body, index)?.stop ?? Infinity) <= record)
}

/** Drops `sentAfter`: that row index is wrong once rows are inserted or left out. */
const withoutSentAfter = (row: DiagramRow): DiagramRow => ({
  ...row,
  hops: row.hops.map(({ from, to, step, fate }) => ({ from, to, step, fate })),
})

export function gatheredRows(body: DiagramBody, { records, maxRows, bodyOf, gapLabel }: Gathering): DiagramBody {
  let { lanes } = body // Grows by the lanes of each other chapter that supplies an anchor.
  const anchors = records
    .flatMap((record): readonly Anchor[] => {
      const sourceBody = body.indexOf(record) >= 0 ? body : bodyOf(record)
      const index = sourceBody?.indexOf(record) ?? -1
      const row = sourceBody && index >= 0 ? rowAt(sourceBody, index) : undefined
      if (!sourceBody || !row) return []
      if (sourceBody === body) return [{ row, record, from: index, to: index + 1 }]
      lanes = mergedLanes(lanes, sourceBody.lanes)
      const insertIndex = rowsUntil(body, row.stop)
      // The length of a pause into which the row falls would no longer be true.
      const isInPause = rowAt(body, insertIndex)?.shape === 'pause'
      return [{ row, record, from: insertIndex, to: insertIndex + Number(isInPause) }]
    })
    .toSorted((a, b) => a.from - b.from || a.to - b.to || a.row.stop - b.row.stop)
  const distinct = anchors.filter(({ row }, n) => row.id !== anchors[n - 1]?.row.id)
  // `gaps[n]` counts the rows between anchor n and the one before it. A gap that is left out still takes one row.
  const gaps = distinct.map(({ from }, n) => Math.max(0, from - (distinct[n - 1]?.to ?? from)))
  let span = distinct.length + gaps.reduce((sum, gap) => sum + gap, 0)
  const leftOut = new Set<number>()
  for (const [n, gap] of [...gaps.entries()].toSorted((a, b) => b[1] - a[1])) {
    if (span <= maxRows || gap < 2) break
    leftOut.add(n)
    span -= gap - 1
  }
  if (leftOut.size === 0 && distinct.every(({ record }) => body.indexOf(record) >= 0)) return body
  // Rebuild the rows from the first anchor to the last. Earlier rows keep their index; later ones move by `shift`.
  const rebuilt = distinct.flatMap(({ row, from }, n) => {
    const gap = gaps[n] ?? 0
    if (leftOut.has(n)) return [labelledPause(`gap-${from}`, gapLabel(gap), row.stop), row]
    return [...body.slice(from - gap, from), row]
  })
  const [first, end] = [distinct[0]?.from ?? 0, distinct.at(-1)?.to ?? 0]
  const shift = first + rebuilt.length - end
  const rebuiltIndexOf = (row: DiagramRow | undefined): number => {
    const k = rebuilt.findIndex(({ id }) => id === row?.id)
    return k < 0 ? -1 : first + k
  }
  const newIndexOf = (index: number): number =>
    index < first ? index : index >= end ? index + shift : rebuiltIndexOf(rowAt(body, index))
  return {
    ...body,
    lanes,
    count: body.count + shift,
    newest: newIndexOf(body.newest),
    slice: (from, to) => [
      ...body.slice(Math.min(from, first), Math.min(to, first)),
      ...rebuilt.slice(Math.max(0, from - first), Math.max(0, to - first)).map(withoutSentAfter),
      ...body.slice(Math.max(end, from - shift), Math.max(end, to - shift)).map(withoutSentAfter),
    ],
    indexOf: (record) => {
      const anchor = anchors.find((one) => one.record === record)
      return anchor ? rebuiltIndexOf(anchor.row) : newIndexOf(body.indexOf(record))
    },
  }
}
