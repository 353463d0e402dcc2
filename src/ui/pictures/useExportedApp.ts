import type { App } from '#store/app.ts'
import { hasReplacedTexts, redactedSession } from '#store/links/redactedSession.ts'
import { makeSession, type Session } from '#store/session/session.ts'
import { useCallback, useEffect } from 'react'
import { useApp } from '../widgets/context.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import { useResolved } from '../widgets/useResolved.ts'
import { redactedAppStore } from '../shell/Exportable.tsx'
import { whenDrawn } from './OffscreenRenderer.tsx'

/**
 * The context from which to export a session: with the redacted run, which the page shows too for as long as the caller
 * is mounted. Undefined until the page has drawn that run, and null if it cannot be simulated.
 */
export function useExportedApp(session: Session, includesSecrets = false): App | null | undefined {
  const app = useApp()
  const isOriginal = includesSecrets || !hasReplacedTexts(session)
  const redacted = useResolved(
    useCallback(async () => (isOriginal ? undefined : redactedSession(app, session)), [app, session, isOriginal]),
  )
  const [drawn, setDrawn] = useKeyedState<App>(redacted)
  useEffect(() => {
    if (!redacted) return
    const store = makeSession({ ...redacted, playing: false })
    const follow = ({ drafts, notices, settings }: Session): void => store.setState({ drafts, notices, settings })
    follow(app.store.getState())
    const unsubscribe = app.store.subscribe(follow)
    const exported = { ...app, store }
    redactedAppStore.setState({ app: exported })
    const stopWaiting = whenDrawn(
      () => document.querySelector('main'),
      () => setDrawn(exported),
    )
    return () => {
      stopWaiting()
      unsubscribe()
      redactedAppStore.setState({ app: null })
    }
  }, [app, redacted, setDrawn])
  if (isOriginal) return app
  return redacted && drawn
}
