/**
 * The frame of the page, the same at every depth: top bar, form and apps on the left, diagram and caption, cluster on
 * the right, play bar. On smaller screens a sheet replaces the two columns.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { comparedBranch, comparing } from '#store/compare/comparing.ts'
import { isLive, live } from '#store/live/live.ts'
import { chordText } from '#store/commands/keys.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { LessonSlot } from '../panels/learn/lessons/LessonSlot.tsx'
import { useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { useScreenSize } from '../widgets/media.ts'
import { isMac } from '../widgets/Button.tsx'
import { AfterDiagram } from './AfterDiagram.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Dialogs } from './Dialogs.tsx'
import {
  ClusterStrip,
  Compare,
  DropPlace,
  LiveBar,
  PlaceMenu,
  Presentation,
  PreviewBar,
  Speaker,
  Tips,
} from './later.tsx'
import { Notices } from './Notices.tsx'
import styles from './shell.module.css'
import { Sides } from './Sides.tsx'
import { Stage } from './Stage.tsx'
import { TopBar } from './TopBar.tsx'
import { Transport } from './Transport.tsx'
import { useBranchLanguage } from './useBranchLanguage.ts'
import { useKeys } from './useKeys.ts'
import { usePlayback } from './usePlayback.ts'

/** Sets the document's theme, motion and language from the settings. */
function useRootAttributes(): void {
  const theme = useSession((session) => session.settings.theme)
  const still = useSession((session) => session.settings.reducedMotion)
  const lang = useSession((session) => session.lang)
  useEffect(() => {
    const { dataset } = document.documentElement
    if (theme === 'system') delete dataset['theme']
    else dataset['theme'] = theme
    if (still === true) dataset['still'] = ''
    else delete dataset['still']
    document.documentElement.lang = LANGUAGES[lang].tag
  }, [theme, still, lang])
}

/** Apart from the frame, which would otherwise render the whole page again at each Play and Pause. */
export function PageEffects(): ReactNode {
  useKeys()
  usePlayback()
  useRootAttributes()
  useBranchLanguage()
  return null
}

export function Shell(): ReactNode {
  const screenSize = useScreenSize()
  const embed = useSession((session) => session.embed)
  const placed = useOpenPanels((s) => s.menu !== null)
  const presenting = useOpenPanels((s) => s.presenting)
  const empty = useSession((session) => session.order.length === 0)
  const wanted = useStore(comparing, (state) => state.with)
  const compared = useSession((session) => comparedBranch(session, wanted))
  const shownIn = useStore(live, (state) => state.shownIn)
  const isShownLive = useSession((session) => shownIn !== null && isLive(session))
  const isPreview = useOpenPanels((s) => s.editor === 'preview')
  const hasStrip = compared === null && screenSize !== 'desktop' && !presenting
  const { t } = useWords()
  if (empty) return <Opening />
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
        <main className={styles.main} aria-label={t('diagram.title')}>
          {isPreview && !presenting ? <PreviewBar /> : null}
          <AfterDiagram>{hasStrip ? <ClusterStrip /> : null}</AfterDiagram>
          <div className={styles.view}>
            <ErrorBoundary>
              {compared === null ? <Stage key={presenting ? 'presented' : 'seen'} /> : <Compare other={compared} />}
            </ErrorBoundary>
            <Notices />
          </div>
          <LessonSlot />
          {isShownLive ? <LiveBar /> : null}
          {placed ? <PlaceMenu /> : null}
        </main>
        <AfterDiagram>
          {embed || presenting ? null : <Sides screenSize={screenSize} isComparing={compared !== null} />}
        </AfterDiagram>
        {presenting ? <Presentation /> : <Transport screenSize={screenSize} hasSheet={!embed && compared === null} />}
        <Speaker />
        {embed ? null : <DropPlace />}
        <Dialogs />
      </div>
      <Tips chordText={(chord) => chordText(chord, isMac())} />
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
