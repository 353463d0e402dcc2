/**
 * Connects `Diagram` to the session, and publishes the state of the caption, the text that explains the current step.
 * `ordinal` is the last trace record shown: the cursor's or, while a message is animated (`flight`), its arrival.
 */
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import type { DiagramModel } from '#derive/diagram/types.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { allEffectsOf, causeChainOf } from '#derive/search/causality.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { diagramSubjectsStore } from '#store/learning/lessonStores.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { machineChoice, openMachine } from '#store/session/machineChoice.ts'
import { memo, type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { type CaptionState, usePublishedCaption } from '../caption/captionState.ts'
import { searchResultsStore } from '#store/search/searchResults.ts'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { markerName } from '../widgets/names.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useSize } from '../widgets/useSize.ts'
import { NARROW_PX } from './columns.ts'
import { Diagram, type DiagramProps } from './Diagram.tsx'
import styles from './diagram.module.css'
import { defaultChapter, openChapter } from './openChapter.ts'
import { useCaptionState, useChaptersAt, usePauseReason, useSelectedRecord } from './useOverview.ts'

/** Publishes the caption's state, and the open chapter's app or framework for the cluster picture. */
function PublishedCaption(state: CaptionState): null {
  const { pace } = useApp().playback
  const { framework, app = null } = state.open?.chapter.owner ?? {}
  usePublishedCaption(state)
  useEffect(() => {
    pace.setState({ owner: framework === undefined ? null : { framework, app } })
    return () => pace.setState({ owner: null })
  }, [pace, framework, app])
  return null
}

/** The caption needs the rows of the Overview, the coarsest view. They cost extra in finer views, so throttle it. */
const ThrottledCaption = memo(
  ({ opened, flight }: Pick<CaptionState, 'flight'> & { readonly opened: string | undefined }) => {
    const { open, pause } = useCaptionState(opened)
    return <PublishedCaption open={open} pause={flight ? null : pause} flight={flight} />
  },
)

/**
 * The chapter that the user opened: by a click, or by selecting its app or one of its records. It stays open until the
 * cursor moves; in the Overview, a launch or a change stays open until it has its outcome.
 */
function useOpenedChapter(model: DiagramModel, chapters: readonly Chapter[], ordinal: number, isOverview: boolean) {
  const { owner } = useHighlight()
  const selected = { owner: owner && ownerKey(owner), record: useSelectedRecord() }
  const [opened, setOpened] = useState<typeof selected & { id?: string | null | undefined; ordinal?: number }>({
    ...selected,
    record: null,
  })
  const chapter = chapters.find(({ id }) => id === opened.id)
  const isUnderWay = chapter?.outcome === null && (chapter.kind === 'launch' || chapter.kind === 'change')
  const stillOpen = opened.ordinal === ordinal || (isUnderWay && isOverview) ? chapter : undefined
  const open = (id: string | null | undefined): void => setOpened({ ...selected, id, ordinal })
  const { record } = selected
  // `opened` remembers the selection of its time. If that has changed since, open the new selection's chapter.
  if (opened.owner !== selected.owner)
    open(chapters.findLast((one) => one.owner && ownerKey(one.owner) === selected.owner)?.id)
  else if (opened.record !== record) {
    const isInOtherChapter =
      record !== null && record <= ordinal && !(stillOpen && model.bodyAt(stillOpen.id, ordinal).indexOf(record) >= 0)
    open(isInOtherChapter ? model.chapterOf(record, ordinal) : stillOpen?.id)
  }
  return [stillOpen, open] as const
}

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
    transition: useStore(machineChoice, ({ transition }) => transition),
    anchor: useStore(machineChoice, ({ pinned, transition }) => (transition === null ? null : pinned)),
    markers: markers.map((marker, n) => ({ ...marker, name: markerName(words, marker, n) })),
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
  const flight = useStore(playback.pace, (pace) => pace.flight)
  const cursor = useSession((session) => session.cursor.ordinal)
  const { overview, ordinal, chapters } = useChaptersAt(flight?.stop.ordinal ?? cursor)
  const model = diagramModelOf(trace, scenario, view, useWords())
  const highlights = useHighlights(ordinal, isOverview)
  const [userChapter, setUserChapter] = useOpenedChapter(model, chapters, ordinal, isOverview)
  const requestedChapter = userChapter ?? chapters.find(({ id }) => id === highlights.subjects.chapter)
  const pauseReason = usePauseReason()
  const pause = flight ? null : pauseReason
  const [clickedRow, setClickedRow] = useState<string | null>(null)
  const position = { ordinal, clickedRow, selectedRecord: highlights.selection }
  const chapter = isOverview ? (requestedChapter ?? defaultChapter(overview, chapters, ordinal)) : requestedChapter
  const explained =
    isOverview && chapter
      ? openChapter(overview, chapter, { ...position, isFlying: flight !== null, isPaused: pause !== null })
      : null
  return (
    <div ref={element} className={styles.live} data-drawing>
      {isOverview ? (
        <PublishedCaption open={explained} {...{ pause, flight }} />
      ) : (
        <ThrottledCaption opened={requestedChapter?.id} flight={flight} />
      )}
      <Diagram
        {...{ trace, scenario, ordinal, view, flight }}
        {...highlights}
        chapter={chapter?.id}
        selectedRow={explained?.selected?.id}
        rowsInView={(height - HEIGHT_PX.frame) / (width < NARROW_PX ? HEIGHT_PX.narrowRow : HEIGHT_PX.row)}
        hidesCauses={useHidesCauses()}
        isBusy={useSession(({ opening, replayTarget }) => opening || typeof replayTarget === 'number')}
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
