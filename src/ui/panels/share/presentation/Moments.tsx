/** Headline of a storyboard frame, in large type for a classroom. */
import { STORYBOARD_TEXTS } from '#content/locales/features/storyboard.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import styles from './presentation.module.css'
import type { ShownMoments } from './useMoments.ts'

export function Moments({ moments }: { readonly moments: ShownMoments }): ReactNode {
  const { t } = useWords()
  const say = useWords(STORYBOARD_TEXTS).t
  const { n, count, headline, forward, backward } = moments
  return (
    <section className={styles.moment} aria-label={say('title')}>
      <small>{say('place', { n: n + 1, count })}</small>
      <h2 dir="auto" aria-live="polite">
        {headline(n)}
      </h2>
      <div className={styles.way}>
        <IconButton icon="left" label={t('narration.back')} disabled={n === 0} onClick={backward} />
        <Button look="primary" disabled={n >= count - 1} onClick={forward}>
          {t('narration.next')}
        </Button>
      </div>
    </section>
  )
}
