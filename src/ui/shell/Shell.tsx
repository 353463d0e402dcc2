/**
 * The simulator's page: top bar, the caption (which explains the current step) and apps on the left, the diagram, a
 * panel on the right, timeline and play bar. Smaller screens have a separate caption, and the panels in a bottom sheet.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { comparedBranch, comparisonStore } from '#store/compare/comparing.ts'
import { isLive, liveStore } from '#store/live/live.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { useDock } from '../panels/inspect/dock/useDock.ts'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { useScreenSize } from '../widgets/media.ts'
import { DeferUntilDiagramDrawn } from './DeferUntilDiagramDrawn.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Dialogs } from './Dialogs.tsx'
import {
  DockedPanel,
  ClusterStrip,
  Compare,
  DropOverlay,
  LessonEditor,
  LiveBar,
  ContextMenu,
  Presentation,
  Sheet,
  ScreenReaderAnnouncer,
  Tips,
} from './lazyComponents.tsx'
import { LeftColumn, CaptionOrLesson } from './LeftColumn.tsx'
import { Notices } from './Notices.tsx'
import { RightColumn } from './RightColumn.tsx'
import styles from './shell.module.css'
import { Stage } from './Stage.tsx'
import { TopBar } from './TopBar.tsx'
import { Transport } from './Transport.tsx'
import { useBranchLanguage } from './useBranchLanguage.ts'
import { useKeys } from './useKeys.ts'

/** Sets the document's theme, motion and language from the settings. */
function useRootAttributes(): void {
  const theme = useSession((session) => session.settings.theme)
  const reducedMotion = useSession((session) => session.settings.reducedMotion)
  const lang = useSession((session) => session.lang)
  useEffect(() => {
    const { dataset } = document.documentElement
    if (theme === 'system') delete dataset['theme']
    else dataset['theme'] = theme
    if (reducedMotion === true) dataset['still'] = ''
    else delete dataset['still']
    document.documentElement.lang = LANGUAGES[lang].tag
  }, [theme, reducedMotion, lang])
}

/** Page-wide effects. Separate from `Shell`, so that their state changes do not render the whole page again. */
export function PageEffects(): ReactNode {
  const { playback } = useApp()
  useEffect(() => playback.start(), [playback])
  useKeys()
  useRootAttributes()
  useBranchLanguage()
  return null
}

/** The lesson editor takes the place of its children, and shows them in one of its tabs. */
function LessonEditorOr({ children }: { readonly children: ReactNode }): ReactNode {
  const isWriting = useOpenPanels(({ editor }) => editor === 'writing')
  return isWriting ? <LessonEditor fallback={children}>{children}</LessonEditor> : children
}

/** A phone shows the sheet only while it is open. */
function BottomSheet({ isPhone }: { readonly isPhone: boolean }): ReactNode {
  const isHidden = useOpenPanels(({ sheet, editor }) => sheet.size === 'closed' && editor !== 'writing') && isPhone
  return <LessonEditorOr>{isHidden ? null : <Sheet />}</LessonEditorOr>
}

interface CentreProps {
  /** Id of the branch that is compared with the current one. */
  readonly compared: string | null
  readonly hasStrip: boolean
  /** Without that column, a chart or the transcript takes the place of the diagram. */
  readonly hasRightColumn: boolean
}

function Centre({ compared, hasStrip, hasRightColumn }: CentreProps): ReactNode {
  const hasContextMenu = useOpenPanels((s) => s.menu !== null)
  const hasLiveCluster = useStore(liveStore, (state) => state.shownIn !== null)
  const isShownLive = useSession((session) => hasLiveCluster && isLive(session))
  const tab = useDock((state) => state.tab)
  const { t } = useWords()
  const coveringTab = hasRightColumn || compared !== null ? null : tab
  return (
    <main className={styles.main} aria-label={t('diagram.title')}>
      {hasStrip ? (
        <div className={styles.strip}>
          <DeferUntilDiagramDrawn>
            <ClusterStrip />
          </DeferUntilDiagramDrawn>
        </div>
      ) : null}
      <div className={styles.view} data-covered-view={coveringTab !== null || undefined}>
        <ErrorBoundary>{compared === null ? <Stage /> : <Compare other={compared} />}</ErrorBoundary>
        {coveringTab ? <DockedPanel tab={coveringTab} /> : null}
        <Notices />
      </div>
      {isShownLive ? <LiveBar /> : null}
      {hasContextMenu ? <ContextMenu /> : null}
    </main>
  )
}

/** The regions around the diagram. The strip is a compact picture of the cluster above it. */
const NO_REGIONS = { hasLeftColumn: false, hasRightColumn: false, hasSheet: false, hasStrip: false }

function useRegions(mode: { embed: boolean; presenting: boolean; isSingleRun: boolean }): typeof NO_REGIONS {
  const isDesktop = useScreenSize() === 'desktop'
  // Undefined outside a lesson.
  const lessonUsesCluster = useOpenPanels(({ lessonPanels }) => lessonPanels?.cluster)
  const lessonUsesDrfOrder = useOpenPanels(({ lessonPanels }) => lessonPanels?.order === true)
  const hasStateChart = useDock(({ tab }) => tab === 'machine')
  if (!mode.isSingleRun) return { ...NO_REGIONS, hasLeftColumn: isDesktop && !mode.embed && !mode.presenting }
  if (mode.presenting) {
    const hasRightColumn = isDesktop && (hasStateChart || lessonUsesDrfOrder)
    const columnShowsCluster = hasRightColumn && !hasStateChart
    return { ...NO_REGIONS, hasRightColumn, hasStrip: lessonUsesCluster === true && !columnShowsCluster }
  }
  if (isDesktop) return mode.embed ? NO_REGIONS : { ...NO_REGIONS, hasLeftColumn: true, hasRightColumn: true }
  return { ...NO_REGIONS, hasSheet: !mode.embed, hasStrip: lessonUsesCluster ?? true }
}

export function Shell(): ReactNode {
  const screenSize = useScreenSize()
  const embed = useSession((session) => session.embed)
  const presenting = useOpenPanels((s) => s.presenting)
  const hasNoRun = useSession((session) => session.branchIds.length === 0)
  const requestedBranch = useStore(comparisonStore, (state) => state.with)
  const compared = useSession((session) => comparedBranch(session, requestedBranch))
  const isSingleRun = compared === null
  // A comparison has its own caption.
  const hasCaptionOrLesson = useOpenPanels(({ lesson }) => lesson !== null || isSingleRun) && !presenting
  const { hasLeftColumn, hasRightColumn, hasSheet, hasStrip } = useRegions({ embed, presenting, isSingleRun })
  if (hasNoRun) return <Opening />
  return (
    <>
      <div
        className={styles.shell}
        data-room={screenSize}
        data-embed={embed || undefined}
        data-presenting={presenting || undefined}
        data-compare={compared !== null || undefined}
      >
        {embed || presenting ? null : <TopBar screenSize={screenSize} />}
        {hasLeftColumn && hasCaptionOrLesson ? (
          <LessonEditorOr>
            <LeftColumn />
          </LessonEditorOr>
        ) : null}
        <Centre compared={compared} hasStrip={hasStrip} hasRightColumn={hasRightColumn} />
        {hasCaptionOrLesson && !hasLeftColumn ? <CaptionOrLesson /> : null}
        <DeferUntilDiagramDrawn>
          {hasRightColumn ? <RightColumn /> : null}
          {hasSheet ? <BottomSheet isPhone={screenSize === 'phone'} /> : null}
        </DeferUntilDiagramDrawn>
        {presenting ? <Presentation /> : <Transport screenSize={screenSize} hasSheet={hasSheet} />}
        <ScreenReaderAnnouncer />
        {embed ? null : <DropOverlay />}
        <Dialogs />
      </div>
      <Tips />
    </>
  )
}

/** Shown until the link is decoded. */
function Opening(): ReactNode {
  const { t } = useWords()
  return (
    <main className={styles.opening}>
      <output>{t('shell.opening')}</output>
    </main>
  )
}
