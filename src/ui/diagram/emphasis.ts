/** Decides which rows of the sequence diagram are highlighted or dimmed, and which are scrolled into view. */
import type { DiagramBody, DiagramRow } from '#derive/diagram/types.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { Emphasis } from './drawRows.ts'
import type { ScrollTarget } from './useRowWindow.ts'

/** The reasons to highlight a row. All numbers are indexes of trace records. */
export interface Highlights {
  readonly selection?: number | null | undefined
  /** Id of the selected row, if several rows show the selected record. */
  readonly selectedRow?: string | null | undefined
  /** The first difference of a comparison. */
  readonly marked?: readonly number[] | undefined
  /** A record whose row is kept in view, such as the state whose chart the user has just opened. */
  readonly anchor?: number | null | undefined
  /** What a lesson points at: rows, the ids of lanes, and `state` records, which the heads of their lanes show. */
  readonly subjects?:
    | { readonly records: readonly number[]; readonly lanes: readonly string[]; readonly states?: readonly number[] }
    | undefined
  /** Matches of the search. */
  readonly matches?: ReadonlySet<number> | undefined
  /** Causes and effects of the selection. */
  readonly related?: ReadonlySet<number> | undefined
  readonly isDimmed?: ((owner: Owner | null) => boolean) | undefined
}

function rowIndexesOf(body: DiagramBody, records: readonly (number | null | undefined)[] = []): readonly number[] {
  return records.map((record) => (typeof record === 'number' ? body.indexOf(record) : -1)).filter((index) => index >= 0)
}

/** `isSelectionNew`: whether the selection has changed since the cursor last moved. */
export function emphasize(body: DiagramBody, highlights: Highlights, isSelectionNew: boolean) {
  const { selection, selectedRow, anchor, matches, related, isDimmed } = highlights
  const [marked, subjects] = [rowIndexesOf(body, highlights.marked), rowIndexesOf(body, highlights.subjects?.records)]
  const [selected] = rowIndexesOf(body, [selection])
  const isComparison = highlights.marked !== undefined
  const emphasisOf = (row: DiagramRow, index: number): Emphasis => {
    const isRelated = related !== undefined && row.records.some((record) => related.has(record))
    const isSelected = selectedRow ? row.id === selectedRow : index === selected
    return {
      current: subjects.length > 0 ? subjects.includes(index) : index === body.newest && !isComparison,
      selected: isSelected,
      marked: marked.includes(index),
      subject: subjects.includes(index),
      match: matches !== undefined && matches.size > 0 && row.records.some((record) => matches.has(record)),
      related: isRelated && !isSelected,
      dimmed: !isSelected && (isDimmed?.(row.owner) === true || (related !== undefined && !isRelated)),
    }
  }
  const targetOf = (indexes: readonly number[], align: ScrollTarget['align']): ScrollTarget => {
    const [from, to] = [Math.min(...indexes), Math.max(...indexes)]
    return { from, to, align, key: `${from} ${to} ${body.count} ${align}` }
  }
  // What the user has just clicked comes first, then what a lesson or a comparison points at, then the newest row.
  const chooseScrollTarget = (): ScrollTarget => {
    const anchored = rowIndexesOf(body, [anchor])
    if (anchored.length > 0 && !isComparison) return targetOf(anchored, 'nearest')
    if (selected !== undefined && isSelectionNew) return targetOf([selected], 'nearest')
    if (subjects.length > 0) return targetOf(subjects, 'middle')
    if (marked.length + anchored.length > 0) return targetOf([...marked, ...anchored].slice(0, 1), 'middle')
    // Up to three of the messages in flight stay in view under the newest row.
    const newest = targetOf([Math.max(0, body.newest), Math.min(body.count - 1, body.newest + 3)], 'bottom')
    // Clearing the selection should move the view as little as possible.
    return isSelectionNew ? { ...newest, align: 'nearest' } : newest
  }
  return { emphasisOf, target: chooseScrollTarget() }
}
