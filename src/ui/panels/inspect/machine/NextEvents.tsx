/** List of events that a state machine accepts next; hovering over one previews its target state. */
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import { eventName } from '#derive/panels/chart.ts'
import type { PictureTransition } from '#model/chart.ts'
import type { ReactNode } from 'react'
import type { FeatureWords } from '#content/locales/words.ts'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import styles from './machine.module.css'

interface NextProps {
  readonly next: readonly PictureTransition[]
  readonly preview: PictureTransition | null
  readonly onPreview: (transition: PictureTransition | null) => void
}

function whenText(
  { t, duration, maybe }: FeatureWords<typeof MACHINE_TEXTS.en>,
  transition: PictureTransition,
): string {
  const { kind, delay } = transition
  if (kind === 'always') return t('machine.always')
  if (kind === 'done') return t('machine.done')
  if (kind === 'after')
    return t('machine.after', {
      delay: typeof delay === 'number' ? duration(delay) : maybe(`timer.${delay}`, {}, delay ?? ''),
    })
  return eventName(transition)
}

/** Events that change the state come first; those that only run actions are folded away. */
export function NextEvents({ next, ...rest }: NextProps): ReactNode {
  const { t } = useWords(MACHINE_TEXTS)
  if (next.length === 0) return <p className={styles.meta}>{t('machine.nothing')}</p>
  const changing = next.filter(({ to }) => to !== null)
  const staying = next.filter(({ to }) => to === null)
  return (
    <>
      {changing.length > 0 ? (
        <Events next={changing} {...rest} />
      ) : (
        <p className={styles.meta}>{t('machine.settled')}</p>
      )}
      {staying.length > 0 ? (
        <details className={styles.staying}>
          <summary>{t('machine.staying', { count: staying.length })}</summary>
          <Events next={staying} {...rest} />
        </details>
      ) : null}
    </>
  )
}

function Events({ next, preview, onPreview }: NextProps): ReactNode {
  const words = useWords(MACHINE_TEXTS)
  const { t } = words
  return (
    <ul className={styles.next}>
      {next.map((transition) => (
        <li key={`${transition.from} ${transition.event} ${transition.guard} ${transition.to}`}>
          <button
            type="button"
            aria-pressed={preview === transition}
            onPointerEnter={() => onPreview(transition)}
            onPointerLeave={() => onPreview(null)}
            onFocus={() => onPreview(transition)}
            onBlur={() => onPreview(null)}
          >
            <b>{whenText(words, transition)}</b>
            {transition.guard === null ? null : <span>{t('machine.guard', { guard: transition.guard })}</span>}
            {transition.to === null ? null : (
              <span>
                <span aria-hidden="true">→ </span>
                {stateText(words, transition.to)}
              </span>
            )}
          </button>
        </li>
      ))}
    </ul>
  )
}
