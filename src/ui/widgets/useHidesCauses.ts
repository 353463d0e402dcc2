/** When the page must not name the cause of a wait, because a lesson asks for it. */
import { explainedGoal } from '#store/learning/subjectMessage.ts'
import { useStore } from 'zustand'
import { useOpenPanels } from './context.ts'

/** Whether a lesson waits for the answer to a question that has a correct one. A prediction is about what is yet to run. */
export function useIsAsking(): boolean {
  return useOpenPanels(({ lesson, part, answer }) => {
    return (
      answer === null &&
      lesson?.parts[part]?.question?.answers?.some(({ correct, moment }) => correct && !moment) === true
    )
  })
}

/** Also while a challenge's cause has not been revealed: the learner finds it behind "Why?". */
export function useHidesCauses(): boolean {
  const goal = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal)
  const isExplained = useStore(explainedGoal) === goal
  return useIsAsking() || (goal?.cause !== undefined && !isExplained)
}
