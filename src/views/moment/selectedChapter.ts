import { scanOf } from '#narration/chapters/overview.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export interface ChapterReference {
  /** The record of the chapter's outcome. */
  readonly ordinal: number
  /** Several chapters can end at one record. Without an id, the default chapter at that record is selected. */
  readonly chapterId?: string
}

/** A link may name a chapter that is now a part of another: one host's action, or the last wave of an upgrade. */
export function resolvedChapter(reached: TraceMoment, reference: ChapterReference): ChapterReference {
  const group = scanOf(reached.trace, reached.scenario).chaptersById.get(reference.chapterId ?? '')
  if (!group || group.id === reference.chapterId) return reference
  const lastAction = Math.min(reached.ordinal, group.joinedActions.at(-1)?.ordinal ?? group.firstOrdinal)
  return { chapterId: group.id, ordinal: Math.max(reference.ordinal, lastAction) }
}

/** The run at a chapter's outcome, or null if playback has not `reached` it. */
export function runAtChapter(reached: TraceMoment, { ordinal }: ChapterReference): TraceMoment | null {
  return ordinal > reached.ordinal ? null : { ...reached, ordinal, at: reached.trace.at[ordinal] ?? 0 }
}
