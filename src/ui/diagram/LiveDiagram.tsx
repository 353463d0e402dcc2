/**
 * Connects `Diagram` to the page's state, and supplies the caption: the text that explains the current step.
 * The diagram lists chapters (episodes of the run, such as a launch), and one of them is open.
 *
 * Captions are made from the rows of the Overview, the least detailed view. While that view is shown, its rows exist
 * anyway, so the caption follows every step. Other views must build them just for the caption, so they throttle it.
 */
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import { isAwaitingLink } from '#store/session/session.ts'
import { memo, type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { type CaptionState, usePublishedCaption } from '../caption/captionState.ts'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useSize } from '../widgets/useSize.ts'
import { useUserChapter } from './useUserChapter.ts'
import { NARROW_PX } from './columns.ts'
import { Diagram } from './Diagram.tsx'
import styles from './diagram.module.css'
import { defaultChapter, captionedChapter } from './openChapter.ts'
import { useHighlights } from './useHighlights.ts'
import { useCaptionAtCursor, useChaptersAt, usePauseReason } from './useOverview.ts'

/** `narrowRow`: a row whose label wraps on a phone. `frame`: the lane headers, the chapter's title and the legend. */
const HEIGHT_PX = { row: 40, narrowRow: 52, frame: 140 }

export function LiveDiagram(): ReactNode {
  const element = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(element)
  const { playback, intents, panels } = useApp()
  const [trace, scenario] = [useBranch((branch) => branch.trace), useBranch((branch) => branch.scenario)]
  const view = useSession((session) => session.view)
  const isOverview = view.figure === 'overview'

  // An ordinal is the index of a trace record. The diagram ends at `ordinal`: the playback cursor or, while a message
  // is animated (`flight`), the record of its arrival, at which the playback will next stop.
  const flight = useStore(playback.status, (status) => status.flight)
  const cursorOrdinal = useSession((session) => session.cursor.ordinal)
  const { overview, ordinal, chapters } = useChaptersAt(flight?.stop.ordinal ?? cursorOrdinal)
  const model = diagramModelOf(trace, scenario, view, useWords())
  const highlights = useHighlights(ordinal, isOverview)

  const [userChapter, setUserChapter] = useUserChapter(model, chapters, ordinal, isOverview)
  // A guided lesson can point at things in the diagram (`subjects`), such as a chapter.
  const lessonChapter = chapters.find(({ id }) => id === highlights.subjects.chapter)
  // Without a chapter, `Diagram` chooses one. The Overview's is chosen here, because its caption needs it too.
  const chapter = userChapter ?? lessonChapter ?? (isOverview ? defaultChapter(overview, chapters, ordinal) : undefined)

  const autoPauseReason = usePauseReason()
  const pauseReason = flight ? null : autoPauseReason
  // Several rows can stand for the selected record, so we remember which of them the user clicked.
  const [clickedRow, setClickedRow] = useState<string | null>(null)
  const position = {
    ordinal,
    clickedRow,
    selectedRecord: highlights.selection,
    isFlying: flight !== null,
    isPaused: pauseReason !== null,
  }
  const openCaptionedChapter = isOverview && chapter ? captionedChapter(overview, chapter, position) : null

  const isLoadingRun = useSession((session) => session.opening || isAwaitingLink(session))
  return (
    <div ref={element} className={styles.live} data-drawing>
      {isOverview ? (
        <CaptionPublisher open={openCaptionedChapter} pause={pauseReason} flight={flight} />
      ) : (
        <ThrottledCaptionPublisher chapterId={chapter?.id} flight={flight} />
      )}
      <Diagram
        {...{ trace, scenario, ordinal, view, flight }}
        {...highlights}
        chapter={chapter?.id}
        selectedRow={openCaptionedChapter?.selected?.id}
        rowsInView={(height - HEIGHT_PX.frame) / (width < NARROW_PX ? HEIGHT_PX.narrowRow : HEIGHT_PX.row)}
        hidesCauses={useHidesCauses()}
        isBusy={isLoadingRun}
        onOpenChapter={({ id }) => setUserChapter(id)}
        onSelect={(selectedOrdinal, row) => {
          setClickedRow(row.id)
          intents.select(selectedOrdinal === null ? null : { kind: 'record', ordinal: selectedOrdinal })
        }}
        onSeek={(targetOrdinal) => playback.jumpToRecord(targetOrdinal)}
        onState={(stateChange) => openStateChart(stateChange.machine, stateChange.ordinal)}
        onLane={({ id, component }) => openStateChart(component ?? id)}
        onView={(patch) => intents.setView(patch)}
        onMenu={(menu) => panels.setState({ menu })}
      />
    </div>
  )
}

/** Renders nothing. Passes the caption to its panel, and the open chapter's app or framework to the cluster picture. */
function CaptionPublisher(caption: CaptionState): null {
  const { status } = useApp().playback
  const { framework, app = null } = caption.open?.chapter.owner ?? {}
  usePublishedCaption(caption)
  useEffect(() => {
    status.setState({ owner: framework === undefined ? null : { framework, app } })
    return () => status.setState({ owner: null })
  }, [status, framework, app])
  return null
}

/** Computes its own caption with `useCaptionAtCursor`, which follows the cursor at a limited rate. */
const ThrottledCaptionPublisher = memo(
  ({ chapterId, flight }: Pick<CaptionState, 'flight'> & { readonly chapterId: string | undefined }) => {
    const { open, pause } = useCaptionAtCursor(chapterId)
    return <CaptionPublisher open={open} pause={flight ? null : pause} flight={flight} />
  },
)
