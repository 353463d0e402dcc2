/** The page that a shared link opens: the sender's title and note, and below them the page for the link's kind. */
import { isAtSharedMoment, isExperiment } from '#store/links/arrival.ts'
import { openLab } from '#store/links/reading.ts'
import { showsFlow } from '#store/session/flow.ts'
import type { Session } from '#store/session/session.ts'
import { type ReactNode, useLayoutEffect, useState } from 'react'
import { DeferUntilRecordsArrive } from '../shell/DeferUntilDiagramDrawn.tsx'
import { Dialogs } from '../shell/Dialogs.tsx'
import { ErrorBoundary } from '../shell/ErrorBoundary.tsx'
import { Notices } from '../shell/Notices.tsx'
import { DiagramPage, FlowPage, preloadView } from '../shell/views.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { lazily } from '../widgets/lazily.tsx'
import { Tips } from '../widgets/Tip.tsx'
import { ExperimentNote, ReturnButton } from './ExperimentNote.tsx'
import styles from './reader.module.css'
import { Pending, useTitle } from './Sections.tsx'

const WhatIfPage = lazily(async () => (await import('./WhatIfPage.tsx')).WhatIfPage)
const ComparisonPage = lazily(async () => (await import('./ComparisonPage.tsx')).ComparisonPage)
const LossMapPage = lazily(async () => (await import('./LossMapPage.tsx')).LossMapPage)

const PAGES = {
  diagram: DiagramPage,
  flow: FlowPage,
  whatIf: WhatIfPage,
  comparison: ComparisonPage,
  losses: LossMapPage,
}

function kindOf(session: Session): keyof typeof PAGES {
  const { comparedWith, selection } = session
  if (comparedWith !== null) return 'comparison'
  if (selection?.kind === 'whatIf' || selection?.kind === 'losses') return selection.kind
  return showsFlow(session) ? 'flow' : 'diagram'
}

function TopBar({ hasReturn }: { readonly hasReturn: boolean }): ReactNode {
  const app = useApp()
  const { t } = useWords('reader')
  const [isLoadingLab, setLoadingLab] = useState(false)
  // The page stays until the lab can appear in one piece.
  const loadLab = async (): Promise<void> => {
    setLoadingLab(true)
    await preloadView(showsFlow(app.store.getState()) ? 'flow' : 'diagram')
    openLab(app)
  }
  return (
    <header className="reader-top">
      <a className="reader-logo" href="#/story" aria-label="Mesoscope" data-tip={t('top.story')}>
        <Icon name="logo" />
        <b>Mesoscope</b>
      </a>
      <span className="reader-tagline">{hasReturn ? <ReturnButton /> : t('tagline')}</span>
      <Button className={styles.openLab} data-open-lab onClick={() => void loadLab()}>
        {isLoadingLab ? t('dialog.loading') : t('openLab')}
      </Button>
    </header>
  )
}

export function Reader(): ReactNode {
  const title = useTitle()
  const note = useSession(({ arrival }) => arrival?.note)
  const kind = useSession(kindOf)
  const branch = useSession(({ current }) => current)
  const hasArrived = useSession(({ arrival, opening }) => arrival?.place !== undefined && !opening)
  const isAway = useSession((session) => !isAtSharedMoment(session)) && hasArrived
  const isChanged = useSession(isExperiment)
  const Page = PAGES[kind]
  // A choice at the end of the page leads to another answer.
  useLayoutEffect(() => void scrollTo(0, 0), [kind, branch])
  // The page's code loads while the run is simulated.
  useLayoutEffect(() => void Page.preload(), [Page])
  return (
    <div className={`reader ${styles.reader}`} data-reader={kind} data-shared-run data-away={isAway || undefined}>
      <TopBar hasReturn={isAway && !isChanged} />
      <main className="reader-page">
        <h1 className="reader-title" dir="auto">
          {title}
        </h1>
        {isChanged ? <ExperimentNote /> : null}
        {note && !isChanged ? (
          <p className="reader-note" dir="auto" data-shared-note>
            {note}
          </p>
        ) : null}
        <ErrorBoundary>
          <DeferUntilRecordsArrive>
            {hasArrived ? <Page fallback={<Pending />} /> : <Pending />}
          </DeferUntilRecordsArrive>
        </ErrorBoundary>
      </main>
      <div className={styles.notices}>
        <Notices />
      </div>
      <Dialogs />
      <Tips />
    </div>
  )
}
