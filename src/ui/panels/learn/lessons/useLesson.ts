/** Hooks for a lesson: its content, its progress and its texts. */
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { partTextFormatter } from '#derive/lessons/placeholders.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { LessonText } from '#model/lesson/text.ts'
import { loadedLesson, loadLesson } from '#store/learning/lessonOpening.ts'
import { currentLessonProgress } from '#store/learning/lessonPlay.ts'
import { currentBranch } from '#store/session/session.ts'
import { useCallback } from 'react'
import { useApp, useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { useResolved } from '../../../widgets/useResolved.ts'

/** Returns the built-in lesson with an id; null until it is loaded. */
export function useLesson(id: string): Lesson | null {
  const load = useCallback(() => loadLesson(id), [id])
  return useResolved(load) ?? loadedLesson(id)
}

/** Progress of the open lesson at the cursor; updated as the run grows. */
export function useProgress(lesson: Lesson): LessonProgress {
  useThrottledCursor()
  useSession((session) => currentBranch(session).revision)
  useOpenPanels((panels) => panels)
  return currentLessonProgress(useApp(), lesson)
}

/** Gives a text of a part in the user's language, with the values of the current run. */
export function usePartTexts(lesson: Lesson, part: number): (text: LessonText | undefined) => string {
  useSession((session) => currentBranch(session).revision)
  return partTextFormatter(useWords(), lesson, currentBranch(useApp().store.getState()).trace, part)
}

/** The learner's answer to the part's question, once it has moved the run on to show its outcome; else null. */
export function usePlayedAnswer() {
  return useOpenPanels(({ answer }) => (answer?.from ? answer : null))
}
