/** The twelve steps of a launch, with the current ones marked. A launch begins at step 4, so this says where 1 to 3 are. */
import type { Moment } from '#views/moment/moment.ts'
import { launchStepsOf } from '#views/steps/place.ts'
import { LAUNCH_STEP_NUMBERS } from '#store/playback/launchSteps.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import styles from './launchSteps.module.css'

const FIRST_OWN_STEP = 4

interface LaunchStepsProps {
  readonly moment: Moment
  /** One line of numbers, for the first screen of a phone. */
  readonly isCompact?: boolean
}

export function LaunchSteps({ moment: { chapter, row }, isCompact = false }: LaunchStepsProps): ReactNode {
  const { t } = useWords('reader')
  const current = row ? launchStepsOf(row) : []
  // A row between two steps has no number.
  const [reached = 0, setReached] = useKeyedState<number>(chapter?.id)
  const last = current.length > 0 ? Math.max(...current) : reached
  if (last !== reached) setReached(last)
  if (chapter?.kind !== 'launch' || last < FIRST_OWN_STEP) return null
  const stateOf = (step: number) => (current.includes(step) ? 'current' : step <= last ? 'done' : 'ahead')
  if (isCompact)
    return (
      <p className={styles.line} aria-hidden>
        <span>{t('steps.earlier')}</span>
        {LAUNCH_STEP_NUMBERS.filter((step) => step >= FIRST_OWN_STEP).map((step) => (
          <b key={step} data-state={stateOf(step)}>
            {step}
          </b>
        ))}
      </p>
    )
  return (
    <section className={styles.list} data-launch-steps>
      <h2>{t('steps')}</h2>
      <ol>
        {LAUNCH_STEP_NUMBERS.map((step) => (
          <li key={step} aria-current={current.includes(step) ? 'step' : undefined}>
            <b data-state={stateOf(step)}>{step}</b> <span>{t(`step.${step}.headline`).replace(/[.。]$/, '')}</span>{' '}
            {step < FIRST_OWN_STEP ? <small>{t('steps.done')}</small> : null}
          </li>
        ))}
      </ol>
    </section>
  )
}
