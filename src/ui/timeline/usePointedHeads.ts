import { subjectsOf } from '#model/lesson/document.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { useMemo } from 'react'
import { useStore } from 'zustand'
import { useOpenPanels } from '../widgets/context.ts'

/**
 * The apps and frameworks whose heads a lesson needs, by their ids: those that it marks now, and those of its part,
 * which keep their rows while the learner plays on.
 */
export function usePointedHeads(): readonly string[] {
  const marked = useStore(timelineView, (view) => view.heads)
  const part = useOpenPanels((panels) => panels.lesson?.parts[panels.part])
  // A task may need the menu of a framework that has no work, and so no track.
  const ofTask = useOpenPanels(({ isTaskOpen, lessonPanels, sheet }) => {
    const action = isTaskOpen && (lessonPanels?.timeline || sheet.size !== 'closed') && part?.task?.solution
    return action && 'framework' in action ? action.framework : undefined
  })
  return useMemo(
    () => [
      ...marked,
      ...(ofTask ? [ofTask] : []),
      ...subjectsOf(part).flatMap((subject) => (subject.kind === 'app' ? subject.id : [])),
    ],
    [marked, ofTask, part],
  )
}
