/** The text that explains the diagram's current row or chapter (episode of the run), with suggestions while paused. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { ReactNode } from 'react'
import { useCaptionState } from '../diagram/useOverview.ts'
import { useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './caption.module.css'
import { type CaptionState, useDiagramCaption } from './captionState.ts'
import { WithTerms } from './WithTerms.tsx'

const Experiments = lazily(async () => (await import('./Experiments.tsx')).Experiments)

/** `open`: the open chapter, null before the first. `row`: the row that is explained, null for the whole chapter. */
function Text({ open, pause: pauseReason, flight: animatedStep }: CaptionState): ReactNode {
  const { t, gap } = useWords(OVERVIEW_TEXTS)
  const { chapter, current: row, caption } = open ?? {}
  const { headline, sentences } = caption ?? { headline: t('before'), sentences: [t('before.how')] }
  const isPausedOnFullPage = useSession(({ playing, embed }) => !playing && !embed)
  const isScrubbingOrPresenting = useOpenPanels(({ scrubbing, presenting }) => scrubbing || presenting)
  const isTrouble = (row ?? chapter)?.isTrouble
  const isAtRest = isPausedOnFullPage && !isScrubbingOrPresenting && !animatedStep
  return (
    <>
      <div className={styles.text} aria-live="polite" aria-atomic="true" data-trouble={isTrouble || undefined}>
        <h2>
          <Unbroken text={headline} />
        </h2>
        {/* A new paragraph for each headline: reused pieces of text would count as a layout shift. */}
        <p key={headline}>
          <WithTerms text={sentences.join(gap)} />
        </p>
        {pauseReason === null ? null : <small>{t(`paused.${pauseReason}`)}</small>}
      </div>
      {chapter && chapter.kind !== 'start' && isAtRest ? (
        <Experiments chapter={chapter} isAtRow={row !== null} />
      ) : null}
    </>
  )
}

/** Derives the caption from the playback position, for views without a diagram that supplies one. */
function TextAtCursor(): ReactNode {
  return <Text {...useCaptionState()} />
}

export function Caption(): ReactNode {
  const { t } = useWords(OVERVIEW_TEXTS)
  const state = useDiagramCaption()
  const isBusy = useSession(({ opening, awaitedLinkOrdinal }) => opening || typeof awaitedLinkOrdinal === 'number')
  const text = state ? <Text {...state} /> : <TextAtCursor />
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, and gets the focus after an action
    <section className={styles.caption} aria-label={t('caption')} tabIndex={0} data-caption>
      {isBusy ? null : text}
    </section>
  )
}
