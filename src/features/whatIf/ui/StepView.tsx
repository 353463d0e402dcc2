/** What if for a crash during a launch: the conclusion, beside a row for each step. */
import type { StepsPlan } from '#features/whatIf/derive/faultSteps.ts'
import { FAULT_STEP } from '#features/whatIf/model/faultSteps.ts'
import { closeWhatIf } from '#store/session/openWhatIf.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { Unbroken } from '#ui/widgets/Unbroken.tsx'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'
import { type ReactNode, useMemo } from 'react'
import { StepRows } from './StepRows.tsx'
import { conclusionOf } from './stepWording.ts'
import styles from './whatIf.module.css'
import { timeText } from './wording.ts'

export function StepView({ plan, chooser }: Readonly<{ plan: StepsPlan; chooser: ReactNode }>): ReactNode {
  const app = useApp()
  const shared = useWords()
  const words = useWords('whatIf')
  const { t } = words
  const { question, fault, repair } = plan
  const asked = useWorkerAnswer({ kind: 'faultSteps' as const, ...question })
  const answer = asked.state === 'answered' ? asked.answer : null
  const rows = answer?.rows ?? (asked.state === 'asking' ? asked.part?.rows : null)
  const conclusion = useMemo(() => answer && conclusionOf(shared, plan, answer), [shared, plan, answer])
  const status = asked.state === 'failed' ? t('row.failed', { reason: asked.why }) : t('row.running')
  return (
    <div className={styles.view} data-what-if={FAULT_STEP} aria-busy={asked.state === 'asking'}>
      {chooser}
      <div className={styles.setting} aria-live="polite">
        <h2>
          <Unbroken text={conclusion?.headline ?? status} />
        </h2>
        <p data-cause>
          <Unbroken text={conclusion?.cause ?? ''} />
        </p>
        <p className={styles.about}>
          {repair
            ? t('step.repair', {
                action: actionLabel(words, repair.action),
                time: timeText(words, repair.atMs - fault.atMs),
              })
            : t('step.noRepair', { time: timeText(words, question.toMs - question.fromMs) })}
        </p>
      </div>
      <div className={styles.buttons}>
        <Button onClick={() => closeWhatIf(app)}>{t('done')}</Button>
      </div>
      <div className={styles.results} data-drawing>
        <header>
          <h2>{t('step.title', { action: actionLabel(words, fault.action) })}</h2>
        </header>
        {rows ? <StepRows {...{ plan, rows }} worstSteps={conclusion?.steps ?? []} /> : null}
      </div>
    </div>
  )
}
