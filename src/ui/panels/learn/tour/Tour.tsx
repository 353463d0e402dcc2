/**
 * The tour of the page. A first visit at the plain address starts with its first stop; a visit by a link only shows a
 * line that offers it. The tour never blocks clicks on the page, and never appears again unless requested.
 */
import { TOUR_TEXTS } from '#content/locales/features/tour.ts'
import { TOUR } from '#content/tour.ts'
import { comparing } from '#store/compare/comparing.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useSession, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { targetOf } from './stops.ts'
import styles from './tour.module.css'
import { useDismissal, useEscape, usePlaces, useReturn } from './useStops.ts'

/** Card for a first visit: the first stop, and two ways to start without the tour. */
function Welcome(): ReactNode {
  const { intents, panels } = useApp()
  const { t } = useWords(TOUR_TEXTS)
  const answer = (act: () => void): void => {
    intents.setSettings({ invited: true })
    panels.setState({ tour: null })
    act()
  }
  useDismissal(() => answer(() => undefined))
  return (
    <section className={styles.welcome} aria-label={t('title.what')}>
      <div className={styles.head}>
        <h2>{t('title.what')}</h2>
        <IconButton icon="cross" label={t('skip')} onClick={() => answer(() => undefined)} />
      </div>
      <p>{t('text.what')}</p>
      <div className={styles.actions}>
        <Button look="primary" onClick={() => answer(() => panels.setState({ tour: 1 }))}>
          {t('start')}
        </Button>
        <Button onClick={() => answer(() => intents.setPlaying(true))}>{t('play')}</Button>
        <Button onClick={() => answer(() => openDialog(panels, 'submit'))}>{t('submit')}</Button>
      </div>
    </section>
  )
}

/** Line that offers the tour after a visit by a link, without covering the page. */
function Offer(): ReactNode {
  const { intents, panels } = useApp()
  const { t } = useWords(TOUR_TEXTS)
  const answer = (tour: number | null): void => {
    intents.setSettings({ invited: true })
    panels.setState({ tour })
  }
  useDismissal(() => answer(null))
  return (
    <section className={styles.offer} aria-label={t('name')}>
      <span>{t('offer')}</span>
      <Button look="bare" onClick={() => answer(0)}>
        {t('start')}
      </Button>
      <IconButton icon="cross" label={t('no')} onClick={() => answer(null)} />
    </section>
  )
}

function Stops({ at }: { readonly at: number }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords(TOUR_TEXTS)
  const stop = TOUR[at] ?? TOUR[0]
  const last = at === TOUR.length - 1
  const leave = (): void => panels.setState({ tour: null })
  const next = useRef<HTMLButtonElement>(null)
  const card = useRef<HTMLElement>(null)
  const ring = useRef<HTMLDivElement>(null)
  useReturn(stop)
  useEscape(leave)
  // Delayed by a frame, as the dialog that started the tour first restores the focus.
  useEffect(() => {
    const frame = requestAnimationFrame(() => next.current?.focus({ preventScroll: true }))
    return () => cancelAnimationFrame(frame)
  }, [])
  usePlaces(card, ring, () => targetOf(stop))
  return (
    <>
      <div ref={ring} className={styles.ring} />
      <section ref={card} className={styles.card} aria-label={t('name')}>
        <div className={styles.head}>
          <small>{t('stop', { n: at + 1, of: TOUR.length })}</small>
          <IconButton icon="cross" label={t('skip')} onClick={leave} />
        </div>
        <div aria-live="polite">
          <h2>{t(`title.${stop}`)}</h2>
          <p>{t(`text.${stop}`)}</p>
        </div>
        <div className={styles.actions}>
          {at === 0 ? null : <Button onClick={() => panels.setState({ tour: at - 1 })}>{t('back')}</Button>}
          <Button ref={next} look="primary" onClick={() => panels.setState({ tour: last ? null : at + 1 })}>
            {t(last ? 'done' : 'next')}
          </Button>
        </div>
      </section>
    </>
  )
}

export function Tour(): ReactNode {
  const tour = useOpenPanels((s) => s.tour)
  // The line would cover a lesson, its editor, the differences of a comparison, or a figure's caption.
  const hasCaption = useSession((s) => s.view.figure !== 'sequence')
  const compares = useStore(comparing, (s) => s.with !== null)
  const isBusy = useOpenPanels((s) => s.lesson !== null || s.editor !== null)
  const idle = useSession((s) => !s.settings.invited && !s.playing && !s.opening)
  const atStart = useSession((s) => s.cursor.ordinal < 0)
  if (typeof tour === 'number') return <Stops at={tour} />
  if (tour === null || !idle) return null
  if (tour === 'offer') return isBusy || compares || hasCaption ? null : <Offer />
  return atStart && !hasCaption ? <Welcome /> : null
}
