/**
 * The sequence diagram of a run, driven only by its props. It lists chapters (episodes, such as a launch); the open one
 * shows its rows (`body`). Subjects are what a lesson points at. Ordinals and records are indexes into the trace.
 */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { DiagramRow, Fold, Lane, StateMark } from '#derive/diagram/types.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { type Owner, ownerColorIndex } from '#derive/trace/owners.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Flight } from '#store/playback/status.ts'
import type { ContextMenuState } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { type ContentRequest, diagramContent } from './diagramContent.ts'
import { emphasize, type Highlights } from './emphasis.ts'
import { Footer } from './Footer.tsx'
import { laneStatuses } from './laneStatus.ts'
import { Sequence } from './Sequence.tsx'

export interface DiagramProps extends ContentRequest, Highlights {
  /** Replaces the name that a screen reader says. */
  readonly name?: string | undefined
  /** In a comparison: the chapters that only the other run has. They are listed without rows. */
  readonly placeholders?: readonly Chapter[] | undefined
  /** Replaces the text at the right of a chapter's line. */
  readonly remarkOf?: ((chapter: Chapter) => string | undefined) | undefined
  /** The message that is being animated. */
  readonly flight?: Flight | null | undefined
  /** Ordinal of the `state` record that the open state chart shows. */
  readonly transition?: number | null | undefined
  /** The user's bookmarks. */
  readonly markers?: readonly { readonly ordinal: number; readonly name: string }[] | undefined
  readonly isBusy?: boolean | undefined
  readonly onOpenChapter?: ((chapter: Chapter) => void) | undefined
  readonly onSelect?: ((ordinal: number | null, row: DiagramRow) => void) | undefined
  /** Moves the cursor to the arrival of a row. */
  readonly onSeek?: ((ordinal: number) => void) | undefined
  readonly onState?: ((mark: StateMark) => void) | undefined
  readonly onLane?: ((lane: Lane) => void) | undefined
  readonly onView?: ((patch: Partial<ViewOptions>) => void) | undefined
  readonly onMenu?: ((menu: ContextMenuState) => void) | undefined
}

export function Diagram(props: DiagramProps): ReactNode {
  const { scenario, ordinal, view, image, subjects, flight, transition, onState, onLane, onView } = props
  const words = useWords(OVERVIEW_TEXTS)
  const { model, chapters, openId, body, lanes } = diagramContent(props, words)
  const isOverview = view.figure === 'overview'
  const isSelectionNew = useIsSelectionNew(props.selection ?? null, ordinal)
  const handlers = eventHandlers(props)
  const colorOf = (owner: Owner | null): string => `var(--owner-${owner ? ownerColorIndex(scenario, owner) : 'none'})`
  const markers = props.markers?.filter(
    (marker) => marker.ordinal <= ordinal && model.openAt(marker.ordinal) === openId,
  )
  const states = subjects?.states ?? []
  const stateProps = { transition, subjects: [...(subjects?.records ?? []), ...states], onState, onSeek: props.onSeek }
  return (
    <Sequence
      name={props.name ?? (isOverview ? words.t('title') : words.t('diagram.title'))}
      chapters={image ? chapters.filter(({ id }) => id === openId) : withPlaceholders(chapters, props)}
      open={openId}
      lanes={lanes}
      folded={view.folded}
      isDetailed={!isOverview}
      fixedWidth={image?.width}
      headers={{
        ...handlers.headers,
        statusOf: laneStatuses(words, props, ordinal),
        subjects: subjects?.lanes,
        states: body ? states.map(body.markOf) : [],
        onLane,
      }}
      rows={
        body && {
          ...emphasize(body, props, isSelectionNew),
          ...handlers.rows,
          ...stateProps,
          body,
          flight,
          markers,
          fromMs: chapters.find(({ id }) => id === openId)?.fromMs,
          times: isOverview ? 'gaps' : 'all',
        }
      }
      colorOf={colorOf}
      isDimmed={props.isDimmed}
      remarkOf={props.remarkOf}
      isBusy={props.isBusy}
      onOpenChapter={props.onOpenChapter}
    >
      {image ? null : <Footer {...{ body, view, onView }} />}
    </Sequence>
  )
}

function withPlaceholders(chapters: readonly Chapter[], { placeholders = [] }: DiagramProps): readonly Chapter[] {
  return placeholders.length === 0 ? chapters : [...chapters, ...placeholders].sort((a, b) => a.fromMs - b.fromMs)
}

function eventHandlers({ trace, view, selection, selectedRow, onSelect, onView, onMenu }: DiagramProps) {
  const recordOf = ({ records }: DiagramRow) => records.find((record) => trace.typeOf(record) === 'sent') ?? records[0]
  const onSelectRow = (row: DiagramRow): void => onSelect?.(recordOf(row) ?? null, row)
  // A fold is a row of collapsed repetitions; `view.open` lists the expanded ones.
  const toggleFold = ({ ordinal, isOpen }: Fold): void => {
    const others = view.open.filter((other) => other !== ordinal)
    onView?.({ open: isOpen ? others : [...others, ordinal] })
  }
  const onRow = (row: DiagramRow): void => {
    const { fold } = row
    const isSelected = selectedRow ? row.id === selectedRow : row.records.includes(selection ?? -1)
    if (fold) toggleFold(fold)
    else if (isSelected) onSelect?.(null, row)
    else onSelectRow(row)
  }
  const onRowMenu = (row: DiagramRow, position: Omit<ContextMenuState, 'what'>): void => {
    onSelectRow(row)
    onMenu?.({ what: { kind: 'message', ordinal: recordOf(row) ?? -1 }, ...position })
  }
  const onLaneMenu = ({ id }: Lane, position: Omit<ContextMenuState, 'what'>): void =>
    onMenu?.({ what: { kind: 'lane', id }, ...position })
  // Gives each component of a program (such as the master) a column. Its key moves to the end, which has priority.
  const onUnfold = (program: string): void => {
    const { [program]: _, ...others } = view.folded
    onView?.({ folded: { ...others, [program]: false } })
  }
  return {
    rows: { onRow, onSelectRow, onRowMenu: onMenu && onRowMenu },
    headers: view.figure === 'overview' ? {} : { onLaneMenu: onMenu && onLaneMenu, onUnfold: onView && onUnfold },
  }
}

/** Whether the selection has changed more recently than the cursor, in which case the diagram scrolls to it. */
function useIsSelectionNew(selection: number | null, ordinal: number): boolean {
  const [last, setLast] = useState({ selection, ordinal, isNew: selection !== null })
  if (last.selection === selection && last.ordinal === ordinal) return last.isNew
  const wasClearedByMove = selection === null && last.ordinal !== ordinal
  const isNew = last.selection !== selection && !wasClearedByMove
  setLast({ selection, ordinal, isNew })
  return isNew
}
