/**
 * The tour of the page. A first visit at the plain address starts with its first stop; a visit by a link only shows a
 * line that offers it. The tour never blocks clicks on the page, and never appears again unless requested.
 */
import { stopOf, TOUR, TOUR_WORDS } from '#content/tour.ts'
import { comparing } from '#store/compare/comparing.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton } from '../../widgets/Button.tsx'
import { useApp, useSession, useOpenPanels, useWords } from '../../widgets/context.ts'
import { targetOf } from './stops.ts'
import styles from './tour.module.css'
import { useDismissal, useEscape, usePlaces, useReturn } from './useStops.ts'

/** Card for a first visit: the first stop, and two ways to start without the tour. */
function Welcome(): ReactNode {
  const { intents, panels } = useApp()
  const { lang } = useWords()
  const [{ title, text }] = TOUR
  const answer = (act: () => void): void => {
    intents.setSettings({ invited: true })
    panels.setState({ tour: null })
    act()
  }
  useDismissal(() => answer(() => undefined))
  return (
    <section className={styles.welcome} aria-label={title[lang]}>
      <div className={styles.head}>
        <h2>{title[lang]}</h2>
        <IconButton icon="cross" label={TOUR_WORDS.skip[lang]} onClick={() => answer(() => undefined)} />
      </div>
      <p>{text[lang]}</p>
      <div className={styles.actions}>
        <Button look="primary" onClick={() => answer(() => panels.setState({ tour: 1 }))}>
          {TOUR_WORDS.start[lang]}
        </Button>
        <Button onClick={() => answer(() => intents.setPlaying(true))}>{TOUR_WORDS.play[lang]}</Button>
        <Button onClick={() => answer(() => openDialog(panels, 'submit'))}>{TOUR_WORDS.submit[lang]}</Button>
      </div>
    </section>
  )
}

/** Line that offers the tour after a visit by a link, without covering the page. */
function Offer(): ReactNode {
  const { intents, panels } = useApp()
  const { lang } = useWords()
  const answer = (tour: number | null): void => {
    intents.setSettings({ invited: true })
    panels.setState({ tour })
  }
  useDismissal(() => answer(null))
  return (
    <section className={styles.offer} aria-label={TOUR_WORDS.name[lang]}>
      <span>{TOUR_WORDS.offer[lang]}</span>
      <Button look="bare" onClick={() => answer(0)}>
        {TOUR_WORDS.start[lang]}
      </Button>
      <IconButton icon="cross" label={TOUR_WORDS.no[lang]} onClick={() => answer(null)} />
    </section>
  )
}

function Stops({ at }: { readonly at: number }): ReactNode {
  const { panels } = useApp()
  const { lang } = useWords()
  const stop = TOUR[at] ?? TOUR[0]
  const last = at === TOUR.length - 1
  const leave = (): void => panels.setState({ tour: null })
  const next = useRef<HTMLButtonElement>(null)
  const card = useRef<HTMLElement>(null)
  const ring = useRef<HTMLDivElement>(null)
  useReturn(stop.id)
  useEscape(leave)
  // Delayed by a frame, as the dialog that started the tour first restores the focus.
  useEffect(() => {
    const frame = requestAnimationFrame(() => next.current?.focus({ preventScroll: true }))
    return () => cancelAnimationFrame(frame)
  }, [])
  usePlaces(card, ring, () => targetOf(stop.id))
  return (
    <>
      <div ref={ring} className={styles.ring} />
      <section ref={card} className={styles.card} aria-label={TOUR_WORDS.name[lang]}>
        <div className={styles.head}>
          <small>{stopOf(at + 1, TOUR.length)[lang]}</small>
          <IconButton icon="cross" label={TOUR_WORDS.skip[lang]} onClick={leave} />
        </div>
        <div aria-live="polite">
          <h2>{stop.title[lang]}</h2>
          <p>{stop.text[lang]}</p>
        </div>
        <div className={styles.actions}>
          {at === 0 ? null : <Button onClick={() => panels.setState({ tour: at - 1 })}>{TOUR_WORDS.back[lang]}</Button>}
          <Button ref={next} look="primary" onClick={() => panels.setState({ tour: last ? null : at + 1 })}>
            {TOUR_WORDS[last ? 'done' : 'next'][lang]}
          </Button>
        </div>
      </section>
    </>
  )
}

export function Tour(): ReactNode {
  const tour = useOpenPanels((s) => s.tour)
  // The line would cover a lesson, a storyboard, the differences of a comparison, or the concept figure's caption.
  const isConcept = useSession((s) => s.view.figure === 'concept')
  const compares = useStore(comparing, (s) => s.with !== null)
  const isBusy = useOpenPanels((s) => s.lesson !== null || s.storyboard.open)
  const idle = useSession((s) => !s.settings.invited && !s.playing && !s.opening)
  const atStart = useSession((s) => s.cursor.ordinal < 0)
  if (typeof tour === 'number') return <Stops at={tour} />
  if (tour === null || !idle) return null
  if (tour === 'offer') return isBusy || compares || isConcept ? null : <Offer />
  return atStart ? <Welcome /> : null
}
