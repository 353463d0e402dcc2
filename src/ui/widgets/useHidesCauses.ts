/** Tells panels to hide why an app waits while a lesson is asking the learner exactly that. */
import { explainedGoal } from '#store/learning/lessonStores.ts'
import { useStore } from 'zustand'
import { useOpenPanels } from './context.ts'

/** Whether a lesson's question with a correct answer is open. Predictions (answers with a `moment`) do not count. */
export function useHasOpenQuestion(): boolean {
  return useOpenPanels(({ lesson, part, answer }) => {
    const answers = lesson?.parts[part]?.question?.answers ?? []
    return answer === null && answers.some(({ correct, moment }) => correct && !moment)
  })
}

/** True while such a question is open, and until the learner has found a challenge's cause with "Why?". */
export function useHidesCauses(): boolean {
  const goal = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal)
  const isExplained = useStore(explainedGoal) === goal
  return useHasOpenQuestion() || (goal?.cause !== undefined && !isExplained)
}
