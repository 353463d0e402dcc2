import type { Lesson } from '#model/lesson/document.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import { isSampleSolution } from '#store/learning/challenge.ts'
import { saveReachedPart } from '#store/learning/saveProgress.ts'
import { learnerProgressStore } from '#store/learning/learning.ts'
import { useEffect, useState } from 'react'
import { useApp, useBranch, useSession } from '../../../widgets/context.ts'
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

/**
 * Judges the current branch, and saves a challenge as solved. A run that is already solved when it opens came from a
 * shared link, so it does not count as this user's progress.
 */
export function useAttempt(lesson: Lesson, goal: Goal): Attempt {
  const app = useApp()
  const document = useBranch((branch) => branch.document)
  const asked = useVerdict(goal, lesson.scenario)
  const isWatched = useSession(isSampleSolution)
  const verdict = asked.state === 'answered' ? asked.answer : null
  const pending = asked.state === 'failed' ? 'error' : 'checking'
  const outcome = asked.state === 'answered' ? outcomeOf(verdict, goal, isWatched) : pending
  const [opened] = useState(document)
  const isEdited = document !== opened
  useEffect(() => {
    // Progress is kept for built-in challenges. Each has a single part, so reaching part 0 marks it as done.
    if (outcome === 'solved' && isEdited && lesson.id !== undefined && lesson.difficulty)
      saveReachedPart(learnerProgressStore(app), lesson.id, 0, lesson.parts.length)
  }, [app, lesson, outcome, isEdited])
  return { outcome, verdict, why: asked.state === 'failed' ? asked.why : '' }
}
