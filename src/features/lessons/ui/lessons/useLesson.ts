/** Hooks for a lesson: its progress and its texts. */
import type { LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import { partTextFormatter, type LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import { currentLessonProgress } from '#features/lessons/store/learning/lessonPlay.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { useApp, useGrowingBranch, useOpenPanels, useWords } from '#ui/widgets/context.ts'
import { usePlaybackCursor } from '#ui/widgets/moment.ts'

/** Progress of the open lesson at the cursor; updated as the run grows. */
export function useProgress(lesson: Lesson): LessonProgress {
  // These three hooks are called only to render again when an input of the progress changes.
  usePlaybackCursor()
  useGrowingBranch()
  useOpenPanels((panels) => panels)
  return currentLessonProgress(useApp(), lesson)
}

/** Gives a text of a part in the user's language, with the values of the current run. */
export function usePartTexts(lesson: Lesson, part: number): LessonTextFormatter {
  return partTextFormatter(useWords(), lesson, useGrowingBranch().trace, part)
}

export function useShownPartTexts(lesson: Lesson): LessonTextFormatter {
  const part = useOpenPanels((panels) => panels.part)
  return usePartTexts(lesson, part)
}

/** The learner's answer to the part's question, once it has moved the run on to show its outcome; else null. */
export function usePlayedAnswer() {
  return useOpenPanels(({ answer }) => (answer?.from ? answer : null))
}
