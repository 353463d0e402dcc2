/** The caption in large type, for a presentation. */
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/useMoment.ts'
import styles from './caption.module.css'
import { MomentText } from './MomentText.tsx'

export function PresentedCaption(): ReactNode {
  const { t } = useWords('overview')
  const moment = useMoment()
  return (
    <section className={styles.presented} aria-label={t('caption')} aria-live="polite">
      <MomentText moment={moment} />
    </section>
  )
}
