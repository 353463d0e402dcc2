import type { App } from '#store/app.ts'
import { headlineOf } from '#store/links/headline.ts'
import { hasReplacedTexts, redactedSession } from '#store/links/redactedSession.ts'
import type { Playback } from '#store/playback/playback.ts'
import { draftsForCopy } from '#store/session/note.ts'
import { makeSession, type Session } from '#store/session/session.ts'
import { useCallback, useEffect } from 'react'
import { flushSync } from 'react-dom'
import { createStore } from 'zustand/vanilla'
import { freezeShownFigure } from '../diagram/shownFigure.ts'
import { useApp } from '../widgets/context.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import { useResolved } from '../widgets/useResolved.ts'
import { redactedAppStore } from '../shell/Exportable.tsx'
import { whenDrawn } from './OffscreenRenderer.tsx'

const REDACTED_APPS = new WeakSet<App>()
const HEADLINES = new WeakMap<App, ReturnType<typeof headlineOf>>()

/** The headline of a result of `useExportedApp` that has the redacted run; null for any other. */
export const redactedHeadlineOf = (exported: App): ReturnType<typeof headlineOf> => HEADLINES.get(exported) ?? null

const mainElement = () => document.querySelector('main')

/** The context with the redacted run. It stands still, although a live cluster plays on. */
function redactedApp(app: App, session: Session): App {
  const status = createStore(() => ({ ...app.playback.status.getState(), flight: null, clock: null }))
  const playback = Object.create(app.playback, { status: { value: status } }) as Playback
  const redacted = { ...app, playback, store: makeSession({ ...session, playing: false }) }
  REDACTED_APPS.add(redacted)
  return redacted
}

/**
 * Calls `read` while the page has the run of `exported`, a result of `useExportedApp`. The page has its own run again
 * before this returns, so the browser never paints the redacted one.
 */
export function readPageAs<T>(exported: App, read: () => T): T {
  if (!REDACTED_APPS.has(exported)) return read()
  // A placeholder can be shorter than its value, and the browser then scrolls back.
  const scrolled = [...document.querySelectorAll('*')]
    .map((element) => ({ element, top: element.scrollTop, left: element.scrollLeft }))
    .filter(({ top, left }) => top !== 0 || left !== 0)
  try {
    flushSync(() => redactedAppStore.setState({ app: exported }))
    return read()
  } finally {
    flushSync(() => redactedAppStore.setState({ app: null }))
    for (const { element, top, left } of scrolled) element.scrollTo({ top, left, behavior: 'instant' })
  }
}

/**
 * The context from which to export a session: with the redacted run, whose figure `shownFigure` returns for as long as
 * the caller is mounted. Undefined until it is ready, and null if the run cannot be simulated.
 */
export function useExportedApp(session: Session, includesSecrets = false): App | null | undefined {
  const app = useApp()
  const shown = useResolved(
    useCallback(
      async () => (includesSecrets ? session : redactedSession(app, session)),
      [app, session, includesSecrets],
    ),
  )
  const [ready, setReady] = useKeyedState<App>(shown)
  useEffect(() => {
    if (!shown) return
    if (shown === session) return whenDrawn(mainElement, () => setReady(app))
    const exported = redactedApp(app, shown)
    const follow = ({ drafts, notices, settings }: Session) =>
      exported.store.setState({ drafts: draftsForCopy({ ...session, drafts }, shown), notices, settings })
    follow(app.store.getState())
    const unsubscribe = app.store.subscribe(follow)
    let unfreeze: (() => void) | undefined
    const stopWaiting = whenDrawn(mainElement, () => {
      readPageAs(exported, () => {
        unfreeze = freezeShownFigure()
        HEADLINES.set(exported, headlineOf(exported.store.getState())) // A comparison's comes from its view.
      })
      setReady(exported)
    })
    return () => {
      stopWaiting()
      unsubscribe()
      unfreeze?.()
    }
  }, [app, session, shown, setReady])
  return hasReplacedTexts(session) ? shown && ready : app
}
