/**
 * Connects `Diagram` to the session, and publishes the state of the caption, the text that explains the current step.
 * `ordinal` is the last trace record shown: the cursor's or, while a message is animated (`flight`), its arrival.
 * The caption is made from the rows of the Overview, the coarsest view. While that view is shown, the rows are at hand
 * and the caption follows every step. In finer views they cost extra, so `ThrottledCaption` updates it less often.
 */
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { allEffectsOf, causeChainOf } from '#derive/search/causality.ts'
import { diagramSubjectsStore } from '#store/learning/lessonStores.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { machineChoice, openMachine } from '#store/session/machineChoice.ts'
import { isReplaying } from '#store/session/session.ts'
import { memo, type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { type CaptionState, usePublishedCaption } from '../caption/captionState.ts'
import { searchResultsStore } from '#store/search/searchResults.ts'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { markerName } from '../widgets/names.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useSize } from '../widgets/useSize.ts'
import { useUserChapter } from './useUserChapter.ts'
import { NARROW_PX } from './columns.ts'
import { Diagram, type DiagramProps } from './Diagram.tsx'
import styles from './diagram.module.css'
import { defaultChapter, captionedChapter } from './openChapter.ts'
import { useCaptionState, useChaptersAt, usePauseReason, useSelectedRecord } from './useOverview.ts'

/** Publishes the caption's state, and the open chapter's app or framework for the cluster picture. */
function PublishedCaption(state: CaptionState): null {
  const { status } = useApp().playback
  const { framework, app = null } = state.open?.chapter.owner ?? {}
  usePublishedCaption(state)
  useEffect(() => {
    status.setState({ owner: framework === undefined ? null : { framework, app } })
    return () => status.setState({ owner: null })
  }, [status, framework, app])
  return null
}

/** `useCaptionState` does the throttling. */
const ThrottledCaption = memo(
  ({ chapterId, flight }: Pick<CaptionState, 'flight'> & { readonly chapterId: string | undefined }) => {
    const { open, pause } = useCaptionState(chapterId)
    return <PublishedCaption open={open} pause={flight ? null : pause} flight={flight} />
  },
)

/** What stands out because of the selection, the search, a lesson, the open chart or a marker. */
function useHighlights(ordinal: number, isOverview: boolean) {
  const words = useWords()
  const [trace, markers] = [useBranch((branch) => branch.trace), useBranch((branch) => branch.markers)]
  const selection = useSelectedRecord()
  const { owner: highlighted } = useHighlight()
  const showsCausesAndEffects = !isOverview && selection !== null && selection <= ordinal
  const related = showsCausesAndEffects
    ? new Set([...causeChainOf(trace, selection), ...allEffectsOf(trace, selection, ordinal)])
    : undefined
  return {
    selection,
    related,
    subjects: useStore(diagramSubjectsStore),
    matches: useStore(searchResultsStore).hits,
    // The state change that the open chart shows. If the user opened the chart by a click on it, its row stays in view.
    transition: useStore(machineChoice, ({ transition }) => transition),
    anchor: useStore(machineChoice, ({ pinned, transition }) => (transition === null ? null : pinned)),
    markers: markers.map((marker, index) => ({ ...marker, name: markerName(words, marker, index) })),
    isDimmed: (owner) => owner !== null && highlighted !== null && !isHighlighted(highlighted, owner),
  } satisfies Partial<DiagramProps>
}

/** `narrowRow`: a row whose label wraps on a phone. `frame`: the lane headers, the chapter's title and the legend. */
const HEIGHT_PX = { row: 40, narrowRow: 52, frame: 140 }

export function LiveDiagram(): ReactNode {
  const element = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(element)
  const { playback, intents, panels } = useApp()
  const [trace, scenario] = [useBranch((branch) => branch.trace), useBranch((branch) => branch.scenario)]
  const view = useSession((session) => session.view)
  const isOverview = view.figure === 'overview'
  const flight = useStore(playback.status, (status) => status.flight)
  const cursorOrdinal = useSession((session) => session.cursor.ordinal)
  const { overview, ordinal, chapters } = useChaptersAt(flight?.stop.ordinal ?? cursorOrdinal)
  const model = diagramModelOf(trace, scenario, view, useWords())
  const highlights = useHighlights(ordinal, isOverview)
  const [userChapter, setUserChapter] = useUserChapter(model, chapters, ordinal, isOverview)
  const lessonChapter = chapters.find(({ id }) => id === highlights.subjects.chapter)
  // Without a chapter, `Diagram` chooses one. The Overview's is chosen here, because its caption needs it too.
  const chapter = userChapter ?? lessonChapter ?? (isOverview ? defaultChapter(overview, chapters, ordinal) : undefined)
  const pauseReason = usePauseReason()
  const pause = flight ? null : pauseReason
  const [clickedRow, setClickedRow] = useState<string | null>(null)
  const isLoadingRun = useSession((session) => session.opening || isReplaying(session))
  const position = { ordinal, clickedRow, selectedRecord: highlights.selection }
  const overviewCaption =
    isOverview && chapter
      ? captionedChapter(overview, chapter, { ...position, isFlying: flight !== null, isPaused: pause !== null })
      : null
  return (
    <div ref={element} className={styles.live} data-drawing>
      {isOverview ? (
        <PublishedCaption open={overviewCaption} {...{ pause, flight }} />
      ) : (
        <ThrottledCaption chapterId={chapter?.id} flight={flight} />
      )}
      <Diagram
        {...{ trace, scenario, ordinal, view, flight }}
        {...highlights}
        chapter={chapter?.id}
        selectedRow={overviewCaption?.selected?.id}
        rowsInView={(height - HEIGHT_PX.frame) / (width < NARROW_PX ? HEIGHT_PX.narrowRow : HEIGHT_PX.row)}
        hidesCauses={useHidesCauses()}
        isBusy={isLoadingRun}
        onOpenChapter={({ id }) => setUserChapter(id)}
        onSelect={(record, row) => {
          setClickedRow(row.id)
          intents.select(record === null ? null : { kind: 'record', ordinal: record })
        }}
        onSeek={(record) => playback.jumpToRecord(record)}
        onState={(mark) => openMachine(mark.machine, mark.ordinal)}
        onLane={({ id, component }) => openMachine(component ?? id)}
        onView={(patch) => intents.setView(patch)}
        onMenu={(menu) => panels.setState({ menu })}
      />
    </div>
  )
}
