/**
 * The model of the transcript, a table with a row for each event of the run. The view's `depth` (1 to 3) is its level
 * of detail; `DEPTH.inside` adds the calls within a program. A message gets a row only if the sequence diagram
 * would show it: between two different lanes (lifelines), neither of which the user has hidden.
 */
import { lastValueCache } from '#base/once.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { laneIdAtDepth } from '#facts/records/participants.ts'
import { type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { IntColumn } from '#facts/trace/columns.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'

/** Lists the indexes (ordinals) of the trace records that are rows in one view. */
export class Transcript {
  readonly ordinals = new IntColumn()
  readonly trace: TraceStore
  readonly view: ViewOptions
  readonly run: RunIndex
  private recordsRead = 0

  constructor(trace: TraceStore, scenario: Scenario, view: ViewOptions) {
    this.trace = trace
    this.view = view
    this.run = runIndex(trace, scenario)
    this.grow()
  }

  get length(): number {
    return this.ordinals.length
  }

  /** Adds rows for the records that the simulation has appended since the last call. */
  grow(): void {
    for (; this.recordsRead < this.trace.count; this.recordsRead += 1)
      if (this.isRow(this.recordsRead)) this.ordinals.push(this.recordsRead)
  }

  private isRow(ordinal: number): boolean {
    const { trace, run, view } = this
    const type = trace.type[ordinal]
    if (type === RECORD.allocation) return view.depth >= DEPTH.inside
    // A user's action, a violated invariant (`broken`) and a halt of the simulation always get a row.
    if (type !== RECORD.sent && type !== RECORD.exited)
      return type === RECORD.action || type === RECORD.broken || type === RECORD.halted
    const [from, to] = [laneIdAtDepth(run.from(ordinal), view.depth), laneIdAtDepth(run.to(ordinal), view.depth)]
    const connectsVisibleLanes = from !== to && !view.hidden.includes(from) && !view.hidden.includes(to)
    if (!connectsVisibleLanes) return false
    // An `exited` record tells a component that its connection to a peer has closed.
    const minDepth = type === RECORD.exited ? DEPTH.inside : run.messageTypeOf(ordinal).depth
    return minDepth <= view.depth
  }

  /** Index of the last row at or before a record, or -1. */
  rowAt(ordinal: number): number {
    return this.ordinals.lastAtMost(ordinal)
  }
}

const cacheOf = memoizePerTrace(() => ({ memoize: lastValueCache<Transcript>() }))

/** The transcript of a run in a view. The last one of each trace is memoized, and extended with new records. */
export function transcriptOf(trace: TraceStore, scenario: Scenario, view: ViewOptions): Transcript {
  const viewKey = JSON.stringify([view.depth, view.hidden, view.dialect])
  const transcript = cacheOf(trace).memoize([viewKey, scenario], () => new Transcript(trace, scenario, view))
  transcript.grow()
  return transcript
}

/** Markdown table for documents and tickets. Bars and line ends in cells are escaped. */
export function markdownTable(head: readonly string[], rows: Iterable<readonly string[]>): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replace(/\s*\n\s*/g, ' ')).join(' | ')} |`
  return `${[head, head.map(() => '---'), ...rows].map(line).join('\n')}\n`
}
