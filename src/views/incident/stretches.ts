/** Cuts the merged list into stretches, each of which the page draws on its own, inside its chapter's element. */
import type { DiagramBody, DiagramRow } from '../diagram/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { indexOfRow, withSlopesKept } from './rowFacts.ts'
import type { Entry } from './timeline.ts'
import type { IncidentContext, OpenChapter } from './types.ts'

interface Run {
  readonly chapter: Chapter
  /** The nearest line above it, which may be that of a later chapter. */
  readonly line: Chapter
  /** The time of the line or row above it. */
  readonly fromMs: number
  readonly entries: Entry[]
}

/** Consecutive rows of one chapter. A closed chapter can have one too, with nothing but pauses and key rows. */
export interface Stretch extends Run {
  /** That of its chapter, with a number from the second stretch on. */
  readonly id: string
  readonly rows: readonly DiagramRow[]
  readonly body: DiagramBody
  /** Whether its chapter's heading is repeated above it. */
  readonly isContinued: boolean
  /** Whether it has the current chapter's newest row. */
  readonly isCurrent: boolean
  /** Whether routine rows are collapsed, so that the margin shows times instead of phases. */
  readonly isCompact: boolean
}

export interface FoldedChapter extends OpenChapter {
  readonly isCompact: boolean
}

/** An open chapter without rows gets an empty run. */
function runsOf(entries: readonly Entry[], open: readonly OpenChapter[]): readonly Run[] {
  const withRows = new Set(entries.flatMap(({ chapter, row }) => (row ? chapter : [])))
  const runs: Run[] = []
  let line: Chapter | undefined
  let fromMs = 0
  for (const entry of entries) {
    const { chapter, row, atMs } = entry
    if (!row) {
      line = chapter
      fromMs = atMs
      if (!withRows.has(chapter) && open.some((one) => one.chapter === chapter))
        runs.push({ chapter, line, fromMs, entries: [] })
      continue
    }
    const last = runs.at(-1)
    if (last?.chapter === chapter && last.line === line) last.entries.push(entry)
    else runs.push({ chapter, line: line ?? chapter, fromMs, entries: [entry] })
    if (row.shape !== 'pause' && atMs < Infinity) fromMs = Math.max(fromMs, atMs)
  }
  return runs
}

/**
 * The rows that would seem to belong to a collapsed chapter above them, or to another repeated heading. A fault that
 * interrupts a request reads as one of its steps.
 */
function resumingEntries(scan: Scan, entries: readonly Entry[], open: readonly OpenChapter[]): ReadonlySet<Entry> {
  const isRequest = ({ id }: Chapter): boolean => {
    const root = scan.chaptersById.get(id)?.root
    return root?.kind === 'launch' || root?.kind === 'change'
  }
  const resuming = new Set<Entry>()
  let heading: Chapter | undefined
  let isBelowCollapsed = false
  for (const entry of entries) {
    const { chapter, row } = entry
    if (!row) {
      isBelowCollapsed = open.every((one) => one.chapter !== chapter)
      const isFault = chapter.kind === 'fault' && scan.chaptersById.get(chapter.id)?.action
      if (!(isBelowCollapsed && isFault && heading && isRequest(heading))) heading = chapter
    } else if (isBelowCollapsed && chapter !== heading && row.shape !== 'pause') {
      resuming.add(entry)
      heading = chapter
    }
  }
  return resuming
}

/** A loop's frame cannot span two stretches. Only its last part keeps it, or the count would be drawn twice. */
function rowsOf({ entries }: Run, next: Run | undefined, own: readonly DiagramRow[]): readonly DiagramRow[] {
  const continuedId = next?.entries[0]?.row?.repeat?.id
  const rows = entries.flatMap(({ row }) =>
    row?.repeat && row.repeat.id === continuedId ? { ...row, repeat: null } : (row ?? []),
  )
  return withSlopesKept(own, rows)
}

function bodyOf(plain: DiagramBody, rows: readonly DiagramRow[], newest: number): DiagramBody {
  const idAt = (index: number) => (index < 0 ? undefined : plain.slice(index, index + 1)[0]?.id)
  return {
    ...plain,
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => indexOfRow(rows, idAt(plain.indexOf(record))),
    newest,
  }
}

export function stretchesOf(
  { scan, now, current }: IncidentContext,
  entries: readonly Entry[],
  open: readonly FoldedChapter[],
  closed: readonly OpenChapter[],
): readonly Stretch[] {
  const hasArrived = ({ row }: Entry) => row !== null && row.completeOrdinal <= now.ordinal && row.records.length > 0
  const runs = runsOf(entries, open)
  const resuming = resumingEntries(scan, entries, open)
  const ofCurrent = runs.filter(({ chapter }) => chapter.id === current.id)
  const marked = ofCurrent.findLast((run) => run.entries.some(hasArrived)) ?? ofCurrent[0]
  return runs.flatMap((run) => {
    const { chapter } = run
    const own = open.find((one) => one.chapter === chapter)
    const key = closed.find((one) => one.chapter === chapter)
    const source = own ?? (key ? { ...key, isCompact: false } : open.at(-1))
    if (!source) return []
    const siblings = runs.filter((one) => one.chapter === chapter)
    const index = siblings.indexOf(run)
    const rows = rowsOf(run, siblings[index + 1], source.rows)
    return {
      ...run,
      id: index === 0 ? chapter.id : `${chapter.id} ${index + 1}`,
      rows,
      body: bodyOf(source.plain, rows, run.entries.findLastIndex(hasArrived)),
      isContinued: run.entries.some((entry) => resuming.has(entry)),
      isCurrent: own !== undefined && run === marked,
      isCompact: source.isCompact,
    }
  })
}
