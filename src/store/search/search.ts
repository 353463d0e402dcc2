/**
 * Searches the messages shown at the diagram's depth (zoom level, 1 to 3), or all if none of those matches. A query has
 * words, found in names, labels, components and bodies; filters; and presets, which are named patterns of faults.
 * A long run is searched in slices from its start, and the search continues as the run grows.
 */
import { getOrAdd } from '#base/collections.ts'
import { type MessageType, type RunIndex, runIndex } from '#derive/diagram/runIndex.ts'
import { bcsMethodNameOf, sourceNameOf } from '#derive/diagram/sourceNames.ts'
import { presetRecords, parseSearchText } from '#derive/search/query.ts'
import { queryMatcher } from '#derive/search/select.ts'
import { RECORD } from '#model/trace/records.ts'
import type { SearchMatches } from './searchResults.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** The depth that shows all messages. */
const FULL_DEPTH = 3

type RecordTest = (ordinal: number) => boolean

/** A message matches if it contains all words, ignoring case, and satisfies all filters. */
export class Search {
  readonly isEmpty: boolean
  /** Ordinals (indexes in the trace) of the matching records: in order, and as a set for fast lookup. */
  private matches: number[] = []
  private matchSet = new Set<number>()
  private readonly run: RunIndex
  /** One test for the filters and one for the words, if the query has any. */
  private readonly tests: RecordTest[] = []
  /** Computes the matches of each preset, which a later record can change: a message may be lost after it was sent. */
  private readonly computePresetMatches: () => readonly ReadonlySet<number>[]
  private presetMatches: readonly ReadonlySet<number>[] = []
  /** Length of the trace for which `presetMatches` was computed. */
  private presetsTraceLength = 0
  private scannedCount = 0
  private depth: number

  /** `label`: returns the label of a message in the diagram. */
  constructor(session: Session, text: string, label: (messageType: MessageType) => string) {
    const { trace, scenario } = currentBranch(session)
    this.run = runIndex(trace, scenario)
    this.depth = session.view.depth
    const { words, query, presets } = parseSearchText(text)
    this.computePresetMatches = () =>
      presets.map((preset) => new Set(presetRecords(trace, preset, session.cursor.ordinal)))
    if (Object.keys(query).length > 0) this.tests.push(queryMatcher({ trace, scenario }, query))
    if (words.length > 0) this.tests.push(wordTest(this.run, words, label))
    this.isEmpty = this.tests.length === 0 && presets.length === 0
  }

  private isMatch(ordinal: number): boolean {
    const { run, depth, presetMatches, tests } = this
    const isShownMessage = run.trace.type[ordinal] === RECORD.sent && run.messageTypeOf(ordinal).depth <= depth
    return isShownMessage && presetMatches.every((set) => set.has(ordinal)) && tests.every((test) => test(ordinal))
  }

  /** If the run has grown, computes the presets again and restarts the scan. */
  private restartIfPresetsOutdated(): void {
    if (this.presetsTraceLength === this.run.trace.count) return
    this.presetsTraceLength = this.run.trace.count
    this.presetMatches = this.computePresetMatches()
    if (this.presetMatches.length === 0) return // The query has no presets.
    this.matches = []
    this.matchSet = new Set()
    this.scannedCount = 0
  }

  /** Scans up to `limit` further records. Returns whether all were scanned. */
  scan(limit: number): boolean {
    const { trace } = this.run
    this.restartIfPresetsOutdated()
    const end = Math.min(trace.count, this.scannedCount + limit)
    for (; this.scannedCount < end; this.scannedCount += 1) {
      if (!this.isMatch(this.scannedCount)) continue
      this.matches.push(this.scannedCount)
      this.matchSet.add(this.scannedCount)
    }
    if (this.scannedCount < trace.count) return false
    if (this.matches.length > 0 || this.depth === FULL_DEPTH) return true
    // Nothing matches at the shown depth. Search all messages from now on, so that later matches do not hide these.
    this.depth = FULL_DEPTH
    this.scannedCount = 0
    return this.scan(limit)
  }

  get found(): SearchMatches {
    const { matches, matchSet, scannedCount, run } = this
    return { matches, hits: matchSet, progress: run.trace.count === 0 ? 1 : scannedCount / run.trace.count }
  }
}

/**
 * A message passes if each word occurs in its name, sender, receiver, label or body. Other names count too: those in
 * the v0 driver and the HTTP API, a component's name in the real source code, and the method that the message calls in
 * the BCS framework. For speed, names are cached, and a body is read only for words that no name contains.
 */
function wordTest(run: RunIndex, words: readonly string[], label: (messageType: MessageType) => string): RecordTest {
  const { trace } = run
  const namesById: string[] = []
  const namesOf = (stringId: number): string =>
    (namesById[stringId] ??= `${trace.text(stringId)} ${sourceNameOf(trace.text(stringId))}`.toLowerCase())
  const labelCache = new Map<MessageType, string>()
  const labelOf = (messageType: MessageType): string =>
    getOrAdd(labelCache, messageType, () =>
      [label(messageType), messageType.entry?.driver, messageType.entry?.http].join(' ').toLowerCase(),
    )
  return (ordinal) => {
    const names = [trace.name, trace.from, trace.to].map((column) => namesOf(column[ordinal] as number))
    const shown = `${labelOf(run.messageTypeOf(ordinal))} ${bcsMethodNameOf(trace, ordinal)?.toLowerCase() ?? ''}`
    const unmatched = words.filter((word) => !shown.includes(word) && !names.some((name) => name.includes(word)))
    if (unmatched.length === 0) return true
    const body = trace.bodyText(ordinal).toLowerCase()
    return unmatched.every((word) => body.includes(word))
  }
}
