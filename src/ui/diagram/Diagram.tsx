/**
 * The sequence diagram of a run, driven only by its props. It lists chapters (episodes, such as a launch); the open one
 * shows its rows (`body`). Subjects are what a lesson points at. Ordinals and records are indexes into the trace.
 */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import type { DiagramBody, DiagramRow, Lane, StateMark } from '#derive/diagram/types.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { type Owner, ownerColorIndex } from '#derive/trace/owners.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Flight } from '#store/playback/pace.ts'
import type { ContextMenuState } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { emphasize, type Highlights } from './emphasis.ts'
import { Footer } from './Footer.tsx'
import { gatheredRows } from './gatheredRows.ts'
import { type DiagramWords, laneStatuses, mergedLanes, overviewLanes, type Run } from './lanes.ts'
import { Sequence } from './Sequence.tsx'

export interface DiagramProps extends Run, Highlights {
  /** The last record that is shown. */
  readonly ordinal: number
  readonly view: ViewOptions
  /** The open chapter; null: none. By default that of the last subject, or else the one at `ordinal`. */
  readonly chapter?: string | null | undefined
  /** The other run of a comparison, so that both diagrams have the same lanes. */
  readonly alongside?: (Run & { readonly ordinal?: number; readonly chapter?: string | null }) | undefined
  /** Replaces the name that a screen reader says. */
  readonly name?: string | undefined
  /** Further lines without rows, for chapters that only the other run has. */
  readonly placeholders?: readonly Chapter[] | undefined
  /** Replaces the text at the right of a chapter's line. */
  readonly remarkOf?: ((chapter: Chapter) => string | undefined) | undefined
  /** For a picture: only the open chapter, with the rows up to the subjects or the newest one, and no controls. */
  readonly still?: { readonly width: number; readonly maxRows: number } | undefined
  /** Number of rows that fit into the view. Between subjects that are further apart, rows are left out. */
  readonly rowsInView?: number | undefined
  /** The message that is being animated. */
  readonly flight?: Flight | null | undefined
  /** Ordinal of the `state` record that the open chart shows. */
  readonly transition?: number | null | undefined
  readonly markers?: readonly { readonly ordinal: number; readonly name: string }[] | undefined
  /** Whether texts leave out the causes, because a challenge (an exercise) asks the user to find them. */
  readonly hidesCauses?: boolean | undefined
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

/** The chapters and the open one's rows. A selected record or a subject gets a row even if the view leaves it out. */
function buildContent(props: DiagramProps, words: DiagramWords) {
  const { trace, scenario, ordinal, view, selection, subjects, hidesCauses } = props
  const textOptions = hidesCauses ? { ...words, hidesCauses } : words
  const baseModel = diagramModelOf(trace, scenario, view, textOptions)
  const rowlessRecords = [...(subjects?.records ?? []), ...(typeof selection === 'number' ? [selection] : [])].filter(
    (record) => {
      if (record > ordinal) return false
      const id = baseModel.chapterOf(record, ordinal)
      return id === null || baseModel.bodyAt(id, ordinal).indexOf(record) < 0
    },
  )
  const revealed = [...(view.revealed ?? []), ...rowlessRecords]
  const model =
    rowlessRecords.length > 0 ? diagramModelOf(trace, scenario, { ...view, revealed }, textOptions) : baseModel
  const lastSubject = subjects?.records.findLast((record) => record <= ordinal)
  const defaultChapterId = () =>
    (lastSubject === undefined ? null : model.chapterOf(lastSubject, ordinal)) ?? model.openAt(ordinal)
  const id = props.chapter === undefined ? defaultChapterId() : props.chapter
  // While a challenge hides the causes, a fault's chapter shows its real title only when it is open.
  const revealFault = (one: Chapter): Chapter =>
    one.id === id && one.kind === 'fault' ? { ...one, label: one.title, result: '' } : one
  const chapters = hidesCauses ? model.chaptersAt(ordinal).map(revealFault) : model.chaptersAt(ordinal)
  const open = chapters.find((chapter) => chapter.id === id) ?? null
  const bodyOf = (record: number): DiagramBody | null => {
    const chapter = model.chapterOf(record, ordinal)
    return chapter === null ? null : model.bodyAt(chapter, ordinal)
  }
  // A chapter that the user opened instead of the subjects' own is shown as it is.
  const records =
    lastSubject !== undefined && model.chapterOf(lastSubject, ordinal) === id ? (subjects?.records ?? []) : []
  const maxRows = props.still?.maxRows ?? props.rowsInView ?? Infinity
  const gapLabel = (count: number): string => words.t('row.leftOut', { count })
  const body = open && gatheredRows(model.bodyAt(open.id, ordinal), { records, maxRows, bodyOf, gapLabel })
  return { model, chapters, open, body }
}

function withPlaceholders(chapters: readonly Chapter[], { placeholders = [] }: DiagramProps): readonly Chapter[] {
  return placeholders.length === 0 ? chapters : [...chapters, ...placeholders].sort((a, b) => a.fromMs - b.fromMs)
}

function lanesOf({ scenario, view }: DiagramProps, body: DiagramBody | null, words: DiagramWords): readonly Lane[] {
  if (body && body.lanes.length > 0) return body.lanes
  return overviewLanes(words, scenario.frameworks, view.figure === 'overview' && body ? body.slice(0, body.count) : [])
}

/** Returns the lanes to draw. In a comparison they include those of the other run, so that both sides line up. */
function sharedLanes(props: DiagramProps, body: DiagramBody | null, open: string | null, words: DiagramWords) {
  const { alongside, view } = props
  const own = lanesOf(props, body, words)
  if (!alongside) return own
  const ordinal = Math.min(alongside.trace.count - 1, alongside.ordinal ?? Infinity)
  const other = { chapter: open, ...alongside, ordinal, view }
  const theirs = buildContent(other, words).body
  if (!theirs) return own
  const lanes = lanesOf(other, theirs, words)
  return body ? mergedLanes(own, lanes) : lanes
}

/** Keeps `maxRows` rows, or up to 3 times that to span the subjects. Ends one row after them, or else at the newest. */
function cropForImage(body: DiagramBody, { subjects, marked = [] }: DiagramProps, maxRows: number): DiagramBody {
  const indexes = [...(subjects?.records ?? []), ...marked].map(body.indexOf).filter((index) => index >= 0)
  const end = Math.min(body.count, indexes.length > 0 ? Math.max(maxRows, Math.max(...indexes) + 2) : body.newest + 1)
  const first = Math.max(0, end - 3 * maxRows, Math.min(end - maxRows, ...indexes))
  const shifted = (row: DiagramRow): DiagramRow => ({
    ...row,
    hops: row.hops.map((hop) => (hop.sentAfter === undefined ? hop : { ...hop, sentAfter: hop.sentAfter - first })),
  })
  return {
    ...body,
    count: end - first,
    newest: body.newest - first,
    slice: (from, to) => body.slice(first + from, first + to).map(shifted),
    indexOf: (record) => body.indexOf(record) - first,
  }
}

function eventHandlers({ trace, view, selection, selectedRow, onSelect, onView, onMenu }: DiagramProps) {
  const recordOf = ({ records }: DiagramRow) => records.find((record) => trace.typeOf(record) === 'sent') ?? records[0]
  const onSelectRow = (row: DiagramRow): void => onSelect?.(recordOf(row) ?? null, row)
  const onRow = (row: DiagramRow): void => {
    const { fold } = row
    const others = view.open.filter((ordinal) => ordinal !== fold?.ordinal)
    if (fold) onView?.({ open: fold.isOpen ? others : [...others, fold.ordinal] })
    else if (selectedRow ? row.id === selectedRow : row.records.includes(selection ?? -1)) onSelect?.(null, row)
    else onSelectRow(row)
  }
  const onRowMenu = (row: DiagramRow, place: Omit<ContextMenuState, 'what'>): void => {
    onSelectRow(row)
    onMenu?.({ what: { kind: 'message', ordinal: recordOf(row) ?? -1 }, ...place })
  }
  const onLaneMenu = ({ id }: Lane, place: Omit<ContextMenuState, 'what'>): void =>
    onMenu?.({ what: { kind: 'lane', id }, ...place })
  // The program that was unfolded last comes last, and so gets the room first.
  const onUnfold = (program: string): void => {
    const { [program]: _, ...others } = view.folded
    onView?.({ folded: { ...others, [program]: false } })
  }
  const hasParts = view.figure !== 'overview'
  return {
    rows: { onRow, onSelectRow, onRowMenu: onMenu && onRowMenu },
    heads: {
      onLaneMenu: hasParts && onMenu ? onLaneMenu : undefined,
      onUnfold: hasParts && onView ? onUnfold : undefined,
    },
  }
}

/** Whether the selection has changed more recently than the cursor, so that the view stays with it. */
function useIsSelectionNew(selection: number | null, ordinal: number): boolean {
  const [last, setLast] = useState({ selection, ordinal, isNew: selection !== null })
  if (last.selection === selection && last.ordinal === ordinal) return last.isNew
  const isNew = last.selection !== selection && (selection !== null || last.ordinal === ordinal)
  setLast({ selection, ordinal, isNew })
  return isNew
}

export function Diagram(props: DiagramProps): ReactNode {
  const { scenario, ordinal, view, still, subjects, flight, transition, onState, onLane, onView } = props
  const words = useWords(OVERVIEW_TEXTS)
  const { model, chapters, open, body: uncroppedBody } = buildContent(props, words)
  const body = uncroppedBody && still ? cropForImage(uncroppedBody, props, still.maxRows) : uncroppedBody
  const isOverview = view.figure === 'overview'
  const isSelectionNew = useIsSelectionNew(props.selection ?? null, ordinal)
  const handlers = eventHandlers(props)
  const colorOf = (owner: Owner | null): string => `var(--owner-${owner ? ownerColorIndex(scenario, owner) : 'none'})`
  const markers = props.markers?.filter(
    (marker) => marker.ordinal <= ordinal && model.openAt(marker.ordinal) === open?.id,
  )
  const states = subjects?.states ?? []
  const marks = { transition, subjects: [...(subjects?.records ?? []), ...states], onState, onSeek: props.onSeek }
  return (
    <Sequence
      name={props.name ?? (isOverview ? words.t('title') : words.t('diagram.title'))}
      chapters={still ? chapters.filter((chapter) => chapter === open) : withPlaceholders(chapters, props)}
      open={open?.id ?? null}
      lanes={sharedLanes(props, uncroppedBody, open?.id ?? null, words)}
      folded={view.folded}
      hasGutter={!isOverview}
      fixedWidth={still?.width}
      heads={{
        ...handlers.heads,
        statusOf: laneStatuses(words, props, ordinal),
        subjects: subjects?.lanes,
        states: body ? states.map(body.markOf) : [],
        onLane,
      }}
      rows={
        body && {
          ...emphasize(body, props, isSelectionNew),
          ...handlers.rows,
          ...marks,
          body,
          flight,
          markers,
          fromMs: open?.fromMs,
          times: isOverview ? 'gaps' : 'all',
        }
      }
      colorOf={colorOf}
      isDimmed={props.isDimmed}
      remarkOf={props.remarkOf}
      isBusy={props.isBusy}
      onOpenChapter={props.onOpenChapter}
    >
      {still ? null : <Footer {...{ body, view, onView }} />}
    </Sequence>
  )
}
