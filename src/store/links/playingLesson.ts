/** The playing lesson as a link carries it. */
import type { Lesson } from '#model/lesson/document.ts'
import { withoutNotes } from '#model/lesson/notes.ts'
import type { LinkLesson } from '#model/link/types.ts'
import type { OpenPanels } from '../session/openPanels.ts'

const ORIGINALS = new WeakMap<Lesson, Lesson>()

/** A presentation may play a copy that is fitted to a solution. Links and the editor use the lesson as it was written. */
export const asWritten = (lesson: Lesson): Lesson => ORIGINALS.get(lesson) ?? lesson

export function markAsCopy(copy: Lesson, of: Lesson): void {
  ORIGINALS.set(copy, asWritten(of))
}

/** The lesson for a link to others, without speaker notes. A built-in lesson is named by its id. */
export function lessonForSharedLink({ lesson, part }: OpenPanels): LinkLesson<Lesson> | null {
  return lesson && { source: lesson.id ?? withoutNotes(asWritten(lesson)), part }
}

/**
 * The lesson that a reload must restore. Its ending counts as the part after the last. Null while the editor is open,
 * which is restored separately.
 */
export function lessonForAddressBar({ editor, lesson, part, isAtEnding }: OpenPanels): LinkLesson<Lesson> | null {
  if (editor !== null || !lesson) return null
  return { source: lesson.id ?? asWritten(lesson), part: isAtEnding ? lesson.parts.length : part }
}
