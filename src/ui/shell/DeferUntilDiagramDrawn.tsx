import { getOrAdd } from '#base/collections.ts'
import type { SessionStore } from '#store/session/session.ts'
import { withDeferredUpdates } from '#store/session/deferredUpdates.ts'
import type { ReactNode } from 'react'
import { SessionContext, useApp } from '../widgets/context.ts'

const STORES = new WeakMap<SessionStore, SessionStore>()
const DIAGRAM_STORES = new WeakMap<SessionStore, SessionStore>()

/** Delays the children's rendering after an edit, so that the diagram is drawn first (see `deferredUpdates.ts`). */
export function DeferUntilDiagramDrawn({ children }: { readonly children: ReactNode }): ReactNode {
  const { store } = useApp()
  return <SessionContext value={getOrAdd(STORES, store, () => withDeferredUpdates(store))}>{children}</SessionContext>
}

/** Keeps the diagram or its caption from rendering between an edit and its first new records. */
export function DeferUntilRecordsArrive({ children }: { readonly children: ReactNode }): ReactNode {
  const { store } = useApp()
  const deferred = getOrAdd(DIAGRAM_STORES, store, () => withDeferredUpdates(store, 'diagram'))
  return <SessionContext value={deferred}>{children}</SessionContext>
}
