/** Brings what a lesson's part points at (its subjects) into view: opens their panels, and highlights them. */
import type { LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import { type Lesson, type Part, hasSubjectKind, highlightedSubjectsOf, type Subject } from '#model/lesson/document.ts'
import { showsFlow } from '#store/session/flow.ts'
import { useApp, useOpenPanels, useSession, useWords } from '#ui/widgets/context.ts'
import { useEffect, useLayoutEffect, useMemo } from 'react'
import { markSubjects } from './markSubject.ts'
import { useHasBeliefsInColumn } from './SubjectPanel.tsx'
import type { TaskRoute } from './taskRoute.ts'
import { usePlayedAnswer } from './useLesson.ts'

/**
 * Opens the panels that the part or its task points at, and folds the others. Outside a presentation, a part with a
 * goal folds nothing: the learner needs the whole page to investigate.
 */
export function useShowSubjectPanels(
  lesson: Lesson,
  goal: Part['goal'],
  subjects: readonly Subject[],
  taskPanel: TaskRoute['panel'],
): void {
  const { panels } = useApp()
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  const isFlow = useSession(showsFlow)
  const opensBeliefs = useHasBeliefsInColumn() && hasSubjectKind({ subjects }, 'beliefs')
  const keepsWholePage = goal !== undefined && !isPresenting
  useLayoutEffect(() => {
    const has = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
    // `order` is the panel with the DRF order, which shows the frameworks' shares.
    const hasSharesTrack = subjects.some((subject) => subject.kind === 'track' && subject.id === 'shares')
    const used = {
      order: has('share') || (isPresenting && hasSharesTrack),
      cluster: has('agent', 'task') || opensBeliefs || taskPanel === 'cluster',
      timeline: has('track', 'bar', 'app') || taskPanel === 'timeline',
      isTaskInCluster: taskPanel === 'cluster',
    }
    // Flow has the hosts and the shares in its boxes. Its list of apps takes the cluster's place.
    const usedInFlow = {
      ...used,
      order: false,
      cluster: has('app') || goal !== undefined,
      timeline: has('track', 'bar'),
    }
    panels.setState({ lessonPanels: keepsWholePage ? null : isFlow ? usedInFlow : used })
    // The lab opens on the shares wherever frameworks compete, which would distract from a lesson on something else.
    const mayShowShares = keepsWholePage || lesson.parts.some((part) => hasSubjectKind(part, 'share'))
    const { columnTab } = panels.getState()
    const opensMachines = opensBeliefs || (!mayShowShares && !columnTab)
    const tab = used.order || taskPanel === 'shares' ? 'shares' : opensMachines ? 'machines' : null
    if (tab) panels.setState({ columnTab: tab })
    return () => panels.setState((now) => ({ lessonPanels: null, ...(now.columnTab === tab && { columnTab }) }))
  }, [panels, lesson, isPresenting, isFlow, goal, keepsWholePage, opensBeliefs, subjects, taskPanel])
}

/** Marks the subjects of the part, or of the chosen answer's outcome, while the run stands there. Returns them. */
export function useSubjects(lesson: Lesson, { part: partIndex, partPositions }: LessonProgress): readonly Subject[] {
  const app = useApp()
  const words = useWords()
  const answer = usePlayedAnswer()
  const currentPart = lesson.parts[partIndex] as Part
  const isAtEnding = useOpenPanels((panels) => panels.isAtEnding)
  const stop = isAtEnding ? null : answer ? answer.stop : partPositions[partIndex]?.stop
  const subjectSource = answer ? currentPart.question?.answers?.[answer.index] : currentPart
  const subjects = useMemo(
    () => (isAtEnding ? [] : highlightedSubjectsOf(subjectSource ?? {})),
    [subjectSource, isAtEnding],
  )
  // Another view draws new elements, which have to be marked again.
  const view = useSession((session) => session.view)
  const isPausedThere = useSession(({ cursor, playing }) => !playing && cursor.ordinal === stop?.ordinal)
  useEffect(
    () => (isPausedThere ? markSubjects(app.store.getState(), words, subjects) : undefined),
    [app, words, subjects, isPausedThere, stop?.ordinal, view],
  )
  return subjects
}
