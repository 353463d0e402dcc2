/** In a replay with an app spread out: what the same fault cost before, beside what it costs now. */
import { lastChangeMs } from '#derive/compare/resultTime.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { FaultCost } from '#model/spread.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { replayedOutageOf, spreadDocument, spreadQuestion } from '../acting/spreadReplay.ts'
import { useApp, useWords } from '../widgets/context.ts'
import { useWorkerAnswer } from '../widgets/useWorkerAnswer.ts'
import styles from './spread.module.css'

function Cost({ label, cost: { downMs, recoveredAtMs } }: Readonly<{ label: string; cost: FaultCost }>): ReactNode {
  const { t, duration } = useWords('caption')
  const key = downMs === 0 ? 'spread.neverDown' : recoveredAtMs === null ? 'spread.noRecovery' : 'spread.down'
  return (
    <div data-trouble={downMs > 0 || undefined}>
      <dt>{label}</dt>
      <dd>{t(key, { time: duration(downMs) })}</dd>
    </div>
  )
}

export function SpreadResult({ now }: { readonly now: TraceMoment }): ReactNode {
  const { t } = useWords('caption')
  const session = useApp().store.getState()
  const branch = currentBranch(session)
  const [outage, parent] = [replayedOutageOf(branch), session.branches[branch.parent ?? '']]
  const isAfterFault = outage?.faultMs === lastChangeMs(now.scenario, now.at)
  const asked = useWorkerAnswer(outage && parent && isAfterFault ? spreadQuestion(parent, outage) : null)
  const trial = asked.state === 'answered' ? asked.answer : null
  // After an edit of either branch, the trial is about other runs.
  if (!trial || !parent || identicalUntilMs(spreadDocument(parent.document, trial), branch.document) < now.at)
    return null
  return (
    <dl className={styles.costs} data-spread>
      <Cost label={t('spread.before')} cost={trial.before} />
      <Cost label={t('spread.after', { count: trial.perHost })} cost={trial.after} />
    </dl>
  )
}
