/** What if for a crash during a launch: the conclusion, and a row for each step. */
import { getOrAdd } from '#base/collections.ts'
import type { StepsPlan } from '#features/whatIf/views/faultSteps.ts'
import { type StepOutcome, stepOutcomeOf } from '#features/whatIf/views/stepOutcome.ts'
import { FAULT_STEP, type StepRow } from '#features/whatIf/model/faultSteps.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { useWords } from '#ui/widgets/context.ts'
import { Unbroken } from '#ui/widgets/Unbroken.tsx'
import { usePublishedConclusion } from '#ui/widgets/usePublishedConclusion.ts'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'
import { type ReactNode, useMemo } from 'react'
import type { Arrange } from './Layout.tsx'
import { StepRows } from './StepRows.tsx'
import { conclusionOf } from './stepWording.ts'
import styles from './whatIf.module.css'
import { timeText } from './wording.ts'

export function StepView({ plan, arrange }: Readonly<{ plan: StepsPlan; arrange: Arrange }>): ReactNode {
  const shared = useWords()
  const words = useWords('whatIf')
  const { t } = words
  const { question, fault, restart } = plan
  const asked = useWorkerAnswer({ kind: 'faultSteps' as const, ...question })
  const rows = (asked.state === 'answered' ? asked.answer : asked.state === 'asking' && asked.part) || []
  // Each partial answer repeats the finished rows.
  const outcomeOf = useMemo(() => {
    const known = new Map<number, StepOutcome>()
    return (row: StepRow) => getOrAdd(known, row.step, () => stepOutcomeOf(plan, row, shared))
  }, [plan, shared])
  const outcomes = rows.filter(({ chunks }) => chunks).map(outcomeOf)
  const conclusion = asked.state === 'answered' ? conclusionOf(words, plan, outcomes) : null
  const status = asked.state === 'failed' ? t('row.failed', { reason: asked.why }) : t('row.running')
  usePublishedConclusion(conclusion?.headline ?? null)
  return arrange({
    attributes: { 'data-what-if': FAULT_STEP, 'aria-busy': asked.state === 'asking' },
    above: t('step.title', { action: actionLabel(words, fault.action) }),
    headline: conclusion?.headline ?? status,
    about: (
      <div className={styles.about}>
        <p data-cause>
          <Unbroken text={conclusion?.cause ?? ''} />
        </p>
        <p>
          {t(plan.isRestartAssumed ? 'step.assumedRepair' : 'step.repair', {
            action: actionLabel(words, restart),
            time: timeText(words, restart.atMs - fault.atMs),
          })}
        </p>
      </div>
    ),
    name: t('step.option'),
    input: null,
    watch: null,
    request: null,
    rows: rows.length > 0 ? <StepRows {...{ plan, rows, outcomes }} worstSteps={conclusion?.steps ?? []} /> : null,
  })
}
