import type { App } from '#store/app.ts'
import { getOrAdd } from '#base/collections.ts'
import { yielding } from '#store/session/yielding.ts'
import type { ReactNode } from 'react'
import { AppContext, useApp } from '../widgets/context.ts'

const APPS = new WeakMap<App, App>()

/** Its content follows an edit after the diagram has. */
export function AfterDiagram({ children }: { readonly children: ReactNode }): ReactNode {
  const app = useApp()
  return <AppContext value={getOrAdd(APPS, app, () => ({ ...app, store: yielding(app.store) }))}>{children}</AppContext>
}
