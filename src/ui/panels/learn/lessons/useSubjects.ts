/** Brings what a lesson's part points at (its subjects) into view: opens their panels, and highlights them. */
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { type Lesson, type Part, hasSubjectKind, type Subject, subjectsOf } from '#model/lesson/document.ts'
import { useEffect, useLayoutEffect, useMemo } from 'react'
import { useApp, useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { markSubjects } from './markSubject.ts'
import { usePlayedAnswer } from './useLesson.ts'

/**
 * Opens the panels that the part points at, and folds the others. Outside a presentation, a part with a goal folds
 * nothing: the learner needs the whole page to investigate.
 */
export function useShowSubjectPanels({ goal }: Part, subjects: readonly Subject[]): void {
  const { panels } = useApp()
  const keepsWholePage = useOpenPanels(({ presenting }) => goal !== undefined && !presenting)
  useLayoutEffect(() => {
    const has = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
    // `order` is the panel with the DRF order, which shows the frameworks' shares.
    const used = { order: has('share'), cluster: has('agent', 'task'), timeline: has('track', 'bar', 'app') }
    panels.setState({ lessonPanels: keepsWholePage ? null : used })
    const { columnTab } = panels.getState()
    if (used.order) panels.setState({ columnTab: 'shares' })
    return () => panels.setState({ lessonPanels: null, ...(used.order && { columnTab }) })
  }, [panels, keepsWholePage, subjects])
}

/** Marks the subjects of the part, or of the chosen answer's outcome, while the run stands there. Returns them. */
export function useSubjects(lesson: Lesson, { part: partIndex, partPositions }: LessonProgress): readonly Subject[] {
  const app = useApp()
  const words = useWords()
  const answer = usePlayedAnswer()
  const currentPart = lesson.parts[partIndex] as Part
  const stop = answer ? answer.stop : partPositions[partIndex]?.stop
  const subjectSource = answer ? currentPart.question?.answers?.[answer.index] : currentPart
  const subjects = useMemo(() => subjectsOf(subjectSource), [subjectSource])
  // Another view draws new elements, which have to be marked again.
  const view = useSession((session) => session.view)
  const isPausedThere = useSession(({ cursor, playing }) => !playing && cursor.ordinal === stop?.ordinal)
  useEffect(
    () => (isPausedThere ? markSubjects(app, words, subjects) : undefined),
    [app, words, subjects, isPausedThere, stop?.ordinal, view],
  )
  return subjects
}
