/** For the views that take the diagram's place while they are the selection. */
import { hasMovedOn } from '#store/loss/playLoss.ts'
import { isAwaitingLink, type Session } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp } from './context.ts'

export const isLoading = (session: Session): boolean => session.opening || isAwaitingLink(session)

/** Playing, stepping and choosing a depth all ask for the diagram that the view covers. */
export function useCloseOnLeaving(isBusy: boolean): void {
  const { store, intents } = useApp()
  useEffect(() => {
    if (isBusy) return undefined // A link moves the cursor once more when its record has arrived.
    const kind = store.getState().selection?.kind
    return store.subscribe((now, before) => {
      if (!kind || now.selection?.kind !== kind || now.selection !== before.selection || isLoading(now)) return
      const hasOtherView = now.view.figure !== before.view.figure || now.view.depth !== before.view.depth
      if (hasOtherView || hasMovedOn(now, before)) intents.select(null)
    })
  }, [store, intents, isBusy])
}
