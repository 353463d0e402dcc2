/** The box with the caption or the lesson. On a phone it is low, and More opens the rest of a caption that it cuts. */
import { type ReactNode, useEffect, useRef, useState, memo } from 'react'
import { ClosedLesson, useClosedLesson } from '#features/lessons/ui/lessons/ClosedLesson.tsx'
import { LessonSlot } from '#features/lessons/ui/lessons/LessonSlot.tsx'
import { isPlayingRows } from '#store/playback/moment.ts'
import { showsFlow } from '#store/session/flow.ts'
import captionStyles from '../caption/caption.module.css'
import { SkipButton } from '../caption/SkipButton.tsx'
import { EditRemarkSlot } from '../editing/EditRemarkSlot.tsx'
import { Exportable } from './Exportable.tsx'
import { Button } from '../widgets/Button.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { useScreenSize } from '../widgets/media.ts'
import { useListener } from '../widgets/useListener.ts'
import { useSize } from '../widgets/useSize.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { PreviewBar } from './lazyComponents.tsx'
import { DiagramCaption, FlowCaption } from './views.ts'
import styles from './words.module.css'
import { DeferUntilRecordsArrive } from './DeferUntilDiagramDrawn.tsx'

/** In a lower box the caption is set more densely. */
const LOW_PX = 460

/** An edit's remark resizes the box, which must not render the caption before the edited run has arrived. */
const DeferredCaption = memo(function DeferredCaption(): ReactNode {
  const isFlow = useSession(showsFlow)
  return (
    <Exportable>
      <DeferUntilRecordsArrive>
        {isFlow ? <FlowCaption className={captionStyles.caption} /> : <DiagramCaption />}
      </DeferUntilRecordsArrive>
    </Exportable>
  )
})

function CaptionBox(): ReactNode {
  const { t } = useWords()
  const view = useRef<HTMLDivElement>(null)
  const text = useRef<HTMLDivElement>(null)
  const { height } = useSize(view)
  const isCut = useSize(text).height > height
  const isPhone = useScreenSize() === 'phone'
  const [isOpen, setOpen] = useState(false)
  // An open caption takes the diagram's room, so it closes when there is something to watch.
  const isPlaying = useSession(isPlayingRows)
  const isFlow = useSession(showsFlow)
  const { intents } = useApp()
  const toggle = (): void => {
    if (isPlaying) intents.setPlaying(false)
    setOpen(!isOpen)
  }
  if (isOpen && (isPlaying || !isPhone)) setOpen(false)
  // A closed caption shows its first lines.
  useEffect(() => {
    if (isPhone && !isOpen && view.current) view.current.scrollTop = 0
  }, [isPhone, isOpen, isPlaying])
  useListener(view, 'click', ({ target }) => {
    if (target instanceof Element && target.closest('[data-step-through]')) setOpen(false)
  })
  return (
    <div
      className={styles.words}
      data-words="caption"
      data-below-flow={isFlow || undefined}
      data-open={isOpen || undefined}
      data-cut={isCut || undefined}
    >
      <ClosedLesson />
      <div
        ref={view}
        className={styles.captionView}
        data-caption-view
        data-low={(height > 0 && height < LOW_PX) || undefined}
      >
        <div ref={text} className={styles.captionText}>
          <ErrorBoundary>
            <DeferredCaption />
          </ErrorBoundary>
          <EditRemarkSlot />
        </div>
      </div>
      <SkipButton />
      {isPhone && (isFlow || !isPlaying) ? (
        <Button variant="link" className={styles.more} aria-expanded={isOpen} onClick={toggle}>
          {t(isOpen ? 'shell.less' : 'shell.more')}
          <Icon name={isOpen ? 'down' : 'up'} />
        </Button>
      ) : null}
    </div>
  )
}

/** In a narrow embedded page only the Overview has a caption. */
function useFitsCaption(): boolean {
  const isPhone = useScreenSize() === 'phone'
  return useSession(({ embed, view }) => !embed || !isPhone || view.figure === 'overview')
}

/** The lesson or challenge, else the caption. */
export function CaptionOrLesson(): ReactNode {
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const isPreview = useOpenPanels(({ editor }) => editor === 'preview')
  const fitsCaption = useFitsCaption()
  const hasCaption = (useClosedLesson() !== null || fitsCaption) && !isInLesson
  // The slot is empty then, but it is what opens the lesson of the address.
  if (hasCaption)
    return (
      <>
        <CaptionBox />
        <LessonSlot />
      </>
    )
  return (
    <div className={styles.words} data-words={isInLesson ? 'lesson' : 'none'}>
      {isPreview ? <PreviewBar /> : null}
      <LessonSlot />
    </div>
  )
}
