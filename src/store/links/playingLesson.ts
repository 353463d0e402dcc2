/** The playing lesson as a link carries it. */
import type { Lesson } from '#model/lesson/document.ts'
import type { LinkLesson } from '#model/link/types.ts'
import type { OpenPanels } from '../session/openPanels.ts'

/** A built-in lesson is named by its id. */
export function playingLesson({ lesson, part }: OpenPanels): LinkLesson<Lesson> | null {
  return lesson && { source: lesson.id ?? lesson, part }
}

/** The lesson for the address bar. Built-in lessons and previews have their own ways through a reload. */
export function ownLesson(panels: OpenPanels): LinkLesson<Lesson> | null {
  return panels.editor === null && panels.lesson?.id === undefined ? playingLesson(panels) : null
}
