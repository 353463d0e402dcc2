/** Tells panels to hide why an app waits while a lesson is asking the learner exactly that. */
import { hasSubjectKind } from '#model/lesson/document.ts'
import { explainedGoal } from '#store/session/lessonStores.ts'
import { useStore } from 'zustand'
import { useOpenPanels, useSession } from './context.ts'

/**
 * Whether a lesson's question with a correct answer is open. One whose answers play their outcome (`moment`) does not
 * count, and a prediction only if its part points at an app. Both do if the learner chooses what to ask Marathon.
 */
export function useHasOpenQuestion(): boolean {
  return useOpenPanels(({ lesson, part, answer }) => {
    const { question, requests = [] } = lesson?.parts[part] ?? {}
    const { answers = [], predicts } = question ?? {}
    if (requests.length > 1) return answer === null && answers.some(({ correct }) => correct)
    if (predicts && !hasSubjectKind(lesson?.parts[part], 'app')) return false
    return answer === null && answers.some(({ correct, moment }) => correct && !moment)
  })
}

/** The run that plays towards a choice of requests would show the cause before the learner has asked for it. */
function useIsPlayingToRequests(): boolean {
  const isNext = useOpenPanels(({ lesson, part }) => (lesson?.parts[part + 1]?.requests?.length ?? 0) > 1)
  return useSession(({ playing }) => isNext && playing)
}

/** True while such a question is open, and until the learner has found a challenge's cause with "Why?". */
export function useHidesCauses(): boolean {
  const goal = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal)
  const isExplained = useStore(explainedGoal) === goal
  const isPlayingToRequests = useIsPlayingToRequests()
  return useHasOpenQuestion() || isPlayingToRequests || (goal?.cause !== undefined && !isExplained)
}
