/** A picture can be a copy of the screen. So while one is made, the parts that it copies render the redacted run. */
import type { App } from '#store/app.ts'
import { type ReactNode, use } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { AppContext, SessionContext } from '../widgets/context.ts'

/** The page's context with the redacted run during `readPageAs`. Null: the page has the original. */
export const redactedAppStore = createStore<{ readonly app: App | null }>(() => ({ app: null }))

/**
 * Wraps each region that `slide.ts` copies. The region keeps its state, such as its scroll position. When its trace is
 * another, it must renew any text that it remembers in the same render, and keep what the user has chosen.
 * Forms and editors stay outside: they would store what they read.
 */
export function Exportable({ children }: { readonly children: ReactNode }): ReactNode {
  const redacted = useStore(redactedAppStore, ({ app }) => app)
  const app = use(AppContext)
  const store = use(SessionContext)
  return (
    <AppContext value={redacted ?? app}>
      <SessionContext value={redacted ? null : store}>{children}</SessionContext>
    </AppContext>
  )
}
