import type { App } from '#store/app.ts'
import { hasReplacedTexts, redactedSession } from '#store/links/redactedSession.ts'
import { makeSession, type Session } from '#store/session/session.ts'
import { useCallback, useEffect } from 'react'
import { useApp } from '../widgets/context.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import { useResolved } from '../widgets/useResolved.ts'
import { redactedAppStore } from '../shell/Exportable.tsx'
import { whenDrawn } from './OffscreenRenderer.tsx'

const mainElement = () => document.querySelector('main')

/**
 * The context from which to export a session: with the redacted run, which the page shows too for as long as the caller
 * is mounted. Undefined until the page has drawn the run to export, and null if it cannot be simulated.
 */
export function useExportedApp(session: Session, includesSecrets = false): App | null | undefined {
  const app = useApp()
  const shown = useResolved(
    useCallback(
      async () => (includesSecrets ? session : redactedSession(app, session)),
      [app, session, includesSecrets],
    ),
  )
  const [drawn, setDrawn] = useKeyedState<App>(shown)
  useEffect(() => {
    if (!shown) return
    if (shown === session) return whenDrawn(mainElement, () => setDrawn(app))
    const store = makeSession({ ...shown, playing: false })
    const follow = ({ drafts, notices, settings }: Session): void => store.setState({ drafts, notices, settings })
    follow(app.store.getState())
    const unsubscribe = app.store.subscribe(follow)
    const exported = { ...app, store }
    redactedAppStore.setState({ app: exported })
    const stopWaiting = whenDrawn(mainElement, () => setDrawn(exported))
    return () => {
      stopWaiting()
      unsubscribe()
      redactedAppStore.setState({ app: null })
    }
  }, [app, session, shown, setDrawn])
  return hasReplacedTexts(session) ? shown && drawn : app
}
