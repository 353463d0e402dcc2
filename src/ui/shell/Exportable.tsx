/** A picture can be a copy of the screen. So while one is made, the parts that it copies show the redacted run. */
import type { App } from '#store/app.ts'
import { type ReactNode, use } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { AppContext, SessionContext } from '../widgets/context.ts'

/** The page's context with the redacted run (`useExportedApp.ts`). Null: the page shows the original. */
export const redactedAppStore = createStore<{ readonly app: App | null }>(() => ({ app: null }))

interface ExportableProps {
  readonly children: ReactNode
  /**
   * A region is mounted anew, so that it remembers no text of the original run. The diagram keeps what the user has
   * opened, so it must renew its texts whenever its trace is another.
   */
  readonly keepsState?: boolean
}

/** Wraps each region that `slide.ts` copies. Forms and editors stay outside, because they would store what they read. */
export function Exportable({ children, keepsState = false }: ExportableProps): ReactNode {
  const redacted = useStore(redactedAppStore, ({ app }) => app)
  const app = use(AppContext)
  const store = use(SessionContext)
  return (
    <AppContext key={String(keepsState || !redacted)} value={redacted ?? app}>
      <SessionContext value={redacted ? null : store}>{children}</SessionContext>
    </AppContext>
  )
}
