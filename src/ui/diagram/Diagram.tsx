/**
 * The sequence diagram of a run, driven only by its props. It lists chapters (episodes, such as a launch), and the open
 * one shows its rows (`body`). This file chooses the content and handles clicks; `Sequence` draws.
 *
 * Trace records are given by their index, the ordinal. The main inherited props are:
 * - `ordinal`: the last record to show (the playback cursor), and `selection`: the selected record;
 * - `view`: the user's settings, such as whether to show a summary (the Overview) or single messages;
 * - `subjects`: the records, lanes and state changes that a lesson points at;
 * - `image`: set for a static picture, which has only the open chapter and no controls.
 */
import type { DiagramBody, DiagramModel, DiagramRow, Fold, Lane, StateMark } from '#derive/diagram/types.ts'
import { withChapterBelow } from '#derive/moment/chapterPlaces.ts'
import { continuationMs } from '#derive/moment/continuation.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { type Owner, ownerColorIndex } from '#derive/trace/owners.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Flight } from '#store/playback/status.ts'
import type { ContextMenuState } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { chooseContents, type ContentsCursor } from './contents/chooseContents.ts'
import styles from './diagram.module.css'
import { type ContentRequest, diagramContent } from './diagramContent.ts'
import { emphasize, type Highlights } from './emphasis.ts'
import { Footer } from './Footer.tsx'
import { laneStatuses } from './laneStatus.ts'
import type { NamedMarker, RowsProps } from './Rows.tsx'
import { Sequence } from './Sequence.tsx'

export interface DiagramProps extends ContentRequest, Highlights, Pick<RowsProps, 'stackRows' | 'isAnimated'> {
  /** Replaces the name that a screen reader says. */
  readonly name?: string | undefined
  /** In a comparison: the chapters that only the other run has. They are listed without rows. */
  readonly placeholders?: readonly Chapter[] | undefined
  /** In a comparison: the colours that both runs share. */
  readonly colorOf?: ((owner: Owner | null) => string) | undefined
  /** Replaces the text at the right of a chapter's line. */
  readonly remarkOf?: ((chapter: Chapter) => string | undefined) | undefined
  /** The record as of which the lane heads show their status, if that is earlier than `ordinal`. */
  readonly statusOrdinal?: number | undefined
  /** The message that is being animated. */
  readonly flight?: Flight | null | undefined
  /** If given, the strong row shows its contents. */
  readonly contentsCursor?: ContentsCursor | undefined
  /** Ordinal of the `state` record that the open state chart shows. */
  readonly transition?: number | null | undefined
  /** The user's bookmarks. */
  readonly markers?: readonly NamedMarker[] | undefined
  /** Id of a later chapter, below which the open one is listed. */
  readonly continuedBelow?: string | null | undefined
  /** Whether playback has paused because nothing more happens. */
  readonly isQuiet?: boolean | undefined
  readonly isBusy?: boolean | undefined
  readonly onOpenChapter?: ((chapter: Chapter) => void) | undefined
  /** A click on a chapter's triangle. */
  readonly onToggleChapter?: ((chapter: Chapter) => void) | undefined
  readonly onSelect?: ((ordinal: number | null, row: DiagramRow) => void) | undefined
  /** Moves the cursor to the arrival of a row. */
  readonly onSeek?: ((ordinal: number) => void) | undefined
  /** A click on the label of a state change. */
  readonly onState?: ((mark: StateMark) => void) | undefined
  /** A click on a lane's header. */
  readonly onLane?: ((lane: Lane) => void) | undefined
  readonly onView?: ((patch: Partial<ViewOptions>) => void) | undefined
  readonly onMenu?: ((menu: ContextMenuState) => void) | undefined
}

export function Diagram(props: DiagramProps): ReactNode {
  const { scenario, ordinal, view, image, subjects, flight, transition, onLane, onView } = props
  const words = useWords('overview')
  const { model, chapters, openId: openChapterId, body, lanes } = diagramContent(props, words)
  const isOverview = view.figure === 'overview'
  const isSelectionNew = useIsSelectionNew(props.selection ?? null, ordinal)
  const colorOf = (owner: Owner | null): string => `var(--owner-${owner ? ownerColorIndex(scenario, owner) : 'none'})`
  const { records: lessonRecords = [], states: lessonStates = [], lanes: lessonLanes } = subjects ?? {}
  const listed = withChapterBelow(chapters, openChapterId, props.continuedBelow ?? null)
  const [openChapter, above] = [openChapterId, props.continuedBelow].map((id) => chapters.find((one) => one.id === id))
  const shown = withResultAtSelection(listed, openChapterId, model, props)
  const emphasis = body && emphasisAndContents(props, body, openChapter, isSelectionNew)
  return (
    <Sequence
      name={props.name ?? (isOverview ? words.t('title') : words.t('diagram.title'))}
      chapters={image ? chapters.filter(({ id }) => id === openChapterId) : withPlaceholders(shown, props)}
      continuesAtMs={body && above ? continuationMs(props.trace, ordinal, body, above) : undefined}
      open={openChapterId}
      lanes={lanes}
      folded={view.folded}
      isDetailed={!isOverview}
      isOverview={isOverview}
      fixedWidth={image?.width}
      headers={{
        ...(isOverview ? {} : headerHandlers(props)),
        statusOf: laneStatuses(words, props, props.statusOrdinal ?? ordinal),
        subjects: lessonLanes,
        activeLanes: emphasis?.activeLanes,
        states: body ? lessonStates.map(body.markOf) : [],
        onLane,
      }}
      rows={
        body &&
        emphasis && {
          ...emphasis,
          ...rowHandlers(props),
          subjects: [...lessonRecords, ...lessonStates],
          transition,
          body,
          flight,
          stackRows: props.stackRows,
          isAnimated: props.isAnimated,
          markers: markersIn(openChapterId, model, props),
          fromMs: openChapter?.fromMs,
          times: isOverview ? 'gaps' : 'all', // With `gaps`, only a row after a pause shows its time.
        }
      }
      colorOf={props.colorOf ?? colorOf}
      isDimmed={props.isDimmed}
      remarkOf={props.remarkOf}
      isBusy={props.isBusy}
      onOpenChapter={props.onOpenChapter}
      onToggleChapter={props.onToggleChapter}
    >
      {props.isQuiet ? <output className={styles.quiet}>{words.t('paused.quiet')}</output> : null}
      {image ? null : <Footer {...{ body, view, onView }} />}
    </Sequence>
  )
}

/** The open chapter's line says how far it had come at the selected row. */
function withResultAtSelection(
  chapters: readonly Chapter[],
  openId: string | null,
  model: DiagramModel,
  props: DiagramProps,
) {
  const { selection, ordinal, statusOrdinal = ordinal, hidesCauses } = props
  const isEarlier = typeof selection === 'number' && statusOrdinal < ordinal && !hidesCauses
  const earlier = isEarlier && model.chaptersAt(statusOrdinal).find(({ id }) => id === openId)
  if (!earlier) return chapters
  const { result, isResultTrouble } = earlier
  return chapters.map((chapter) => (chapter.id === openId ? { ...chapter, result, isResultTrouble } : chapter))
}

const markersIn = (chapterId: string | null, model: DiagramModel, { markers, ordinal }: DiagramProps) =>
  markers?.filter((marker) => marker.ordinal <= ordinal && model.defaultChapterAt(marker.ordinal) === chapterId)

function emphasisAndContents(
  props: DiagramProps,
  body: DiagramBody,
  chapter: Chapter | undefined,
  isSelectionNew: boolean,
) {
  const emphasis = emphasize(body, props, isSelectionNew)
  const ordinal = typeof props.selection === 'number' ? (props.statusOrdinal ?? props.ordinal) : props.ordinal
  const contents = chooseContents({ ...props, ...emphasis, ordinal, body, owner: chapter?.owner })
  if (!props.contentsCursor?.isPastRow || props.flight) return { ...emphasis, contents }
  // At a result no message is under way. Only a row that shows what is being waited for stays bold.
  return { ...emphasize(body, { ...props, isFinished: !contents?.own }, isSelectionNew), activeLanes: [], contents }
}

function withPlaceholders(chapters: readonly Chapter[], { placeholders = [] }: DiagramProps): readonly Chapter[] {
  return placeholders.length === 0 ? chapters : [...chapters, ...placeholders].sort((a, b) => a.fromMs - b.fromMs)
}

type MenuPosition = Omit<ContextMenuState, 'what'>

function rowHandlers({ trace, view, selection, selectedRow, onSelect, onSeek, onState, onView, onMenu }: DiagramProps) {
  // A row can stand for several records, such as a message's sending and its delivery. We prefer the sending.
  const mainOrdinalOf = ({ records }: DiagramRow) =>
    records.find((record) => trace.typeOf(record) === 'sent') ?? records[0]
  const select = (row: DiagramRow): void => onSelect?.(mainOrdinalOf(row) ?? null, row)
  // A `Fold` is a row of collapsed repetitions; `view.open` lists the ordinals of the expanded ones.
  const toggleRepetitions = ({ ordinal, isOpen }: Fold): void => {
    const others = view.open.filter((other) => other !== ordinal)
    onView?.({ open: isOpen ? others : [...others, ordinal] })
  }
  const handleClick = (row: DiagramRow): void => {
    // Several rows may show the selected record. `selectedRow` then has the id of the one that is meant.
    const isSelected = selectedRow ? row.id === selectedRow : row.records.includes(selection ?? -1)
    if (row.fold) toggleRepetitions(row.fold)
    else if (isSelected) onSelect?.(null, row)
    else select(row)
  }
  const openMenu = (row: DiagramRow, position: MenuPosition): void => {
    select(row)
    onMenu?.({ what: { kind: 'message', ordinal: mainOrdinalOf(row) ?? -1 }, ...position })
  }
  return { onRow: handleClick, onSelectRow: select, onRowMenu: onMenu && openMenu, onSeek, onState }
}

function headerHandlers({ view, onView, onMenu }: DiagramProps) {
  const openMenu = ({ id }: Lane, position: MenuPosition): void => onMenu?.({ what: { kind: 'lane', id }, ...position })
  // Gives each component of a program (such as the master) its own column. When there is no room for all unfolded
  // programs, the last keys of `view.folded` win, so we remove this program's key and add it again at the end.
  const unfoldProgram = (program: string): void => {
    const { [program]: _, ...others } = view.folded
    onView?.({ folded: { ...others, [program]: false } })
  }
  return { onLaneMenu: onMenu && openMenu, onUnfold: onView && unfoldProgram }
}

/** Whether the selection has changed more recently than the cursor, in which case the diagram scrolls to it. */
function useIsSelectionNew(selection: number | null, ordinal: number): boolean {
  const [last, setLast] = useState({ selection, ordinal, isNew: selection !== null })
  if (last.selection === selection && last.ordinal === ordinal) return last.isNew
  // If one step both moves the cursor and clears the selection, the diagram should follow the cursor.
  const wasClearedByMove = selection === null && last.ordinal !== ordinal
  const isNew = last.selection !== selection && !wasClearedByMove
  setLast({ selection, ordinal, isNew })
  return isNew
}
