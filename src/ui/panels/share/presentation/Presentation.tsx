/**
 * Presentation mode: the diagram and its explanation in large type; each key press plays one step. Notes are shown on
 * the page or in a separate window; B blanks the screen; Esc ends the presentation and restores the page.
 */
import { pressNext } from '#features/lessons/store/learning/lessonNext.ts'
import { beginLessonAfter } from '#features/lessons/store/learning/lessonOpening.ts'
import { goToPart, pressBack } from '#features/lessons/store/learning/lessonPlay.ts'
import { LessonRunner } from '#features/lessons/ui/lessons/LessonSlot.tsx'
import { hasSubjectKind } from '#model/lesson/document.ts'
import { runCommand } from '#store/commands/commands.ts'
import { dockStore } from '#store/session/dock.ts'
import { showsFlow } from '#store/session/flow.ts'
import type { App } from '#store/app.ts'
import { closeWhatIf } from '#store/session/openWhatIf.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'
import { Button, IconButton, useShortcut } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { ActionButtons } from '../../../shell/ActionButtons.tsx'
import { useSubmittableWork } from '../../act/buttons/SubmitButton.tsx'
import { PresentedCaption } from '../../../shell/lazyComponents.tsx'
import { SkipButton } from '../../../caption/SkipButton.tsx'
import { Timeline } from '../../../timeline/Timeline.tsx'
import { useScreenSize } from '../../../widgets/media.ts'
import { useIsPlaying } from '../../../widgets/useIsPlaying.ts'
import { Notes } from './Notes.tsx'
import { type NotesWindow, useNotesWindow } from './notesWindow.ts'
import styles from './presentation.module.css'
import { useEnlarged } from './useEnlarged.ts'
import { isCovered, type PresenterCommand, usePresenterKeys } from './usePresenterKeys.ts'
import { useShrinkToFit } from './useShrinkToFit.ts'
import { useEscape } from '../../../widgets/useEscape.ts'
import { useCloseOnBack } from '../../../widgets/useCloseOnBack.ts'

interface ToolbarProps {
  readonly notesWindow: NotesWindow
  readonly showsNotesOverlay: boolean
  readonly onPress: (command: PresenterCommand) => void
  readonly openNotesWindow: () => void
}

function Toolbar({ notesWindow, showsNotesOverlay, onPress, openNotesWindow }: ToolbarProps): ReactNode {
  const { t } = useWords('presentation')
  const app = useApp()
  const playing = useIsPlaying()
  return (
    <div className={styles.bar} role="toolbar" aria-label={t('name')}>
      <IconButton
        icon={playing ? 'pause' : 'play'}
        label={t(playing ? 'transport.pause' : 'transport.play')}
        chord={useShortcut('play')}
        onClick={() => runCommand(app, 'play')}
      />
      <Button variant="bare" aria-pressed={showsNotesOverlay} data-chord="s" onClick={() => onPress('notes')}>
        {t('notes')}
      </Button>
      {notesWindow.popup ? null : (
        <Button variant="bare" onClick={openNotesWindow}>
          {t('window')}
        </Button>
      )}
      <Button variant="bare" data-chord="b" onClick={() => onPress('blank')}>
        {t('blank')}
      </Button>
      <Button variant="bare" onClick={() => runCommand(app, 'qrCode')}>
        {t('qrCode')}
      </Button>
      <IconButton icon="cross" label={t('end')} chord="Escape" onClick={() => onPress('end')} />
    </div>
  )
}

/** A lesson has its own. */
function StepButtons({ onPress }: Pick<ToolbarProps, 'onPress'>): ReactNode {
  const { t } = useWords()
  return (
    <div className={styles.steps}>
      <Button variant="outline" onClick={() => onPress('backward')}>
        {t('narration.back')}
      </Button>
      <Button variant="outline" onClick={() => onPress('forward')}>
        {t('narration.next')}
      </Button>
    </div>
  )
}

function TextBox(): ReactNode {
  const lesson = useOpenPanels((panels) => panels.lesson)
  const box = useRef<HTMLDivElement>(null)
  useShrinkToFit(box, useScreenSize() === 'desktop' && !lesson)
  return (
    <div ref={box} className={`${styles.scroll} scroll-shadows`}>
      {lesson ? <LessonRunner lesson={lesson} /> : <PresentedCaption />}
    </div>
  )
}

function useProjectorSize(): void {
  const lesson = useOpenPanels((panels) => panels.lesson)
  const screenSize = useScreenSize()
  const isFlowLesson = useSession(showsFlow) && lesson !== null
  const isWide = isFlowLesson || (lesson?.parts.some((part) => hasSubjectKind(part, 'chart', 'machines')) ?? false)
  // Beside a chart the diagram has too little width for larger rows.
  const hasChart = useStore(dockStore, ({ tab }) => tab === 'machine')
  useEnlarged({ isWide, hasLargeRows: !hasChart && !isFlowLesson && screenSize !== 'phone' })
}

/** Whether an overlay is open. Escape closes it. */
function useOverlay() {
  const [isOpen, setOpen] = useState(false)
  useEscape(isOpen ? () => setOpen(false) : undefined)
  return [isOpen, setOpen] as const
}

function endPresentation(app: App): void {
  app.panels.setState({ presenting: false })
  if (document.fullscreenElement) void document.exitFullscreen().catch(() => undefined)
}

export function Presentation(): ReactNode {
  const app = useApp()
  const { t } = useWords('presentation')
  const lesson = useOpenPanels((panels) => panels.lesson)
  const hasTimeline = useOpenPanels(({ lessonPanels }) => lessonPanels?.timeline === true) || !lesson
  const isWhatIf = useSession(({ selection }) => selection?.kind === 'whatIf')
  const screenSize = useScreenSize()
  const workloadKinds = useSubmittableWork()
  const [isBlank, setBlank] = useOverlay()
  const [showsNotesOverlay, setShowsNotesOverlay] = useOverlay()
  const [startedAtMs] = useState(() => Date.now())
  const end = (): void => endPresentation(app)
  // Some browsers use Escape to leave full screen, even if the user meant to close a dialog or a definition.
  const notesWindow = useNotesWindow(() => (isCovered(app) ? undefined : end()))
  useCloseOnBack(true, end)
  useProjectorSize()
  // Moves the focus away from the diagram, as its focus ring would be projected.
  const ref = useRef<HTMLElement>(null)
  useEffect(() => ref.current?.focus({ preventScroll: true }), [])
  const onPress = (command: PresenterCommand): void => {
    // On a blank screen, every command except `end` only brings the picture back.
    if (command === 'end') return isWhatIf ? closeWhatIf(app) : end()
    if (command === 'blank' || isBlank) setBlank(!isBlank)
    else if (command === 'notes') setShowsNotesOverlay(!showsNotesOverlay)
    else if (command === 'first') void (lesson ? goToPart(app, 0) : runCommand(app, 'toStart'))
    else if (command === 'last') void (lesson ? goToPart(app, lesson.parts.length - 1) : runCommand(app, 'toEnd'))
    else if (command === 'play') runCommand(app, 'play')
    else if (lesson && command === 'forward' && app.panels.getState().isAtEnding) void beginLessonAfter(app, lesson)
    else if (lesson) void (command === 'forward' ? pressNext(app) : pressBack(app))
    else if (command === 'forward') app.playback.playLaunchStep(app.reducedMotion())
    else app.playback.previousLaunchStep()
  }
  usePresenterKeys(notesWindow.popup, onPress)
  const openNotesWindow = (): void => {
    if (!notesWindow.open(t('notes'))) app.intents.notify({ key: 'notice.notesBlocked', params: {}, tone: 'warning' })
    setShowsNotesOverlay(false)
  }
  const notesContent = <Notes lesson={lesson} startedAtMs={startedAtMs} />
  return (
    <>
      {isWhatIf ? null : (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- else a closing dialog focuses its first button
        <aside ref={ref} tabIndex={0} className={styles.explanation} aria-label={t('name')}>
          <h1 className="unseen">Mesoscope</h1>
          <TextBox />
          <SkipButton />
          {lesson ? null : <ActionButtons kinds={workloadKinds.slice(0, 1)} />}
          <Toolbar {...{ notesWindow, showsNotesOverlay, onPress, openNotesWindow }} />
        </aside>
      )}
      {hasTimeline && !isWhatIf ? (
        <div className={styles.timeline} data-lesson-tracks={lesson ? '' : undefined}>
          <Timeline screenSize={screenSize} />
          {lesson ? null : <StepButtons onPress={onPress} />}
        </div>
      ) : null}
      {showsNotesOverlay ? <div className={styles.notesOverlay}>{notesContent}</div> : null}
      {notesWindow.popup ? createPortal(notesContent, notesWindow.popup.document.body) : null}
      {isBlank ? <output className={styles.blank} aria-label={t('blanked')} /> : null}
    </>
  )
}
