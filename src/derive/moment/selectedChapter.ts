import type { TraceMoment } from '../trace/moment.ts'

export interface ChapterReference {
  /** The record of the chapter's outcome. */
  readonly ordinal: number
  /** Several chapters can end at one record. Without an id, the default chapter at that record is selected. */
  readonly chapterId?: string
}

/** The run at a chapter's outcome, or null if playback has not `reached` it. */
export function runAtChapter(reached: TraceMoment, { ordinal }: ChapterReference): TraceMoment | null {
  return ordinal > reached.ordinal ? null : { ...reached, ordinal, at: reached.trace.at[ordinal] ?? 0 }
}
