/**
 * Finds messages in the trace (the list of a run's records) for the diagram's search field. A message must match all
 * terms of the search text. `web lane:master is:unanswered` has one of each sort:
 * - a word, which may occur anywhere in the message;
 * - a filter, which tests one property of the message;
 * - a preset, which depends on other records too: here, on whether an offer is unanswered at the playback cursor.
 *
 * We first search the messages that the diagram shows at its depth (level of detail). If none matches, we search all.
 * The caller calls `scan` repeatedly, so that a long trace does not block the page, and again when the trace grows.
 */
import { getOrAdd } from '#base/collections.ts'
import { type MessageType, type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { bcsMethodNameOf, sourceNameOf } from '#facts/records/sourceNames.ts'
import { presetRecords, parseSearchText } from '#views/search/query.ts'
import { queryMatcher } from '#views/search/select.ts'
import { RECORD } from '#model/trace/records.ts'
import type { SearchMatches } from './searchResults.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { shownCursor } from '../playback/selectedRow.ts'

/** The depth that shows all messages. */
const FULL_DEPTH = 3

type RecordTest = (ordinal: number) => boolean
/** Returns the label of a message in the diagram. */
type Labeller = (type: MessageType) => string

export class Search {
  /** Whether the search text has no terms. */
  readonly isEmpty: boolean
  /** Ordinals (indexes in the trace) of the matching records: in order, and as a set for fast lookup. */
  private matches: number[] = []
  private matchSet = new Set<number>()
  private readonly run: RunIndex
  /** One test for the filters and one for the words, if the query has any. */
  private readonly tests: RecordTest[] = []
  /** Returns one set of ordinals for each preset in the search text. */
  private readonly computePresetMatches: () => readonly ReadonlySet<number>[]
  private presetMatches: readonly ReadonlySet<number>[] = []
  /** Length of the trace for which `presetMatches` was computed. */
  private presetsTraceLength = 0
  private scannedCount = 0
  private depth: number

  constructor(session: Session, text: string, label: Labeller) {
    const { trace, scenario } = currentBranch(session)
    this.run = runIndex(trace, scenario)
    this.depth = session.view.depth
    const { words, query: filters, presets } = parseSearchText(text)
    this.computePresetMatches = () =>
      presets.map((preset) => new Set(presetRecords(trace, preset, shownCursor(session).ordinal)))
    if (Object.keys(filters).length > 0) this.tests.push(queryMatcher({ trace, scenario }, filters))
    if (words.length > 0) this.tests.push(wordTest(this.run, words, label))
    this.isEmpty = this.tests.length === 0 && presets.length === 0
  }

  private isMatch(ordinal: number): boolean {
    const { run, depth, presetMatches, tests } = this
    const isShownMessage = run.trace.type[ordinal] === RECORD.sent && run.messageTypeOf(ordinal).depth <= depth
    return isShownMessage && presetMatches.every((set) => set.has(ordinal)) && tests.every((test) => test(ordinal))
  }

  /** New records can make an old message match a preset, as when it gets lost. The scan must then start over. */
  private restartIfPresetsOutdated(): void {
    if (this.presetsTraceLength === this.run.trace.count) return
    this.presetsTraceLength = this.run.trace.count
    this.presetMatches = this.computePresetMatches()
    const hasPresets = this.presetMatches.length > 0
    if (hasPresets) this.restart()
  }

  private restart(): void {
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
    // None of the shown messages matches, so the rest of this search includes the hidden ones.
    this.depth = FULL_DEPTH
    this.restart()
    return this.scan(limit)
  }

  get found(): SearchMatches {
    const { matches, matchSet, scannedCount, run } = this
    return { matches, hits: matchSet, progress: run.trace.count === 0 ? 1 : scannedCount / run.trace.count }
  }
}

/** A message passes if each word (in lower case) occurs in one of its names or in its body. */
function wordTest(run: RunIndex, words: readonly string[], label: Labeller): RecordTest {
  const namesOf = messageNameReader(run, label)
  return (ordinal) => {
    const names = namesOf(ordinal)
    const unmatched = words.filter((word) => !names.some((name) => name.includes(word)))
    if (unmatched.length === 0) return true // Saves decoding the body.
    const body = run.trace.bodyText(ordinal).toLowerCase()
    return unmatched.every((word) => body.includes(word))
  }
}

/** Returns a function that lists all names of a message, its sender and its receiver, in lower case. */
function messageNameReader(run: RunIndex, label: Labeller): (ordinal: number) => readonly string[] {
  const { trace } = run

  // `trace.name`, `trace.from` and `trace.to` hold indexes into a table of strings. A sender or receiver can also be
  // found by the name that it has in the source code of the real program.
  const textCache: string[] = []
  const searchableTextOf = (stringIndex: number): string =>
    (textCache[stringIndex] ??= `${trace.text(stringIndex)} ${sourceNameOf(trace.text(stringIndex))}`.toLowerCase())

  // A message's `entry` in the catalogue of message types has its names in the v0 driver and in the v1 HTTP API.
  const labelCache = new Map<MessageType, string>()
  const labelsOf = (type: MessageType): string =>
    getOrAdd(labelCache, type, () => [label(type), type.entry?.driver, type.entry?.http].join(' ').toLowerCase())

  return (ordinal) => [
    labelsOf(run.messageTypeOf(ordinal)),
    searchableTextOf(trace.name[ordinal] as number),
    searchableTextOf(trace.from[ordinal] as number),
    searchableTextOf(trace.to[ordinal] as number),
    bcsMethodNameOf(trace, ordinal)?.toLowerCase() ?? '', // The method that it calls in the BCS framework, if any.
  ]
}
