/**
 * Question for the next framework, as a panel: shows the resources held by each framework. After a different choice
 * than the allocator's, offers the weight that would lead to it.
 */
import { contendersAt } from '#derive/decide/contenders.ts'
import type { Decision } from '#store/learning/predictions.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { Holdings } from './Holdings.tsx'
import { WeightButton } from './WeightButton.tsx'

interface PanelFrameworksProps {
  readonly decision: Decision
  readonly answer: string | null
}

export function PanelFrameworks({ decision, answer }: PanelFrameworksProps): ReactNode {
  const app = useApp()
  const [{ contenders, atMs }] = useState(() => {
    const { trace, scenario } = currentBranch(app.store.getState())
    return { contenders: contendersAt(trace, decision.ordinal, scenario), atMs: trace.at[decision.ordinal] as number }
  })
  const [isGiven, setGiven] = useState(false)
  const onDone = (): void => {
    setGiven(true)
    app.intents.setPlaying(true)
  }
  return (
    <div className={styles.result}>
      <Holdings contenders={contenders} head={({ framework }) => <b>{frameworkName(framework)}</b>} />
      {answer === null || answer === decision.right || isGiven ? null : (
        <WeightButton contenders={contenders} wanted={answer} atMs={atMs} onDone={onDone} />
      )}
    </div>
  )
}
