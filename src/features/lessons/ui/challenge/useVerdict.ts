/** Hooks that have a worker simulate a scenario and judge whether it meets a challenge's goal. */
import { endlessText } from '#features/lessons/store/learning/goalResult.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { useMemo } from 'react'
import { useBranch } from '#ui/widgets/context.ts'
import { type WorkerAnswer, useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'

/** Judges the current branch, or else `other`, again after every edit. `original`: the lesson's own scenario. */
export function useVerdict(
  goal: Goal,
  original: ScenarioDocument,
  other?: ScenarioDocument,
): WorkerAnswer<Verdict | null> {
  const document = useBranch((branch) => other ?? branch.document)
  const texts = useMemo(() => ({ text: endlessText(document), original: endlessText(original) }), [document, original])
  return useWorkerAnswer({ kind: 'goal', goal, ...texts })
}

/** Null unless the goal is known to be reached. The goal's texts are left out, so editing them starts no new check. */
export function useSolvedVerdict(goal: Goal, original: ScenarioDocument, other?: ScenarioDocument): Verdict | null {
  const { conditions, rules = [], allow = [] } = goal
  const asked = useVerdict({ conditions, rules, allow }, original, other)
  return asked.state === 'answered' && asked.answer?.solved ? asked.answer : null
}
