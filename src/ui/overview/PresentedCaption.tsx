/** The Overview's caption in large type, for a presentation. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import styles from './caption.module.css'
import { useShown } from './useOverview.ts'

export function PresentedCaption(): ReactNode {
  const { gap } = useWords()
  const say = useWords(OVERVIEW_TEXTS).t
  const caption = useShown().open?.caption
  return (
    <section className={styles.presented} aria-label={say('caption')} aria-live="polite">
      <h2>{caption?.headline ?? say('before')}</h2>
      <p>{caption?.sentences.join(gap)}</p>
    </section>
  )
}
