/** The caption in large type, for a presentation, with the experiments that may follow a result. */
import type { ReactNode } from 'react'
import { useSession, useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/useMoment.ts'
import styles from './caption.module.css'
import { Experiments } from './Experiments.tsx'
import { MomentText } from './MomentText.tsx'

export function PresentedCaption(): ReactNode {
  const { t } = useWords('overview')
  const moment = useMoment()
  const { chapter, isSummary } = moment
  const isPlaying = useSession(({ playing }) => playing)
  return (
    <section className={styles.presented} aria-label={t('caption')}>
      <div aria-live="polite">
        <MomentText moment={moment} />
      </div>
      {isSummary && !isPlaying && chapter && chapter.kind !== 'start' ? (
        <Experiments chapter={chapter} result={moment.result} isAtRow={false} />
      ) : null}
    </section>
  )
}
