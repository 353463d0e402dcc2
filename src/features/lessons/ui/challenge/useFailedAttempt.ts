/** Names an attempt that follows a challenge's rules but does not solve it. */
import { isSameOutcome, lastAttempt } from '#features/lessons/views/attempt.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { useBranch, useWords } from '#ui/widgets/context.ts'
import { useMemo } from 'react'
import { changeTexts } from '#ui/changes/changeText.ts'
import type { GoalProps } from './Diagnosis.tsx'
import type { Attempt } from './useAttempt.ts'
import { useVerdict } from './useVerdict.ts'

/** Null unless the current run is such an attempt. */
export function useFailedAttempt({ lesson: { scenario }, goal }: GoalProps, { outcome, verdict }: Attempt) {
  const words = useWords('challenge')
  const document = useBranch((branch) => branch.document)
  const trace = useBranch((branch) => branch.trace)
  const attempt = useMemo(
    () => (outcome === 'open' ? lastAttempt(scenario, document) : null),
    [outcome, scenario, document],
  )
  const earlier = useVerdict(goal, scenario, attempt?.before ?? scenario)
  if (!attempt || !verdict) return null
  if (earlier.state === 'asking') return { ...attempt, text: words.t('goal.checking') }
  const change = attempt.hasEdits
    ? words.series(changeTexts(words, scenario, document, trace))
    : actionLabel(words, attempt.action as ActionDraft)
  const isSame = earlier.state === 'answered' && earlier.answer && isSameOutcome(goal, earlier.answer, verdict)
  return { ...attempt, text: words.t(isSame ? 'goal.noHelp' : 'goal.noSolution', { change }) }
}
