/**
 * The simulator's page: top bar, the caption (which explains the current step) and apps on the left, the diagram, a
 * panel on the right, timeline and play bar. Smaller screens have a separate caption, and the panels in a bottom sheet.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { comparedBranch, comparisonStore } from '#store/compare/comparing.ts'
import { isLive, liveStore } from '#store/live/live.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { useBeside } from '../panels/inspect/dock/useBeside.ts'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { useScreenSize } from '../widgets/media.ts'
import { AfterDiagram } from './AfterDiagram.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Dialogs } from './Dialogs.tsx'
import {
  BesidePanel,
  ClusterStrip,
  Compare,
  DropOverlay,
  LessonEditor,
  LiveBar,
  PlaceMenu,
  Presentation,
  Sheet,
  Speaker,
  Tips,
} from './later.tsx'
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
  /** Without the columns, a chart or the transcript takes the place of the diagram. */
  readonly hasColumns: boolean
}

function Centre({ compared, hasStrip, hasColumns }: CentreProps): ReactNode {
  const hasContextMenu = useOpenPanels((s) => s.menu !== null)
  const shownIn = useStore(liveStore, (state) => state.shownIn)
  const isShownLive = useSession((session) => shownIn !== null && isLive(session))
  const tab = useBeside((state) => state.tab)
  const { t } = useWords()
  const coveringTab = hasColumns || compared !== null ? null : tab
  return (
    <main className={styles.main} aria-label={t('diagram.title')}>
      {hasStrip ? (
        <div className={styles.strip}>
          <AfterDiagram>
            <ClusterStrip />
          </AfterDiagram>
        </div>
      ) : null}
      <div className={styles.view} data-covered-view={coveringTab !== null || undefined}>
        <ErrorBoundary>{compared === null ? <Stage /> : <Compare other={compared} />}</ErrorBoundary>
        {coveringTab ? <BesidePanel tab={coveringTab} /> : null}
        <Notices />
      </div>
      {isShownLive ? <LiveBar /> : null}
      {hasContextMenu ? <PlaceMenu /> : null}
    </main>
  )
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
  const hasColumns = screenSize === 'desktop' && !embed && !presenting
  const hasSheet = screenSize !== 'desktop' && !embed && !presenting && isSingleRun
  // Without the side columns, the cluster is shown only if the lesson's current part highlights something in it.
  const lessonUsesCluster = useOpenPanels(({ lessonPanels }) => lessonPanels?.cluster)
  const lessonUsesDrfOrder = useOpenPanels(({ lessonPanels }) => lessonPanels?.order === true)
  const hasStateChart = useBeside(({ tab }) => tab === 'machine')
  const hasRightColumn = hasColumns || (presenting && screenSize === 'desktop' && (hasStateChart || lessonUsesDrfOrder))
  // The strip is a compact cluster picture above the diagram, for layouts that show the cluster nowhere else.
  const isClusterElsewhere = hasRightColumn ? !hasStateChart || hasColumns : screenSize === 'desktop' && !presenting
  const hasStrip = isSingleRun && !isClusterElsewhere && (lessonUsesCluster ?? !presenting)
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
        {hasColumns && hasCaptionOrLesson ? (
          <LessonEditorOr>
            <LeftColumn />
          </LessonEditorOr>
        ) : null}
        <Centre compared={compared} hasStrip={hasStrip} hasColumns={hasRightColumn} />
        {hasCaptionOrLesson && !hasColumns ? <CaptionOrLesson /> : null}
        <AfterDiagram>
          {hasRightColumn && isSingleRun ? <RightColumn /> : null}
          {hasSheet ? <BottomSheet isPhone={screenSize === 'phone'} /> : null}
        </AfterDiagram>
        {presenting ? <Presentation /> : <Transport screenSize={screenSize} hasSheet={hasSheet} />}
        <Speaker />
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
