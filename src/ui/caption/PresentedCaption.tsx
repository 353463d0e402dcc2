/** The caption in large type, for a presentation. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/useMoment.ts'
import styles from './caption.module.css'

export function PresentedCaption(): ReactNode {
  const { t, gap } = useWords(OVERVIEW_TEXTS)
  const { caption } = useMoment()
  return (
    <section className={styles.presented} aria-label={t('caption')} aria-live="polite">
      <h2>{caption?.headline ?? t('before')}</h2>
      <p>{caption?.sentences.join(gap)}</p>
    </section>
  )
}
