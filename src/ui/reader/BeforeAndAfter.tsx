/** Shows a figure twice: for the shared run at the shared moment, and for the reader's experiment. */
import type { App } from '#store/app.ts'
import { sharedSession } from '#store/links/reading.ts'
import { makeSession } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { createStore } from 'zustand'
import { AppContext, SessionContext, useApp, useSession, useWords } from '../widgets/context.ts'
import styles from './reader.module.css'

/** A copy of the page's context that stands still. Figures find their run through it. */
function appAtSharedMoment(app: App): App {
  const status = createStore(() => app.playback.status.getInitialState())
  const playback = Object.create(app.playback, { status: { value: status } }) as App['playback']
  return { ...app, playback, store: makeSession(sharedSession(app.store.getState())) }
}

export function BeforeAndAfter({ children }: { readonly children: ReactNode }): ReactNode {
  const app = useApp()
  const { t } = useWords('reader')
  // After a reload, only the experiment's run is simulated.
  const hasRecords = useSession(({ arrival, branches }) => {
    const count = branches[arrival?.branch ?? '']?.trace.count ?? 0
    return count > (arrival?.place?.cursor.ordinal ?? Infinity)
  })
  const before = useMemo(() => (hasRecords ? appAtSharedMoment(app) : null), [app, hasRecords])
  const after = (
    <section aria-label={t('after')} data-side="after">
      <h2>{t('after')}</h2>
      {children}
    </section>
  )
  if (!before) return children
  return (
    <div className={styles.pair} data-before-and-after>
      {after}
      <section aria-label={t('before')} data-side="before">
        <h2>{t('before')}</h2>
        <div inert>
          <AppContext value={before}>
            <SessionContext value={null}>{children}</SessionContext>
          </AppContext>
        </div>
      </section>
    </div>
  )
}
