import { loadBuiltInLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { useEffect, useState } from 'react'

/** A built-in lesson or challenge: undefined without an id and until it has loaded, null if none has the id. */
export function useBuiltInLesson(id: string | undefined): Lesson | null | undefined {
  const [loaded, setLoaded] = useState<Readonly<{ id: string; lesson: Lesson | null }>>()
  useEffect(() => {
    let isWanted = true
    if (id !== undefined) void loadBuiltInLesson(id).then((lesson) => isWanted && setLoaded({ id, lesson }))
    return () => void (isWanted = false)
  }, [id])
  return loaded?.id === id ? loaded?.lesson : undefined
}
