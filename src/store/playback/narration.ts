/** The list of sentences that the caption shows during Play. */
import type { Chapter, PlaybackStop } from '#narration/chapters/chapter.ts'
import type { Beat } from './beats.ts'
import { type Course, headsForResult } from './course.ts'
import type { Sentence } from './sentence.ts'

export interface Narration {
  readonly title: string
  /** The chapters that the title names: two if the diagram alternates between the chapters of two apps. */
  readonly chapters: readonly Chapter[]
  /** `ordinal` is the stop at which a sentence appeared. */
  readonly lines: readonly (Sentence & { readonly ordinal: number })[]
  /** False once the diagram has moved on from the last line, to rows that have no sentence. */
  readonly isCurrent: boolean
}

/** Endless playback begins a new list after so many. */
const MAX_LINES = 8
const MAX_START_ROWS = 12

const chapterOf = ({ chapterId, ordinal }: PlaybackStop, { overview }: Course): Chapter | undefined =>
  overview.chaptersAt(ordinal).find(({ id }) => id === chapterId)

/** The label of the chapter at a record. The cluster's start is only the prelude of what follows it. */
function titleAt(ordinal: number, course: Course): Pick<Narration, 'title' | 'chapters'> {
  const { overview, target } = course
  let stop = overview.nextStop(ordinal - 1) ?? overview.previousStop(ordinal)
  let chapter: Chapter | undefined
  for (let n = 0; stop && n < MAX_START_ROWS; n += 1, stop = overview.nextStop(stop.ordinal)) {
    chapter = chapterOf(stop, course) ?? chapter
    if (chapter?.kind !== 'start' || !headsForResult(course) || stop.ordinal >= (target ?? Infinity)) break
  }
  return { title: chapter?.label ?? '', chapters: chapter ? [chapter] : [] }
}

/** A title about one app also names the chapter of another app that the diagram opens. */
function withOpenChapter(narration: Narration, stop: PlaybackStop, course: Course): Narration {
  const last = narration.chapters.at(-1)
  if (!last?.owner?.app || narration.chapters.some(({ id }) => id === stop.chapterId)) return narration
  const open = chapterOf(stop, course)
  if (!open?.owner?.app || narration.chapters.some(({ owner }) => owner?.app === open.owner?.app)) return narration
  return { ...narration, title: `${last.label} · ${open.label}`, chapters: [last, open] }
}

export function narrationWith(before: Narration | null, beat: Beat, course: Course): Narration {
  const narration = withSentence(before, beat, course)
  return 'stop' in beat ? withOpenChapter(narration, beat.stop, course) : narration
}

/** Each action begins a new list. */
function withSentence(before: Narration | null, beat: Beat, course: Course): Narration {
  const { sentence } = beat
  const ordinal = 'stop' in beat ? beat.stop.ordinal : beat.waitsFor
  if (!sentence) {
    if (before) return sentence === null && before.isCurrent ? { ...before, isCurrent: false } : before
    const shown = headsForResult(course) ? null : course.overview.previousStop(course.now.ordinal + 1)
    return { ...titleAt(shown?.ordinal ?? ordinal, course), lines: [], isCurrent: false }
  }
  const { row, text } = sentence
  const lines = before?.lines.filter((line) => line.row.id !== row.id) ?? []
  const isFull = lines.length >= MAX_LINES && !headsForResult(course)
  if (!before || lines.length === 0 || isFull || row.events?.kind === 'action')
    return { ...titleAt(row.completeOrdinal, course), lines: [{ ...sentence, ordinal }], isCurrent: true }
  if (lines.at(-1)?.text === text) lines.pop()
  return { ...before, lines: [...lines, { ...sentence, ordinal }], isCurrent: true }
}

/** What is left of a list when the cursor goes back to a record. */
export function narrationUntil(narration: Narration | null, ordinal: number): Narration | null {
  const lines = narration?.lines.filter((line) => line.ordinal <= ordinal) ?? []
  return narration && lines.length > 0 ? { ...narration, lines, isCurrent: false } : null
}
