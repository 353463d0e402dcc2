/** The right column of a wide screen. The cluster with a tab or details below it, or one view such as a chart. */
import { dockStore } from '#store/session/dock.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { useOpenPanels, usePanel, useSession, useWords } from '../widgets/context.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { ClusterColumn } from '../panels/inspect/cluster/ClusterColumn.tsx'
import styles from './right.module.css'
import { DockedPanel, Inspector } from './lazyComponents.tsx'
import { isAwaitingLink } from '#store/session/session.ts'

export function RightColumn(): ReactNode {
  const { t } = useWords()
  const tab = useStore(dockStore, (state) => state.tab)
  const hasInspector = usePanel('inspector')
  const lessonShowsCluster = useOpenPanels(({ lessonPanels }) => lessonPanels?.cluster || lessonPanels?.order)
  // `capacity` is the stored name of the cluster panel.
  const userShowsCluster = usePanel('capacity')
  // The run up to a link's moment arrives in many chunks; drawing the cluster for each would block the page.
  const isClusterHidden = useSession(isAwaitingLink)
  const inspector = (
    <aside className={styles.right} aria-label={t('inspector.title')}>
      <ErrorBoundary>
        <Inspector closes />
      </ErrorBoundary>
    </aside>
  )
  if (tab !== null)
    return (
      <div className={styles.wideRight} data-right-column>
        <DockedPanel tab={tab} />
        {/* A row of the transcript is selected in order to read its details. */}
        {tab === 'transcript' && hasInspector ? inspector : null}
      </div>
    )
  if (!userShowsCluster && !lessonShowsCluster) return hasInspector ? inspector : null
  return (
    <div className={styles.stackedRight} data-right-column>
      <aside className={styles.right} aria-label={t('shell.right')}>
        <ErrorBoundary>{isClusterHidden ? null : <ClusterColumn hasTabs={!hasInspector} />}</ErrorBoundary>
      </aside>
      {hasInspector ? inspector : null}
    </div>
  )
}
