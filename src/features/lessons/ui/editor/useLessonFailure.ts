import { findLessonFailure, type LessonFailure } from '#features/lessons/store/authoring/lessonCheck.ts'
import { MAX_SEARCHED_RECORDS } from '#features/lessons/store/learning/lessonSearch.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { redactLesson } from '#store/links/lessonSecrets.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { useApp } from '#ui/widgets/context.ts'
import { useKeyedState } from '#ui/widgets/useKeyedState.ts'
import { useEffect, useMemo } from 'react'

/** Why no recipient of the lesson can finish it, or null. Undefined until the check has ended. */
export function useLessonFailure(lesson: Lesson, includesSecrets: boolean): LessonFailure | null | undefined {
  const app = useApp()
  const received = useMemo(
    () => (includesSecrets ? lesson : redactLesson(lesson, []).lesson),
    [lesson, includesSecrets],
  )
  const [failure, setFailure] = useKeyedState<LessonFailure | null>(received)
  useEffect(() => {
    const runs = new OffscreenRuns(app.makeWorker)
    const check = findLessonFailure(app, received, (document) => runs.run(document, MAX_SEARCHED_RECORDS))
    let isWanted = true
    void check.then((found) => isWanted && setFailure(found)).finally(() => runs.stop())
    return () => {
      isWanted = false
      runs.stop()
    }
  }, [app, received, setFailure])
  return failure
}
