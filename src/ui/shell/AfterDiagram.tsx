import { getOrAdd } from '#base/collections.ts'
import type { SessionStore } from '#store/session/session.ts'
import { yielding } from '#store/session/yielding.ts'
import type { ReactNode } from 'react'
import { SessionContext, useApp } from '../widgets/context.ts'

const STORES = new WeakMap<SessionStore, SessionStore>()

/** Its content follows an edit after the diagram has. */
export function AfterDiagram({ children }: { readonly children: ReactNode }): ReactNode {
  const { store } = useApp()
  return <SessionContext value={getOrAdd(STORES, store, () => yielding(store))}>{children}</SessionContext>
}
