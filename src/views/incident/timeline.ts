/**
 * Merges the chapters' lines and the rows of the open ones into one list, in the order in which Next visits them.
 *
 *     by chapter                          merged
 *     70 s   An instance fails            70 s   An instance fails
 *              the process fails                   the process fails
 *              /api failed (110.3 s)      110 s  The master restarts
 *     110 s  The master restarts                   3 agents register again
 *              3 agents register again             /api failed
 */
import type { DiagramRow } from '../diagram/types.ts'
import { IN_FLIGHT_MS, TRANSIT_MS } from '#facts/history/steps.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { workloadOfChapter } from '#narration/result/subject.ts'
import { placeOfLaunch } from './launches.ts'
import type { OpenChapter } from './types.ts'

export interface Entry {
  /** The chapter that it comes from. A row may stand below the line of a later one. */
  readonly chapter: Chapter
  /** Null for the chapter's line. */
  readonly row: DiagramRow | null
  readonly ordinal: number
  readonly atMs: number
}

/** The page prints times in tenths of a second. */
const tenthOf = (ms: number): number => Math.round(ms / 100)

const isAction = (scan: Scan, { id }: Chapter): boolean => Boolean(scan.chaptersById.get(id)?.action)

/** If two apps begin a chapter together, the incident's comes last, so that its rows follow its own line. */
export function withOpenLast(scan: Scan, chapters: readonly Chapter[], ids: readonly string[]): readonly Chapter[] {
  let lines = chapters
  for (const id of ids)
    for (let k = lines.findLastIndex((one) => one.id === id); k < lines.length; k += 1) {
      const [open, next] = [lines[k], lines[k + 1]]
      if (!open || !next || ids.includes(next.id) || tenthOf(open.fromMs) !== tenthOf(next.fromMs)) break
      const [own, other] = [open, next].map((one) => workloadOfChapter(scan, one))
      if (!own || !other || own === other || (isAction(scan, open) && open.fromMs !== next.fromMs)) break
      lines = lines.toSpliced(k, 2, next, open)
    }
  return lines
}

/** A chapter's rows keep their order. */
function entriesOf(scan: Scan, { chapter, rows }: OpenChapter): readonly Entry[] {
  let ordinal = Infinity
  const entries = rows.toReversed().map((row) => {
    const place = (row.fold && !row.fold.isRounds && row.members && placeOfLaunch(row.members)) || row
    ordinal = Math.min(ordinal, place.completeOrdinal)
    return { chapter, row, ordinal, atMs: ordinal < Infinity ? scan.timeOf(ordinal) : Infinity }
  })
  return entries.reverse()
}

/** A message that is in flight when its sender crashes must not seem to come from a dead process. */
function leftBeforeCrash({ row }: Entry, { kind, subject, firstOrdinal }: Chapter): boolean {
  const [hop, ...others] = row?.hops ?? []
  if (kind !== 'fault' || hop?.fate !== 'arrived' || others.length > 0) return false
  return [subject, `framework:${subject}`].includes(hop.from) && (row?.records[0] ?? Infinity) < firstOrdinal
}

/** Whether a status had passed a component just before its fault, and took only its last hops after that. */
function passedBeforeFault({ trace }: Scan, { row, atMs }: Entry, line: Chapter): boolean {
  if (row?.shape !== 'status' || atMs - line.fromMs > TRANSIT_MS) return false
  const last = row.records.findLast(
    (record) => trace.typeOf(record) === 'sent' && trace.fromAt(record) === line.subject,
  )
  return (last ?? Infinity) < line.firstOrdinal && row.hops.every(({ fate }) => fate === 'arrived')
}

/** The faults whose line moves below such a status, each with the index of that row. */
function loweredFaults(scan: Scan, lines: readonly Chapter[], rows: readonly Entry[]): ReadonlyMap<Chapter, number> {
  const lowered = new Map<Chapter, number>()
  for (const line of lines.filter((one) => one.kind === 'fault' && isAction(scan, one))) {
    const passed = rows.findLastIndex(
      (entry) => entry.ordinal >= line.firstOrdinal && passedBeforeFault(scan, entry, line),
    )
    if (passed >= 0) lowered.set(line, passed)
  }
  return lowered
}

/**
 * An action's line stands at its record. Any other stands as low as it can: above its first row, or above the first row
 * with a later time. The list ends with the last row, or with the line of the last open chapter.
 */
export function merged(scan: Scan, lines: readonly Chapter[], open: readonly OpenChapter[]): readonly Entry[] {
  const rows = open.flatMap((one) => entriesOf(scan, one)).sort((a, b) => a.ordinal - b.ordinal)
  const lineCounts = new Map(open.map(({ chapter }) => [chapter, lines.indexOf(chapter) + 1]))
  const lowered = loweredFaults(scan, lines, rows)
  const entries: Entry[] = []
  let [listed, begun] = [0, 0]
  const listLines = (count = 0): void => {
    for (const chapter of lines.slice(listed, count))
      entries.push({ chapter, row: null, ordinal: chapter.firstOrdinal, atMs: chapter.fromMs })
    listed = Math.max(listed, count)
  }
  for (const [index, entry] of rows.entries()) {
    // Rows that follow their line at once print no time, and stay together.
    const isPrompt = entry.atMs - (lines[listed - 1]?.fromMs ?? -Infinity) < IN_FLIGHT_MS
    while (entry.atMs < Infinity && tenthOf(lines[begun]?.fromMs ?? Infinity) <= tenthOf(entry.atMs)) begun += 1
    const isAbove = (line: Chapter): boolean =>
      isAction(scan, line)
        ? line.firstOrdinal <= entry.ordinal && (lowered.get(line) ?? -1) < index && !leftBeforeCrash(entry, line)
        : !isPrompt && tenthOf(line.fromMs) < tenthOf(entry.atMs)
    if (entry.atMs < Infinity) listLines(listed + lines.slice(listed, begun).findLastIndex(isAbove) + 1)
    listLines(lineCounts.get(entry.chapter))
    entries.push(entry)
  }
  listLines(Math.max(lines.findLastIndex((line) => lowered.has(line)) + 1, ...lineCounts.values()))
  return entries
}

/** The rounds of competing frameworks that begin among the rows of an app, which show the offers that it gets. */
export function roundsInsideApps(scan: Scan, entries: readonly Entry[]): readonly Chapter[] {
  const rounds: Chapter[] = []
  const appsWithRowsBelow = new Set<Chapter>()
  for (const { chapter, row } of entries.toReversed()) {
    if (row && workloadOfChapter(scan, chapter)?.kind === 'app') appsWithRowsBelow.add(chapter)
    if (row) continue
    appsWithRowsBelow.delete(chapter)
    if (chapter.kind === 'offer' && appsWithRowsBelow.size > 0) rounds.push(chapter)
  }
  return rounds
}
