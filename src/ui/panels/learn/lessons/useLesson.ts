/** Hooks for the open lesson: its content and its progress. */
import { lessonProgress, type LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson.ts'
import { loadedLesson, loadLesson } from '#store/learning/lessonOpening.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/moment.ts'

export { backward, doGoal, onward, progressNow } from '#store/learning/lessonPlay.ts'

/** Returns the lesson with an id; null until it is loaded. */
export function useLesson(id: string): Lesson | null {
  const [lesson, setLesson] = useState(() => loadedLesson(id))
  useEffect(() => {
    let wanted = true
    void loadLesson(id).then((loaded) => {
      if (wanted) setLesson(loaded)
    })
    return () => {
      wanted = false
    }
  }, [id])
  return lesson?.id === id ? lesson : null
}

/** Progress of the lesson at the cursor; updated as the run grows. */
export function useProgress(lesson: Lesson): LessonProgress {
  const { store } = useApp()
  const moment = useMoment()
  useSession((session) => currentBranch(session).revision)
  const session = store.getState()
  const { trace } = currentBranch(session)
  return lessonProgress(lesson, trace, Math.min(moment.ordinal, session.cursor.ordinal))
}
