/** The two best fixes of a wait. A later trial may be better than an earlier one, so they appear when the search ends. */
import { withoutFixText } from '#narration/text/nextText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Subject } from '#model/explanation.ts'
import type { ReactNode } from 'react'
import { Progress } from '../panels/explain/why/Fixes.tsx'
import { fixChoice, useFixSearch } from '../panels/explain/why/fixSearch.ts'
import { ChoiceList } from '../widgets/ChoiceList.tsx'
import { useApp, useBranch, useWords } from '../widgets/context.ts'
import { useSteadyQuestion } from '../widgets/useSteadyQuestion.ts'

const MAX_FIXES = 2

export function TestedFixes({
  now: { ordinal, at },
  subject,
}: {
  readonly now: TraceMoment
  readonly subject: Subject
}): ReactNode {
  const app = useApp()
  const words = useWords('why')
  const document = useBranch((branch) => branch.document)
  const question = useSteadyQuestion(
    { subject, document, cursor: { ordinal, at } },
    JSON.stringify([subject, ordinal, at]),
  )
  const { request, remedies, fixes, now, isStopped, stop } = useFixSearch(question)
  if (request.state === 'failed') return <output>{words.t('failed', { why: request.why })}</output>
  if (request.state !== 'answered' && !isStopped) return <Progress {...remedies} onStop={stop} />
  if (fixes.length > 0)
    return <ChoiceList choices={fixes.slice(0, MAX_FIXES).map((fix) => fixChoice(app, words, question, fix, now))} />
  const outlook = request.state === 'answered' ? withoutFixText(words, request.answer, now) : words.t('stopped')
  return <output>{outlook ?? words.with('reader').t('fixes.none')}</output>
}
