import { loadBuiltInLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { useResolved } from '#ui/widgets/useResolved.ts'
import { useCallback } from 'react'

/** A built-in lesson or challenge: undefined without an id and until it has loaded, null if none has the id. */
export function useBuiltInLesson(id: string | undefined): Lesson | null | undefined {
  return useResolved(useCallback(async () => (id === undefined ? undefined : loadBuiltInLesson(id)), [id]))
}
