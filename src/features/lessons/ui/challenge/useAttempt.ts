/** The state of a learner's attempt at a challenge: a lesson whose `goal` the edited scenario must meet. */
import { isSampleSolution } from '#features/lessons/store/learning/sampleSolution.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { saveGoal, saveProgress } from '#features/lessons/store/learning/saveProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import { useApp, useBranch, useSession } from '#ui/widgets/context.ts'
import { useEffect, useState } from 'react'
import { useVerdict } from './useVerdict.ts'

/** `open`: not solved yet. `watched`: solved by the sample solution. `tooLarge`: too many records to judge. */
export type Outcome = 'checking' | 'open' | 'ruleBroken' | 'solved' | 'watched' | 'tooLarge' | 'error'

export interface Attempt {
  readonly outcome: Outcome
  readonly verdict: Verdict | null
  /** Why the goal could not be checked. */
  readonly why: string
}

function outcomeOf(verdict: Verdict | null, goal: Goal, isWatched: boolean): Outcome {
  if (!verdict) return 'tooLarge'
  if (verdict.solved) return isWatched ? 'watched' : 'solved'
  const rules = verdict.items.slice(goal.conditions.length) // The items are the conditions, then the rules.
  return rules.every(({ met }) => met) ? 'open' : 'ruleBroken'
}

function attemptOf(reply: ReturnType<typeof useVerdict>, goal: Goal, isWatched: boolean): Attempt {
  if (reply.state === 'asking') return { outcome: 'checking', verdict: null, why: '' }
  if (reply.state === 'failed') return { outcome: 'error', verdict: null, why: reply.why }
  return { outcome: outcomeOf(reply.answer, goal, isWatched), verdict: reply.answer, why: '' }
}

/**
 * Judges the current branch, and saves a challenge as solved. A run that is already solved when it opens came from a
 * shared link, so it does not count as this user's progress.
 */
export function useAttempt(lesson: Lesson, goal: Goal): Attempt {
  const app = useApp()
  const document = useBranch((branch) => branch.document)
  const isWatched = useSession((session) => isSampleSolution(session, lesson))
  const attempt = attemptOf(useVerdict(goal, lesson.scenario), goal, isWatched)
  const [initialDocument] = useState(document)
  const isSolved = attempt.outcome === 'solved'
  const isSolvedByUser = isSolved && document !== initialDocument
  useEffect(() => {
    // Only built-in challenges, with an id and a difficulty, are saved. Each has one part, so part 0 completes it.
    if (isSolvedByUser && lesson.difficulty) saveProgress(learnerProgressStore(app), lesson, 0)
  }, [app, lesson, isSolvedByUser])
  const isOwnVerdict = attempt.verdict !== null && isSolved === isSolvedByUser
  useEffect(() => {
    if (!isOwnVerdict || lesson.difficulty || app.panels.getState().editor !== null) return
    const part = lesson.parts.findIndex((one) => one.goal === goal)
    saveGoal(learnerProgressStore(app), lesson, part, isSolved)
  }, [app, lesson, goal, isOwnVerdict, isSolved])
  return attempt
}
