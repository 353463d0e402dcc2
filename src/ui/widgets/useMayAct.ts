import { hasEnding } from '#model/lesson/document.ts'
import { useOpenPanels } from './context.ts'

/** Whether the page offers its controls. A lesson has them only for a task or a goal, and once it has ended. */
export function useMayAct(): boolean {
  return useOpenPanels(({ lesson, part, isTaskOpen, isAtEnding }) => {
    if (!lesson || isTaskOpen || isAtEnding || lesson.parts[part]?.goal) return true
    return part === lesson.parts.length - 1 && !hasEnding(lesson)
  })
}

/** Whether New app and Break it are shown. A lesson's ending has its own choices instead. */
export function useShowsActionButtons(): boolean {
  const isAtEnding = useOpenPanels((panels) => panels.isAtEnding)
  return useMayAct() && !isAtEnding
}

/** Flow's list of apps has their menus, so an exercise needs it too. */
export function useShowsFlowApps(): boolean {
  return useOpenPanels(({ lessonPanels, isTaskOpen }) => lessonPanels?.cluster !== false || isTaskOpen)
}
