/**
 * The rows (tracks) of the timeline, a Gantt chart of apps and outages. An app's row unfolds into its instances.
 *
 * There are two layers. `Picture` draws only the rows in view, from their scenes: the laid-out bars, marks and labels.
 * A transparent overlay on top has the rows' heads and the scroll bar, and takes the pointer: a drag zooms, hovering
 * over a bar or mark (an item) shows a tooltip card, and a click pins that card.
 */
import { bottomOfRows, itemAt, rowScene, rowsBetween } from '#views/timeline/scene.ts'
import type { PlacedRow, SceneContext } from '#views/timeline/scene.ts'
import type { TimelineTarget } from '#views/timeline/types.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { useApp } from '../widgets/context.ts'
import { useShownCursor } from '../widgets/moment.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { MoreRows } from './Controls.tsx'
import { Heads } from './Heads.tsx'
import { ItemCard, type PointedItem, taskOf } from './ItemCard.tsx'
import { holdsTarget, Picture } from './Picture.tsx'
import { positionIn } from './pointer.ts'
import styles from './timeline.module.css'
import type { TimelineBranch } from './useSeenRun.ts'
import { isOnHead, useDragZoom } from './useZoom.ts'

/** Rows this far outside the view still have their head, so that Tab goes on to them. */
const OVERSCAN_PX = 60
const CARD_GAP_PX = 4

interface TracksProps {
  readonly rows: readonly PlacedRow[]
  /** The shown variant of the scenario with its `run` and, in a comparison, the other variant. */
  readonly branches: readonly TimelineBranch[]
  readonly context: SceneContext
  /** Where the plot begins. */
  readonly namesWidth: number
  /** The heads stand left of the plot, or with the whole width above their bars. */
  readonly headsWidth: number
  readonly width: number
  readonly height: number
  /** Opens the card that edits the item's actions. Returns false if it has none. */
  readonly onEdit: ((pointed: PointedItem) => boolean) | undefined
  readonly isEditing: boolean
}

export function Tracks(props: TracksProps): ReactNode {
  const { rows, branches, context, namesWidth, headsWidth, width, height, onEdit, isEditing } = props
  const { highlight: selectionCommands } = useApp()
  const selection = useHighlight()
  const selectedTask = selection.task
  const lessonTargets = useStore(timelineView, (view) => view.targets)
  const overlay = useScrollToTargets(rows, selection)

  const { scenes, scrollTop, bottom, setLastScrollTop } = useVisibleScenes(props)
  const rowsWithHead = rowsBetween(rows, scrollTop - OVERSCAN_PX, bottom + OVERSCAN_PX).filter(
    ({ headHeight }) => headHeight > 0,
  )

  const [hovered, setHovered] = useState<PointedItem | null>(null)
  const [pinned, setPinned] = useState<PointedItem | null>(null)
  // Playback replaces a branch's `run` as it advances. A card made from an earlier `run` is outdated, so we hide it.
  const isUpToDate = (card: PointedItem | null): card is PointedItem => branches.some(({ run }) => run === card?.run)
  const itemUnderPointer = (event: PointerEvent<HTMLElement>): PointedItem | null => {
    const { x, y, top, scale } = positionIn(event.currentTarget, event)
    const scene = scenes.find((candidate) => y + scrollTop < candidate.top + candidate.height)
    if (!scene) return null
    const item = itemAt(scene, x - namesWidth)
    const cardY = top + scale * (scene.top - scrollTop) - CARD_GAP_PX
    const run = (branches.find(({ id }) => id === scene.row.branchId) ?? branches[0])?.run
    return item && run ? { item, run, row: scene.row, x: event.clientX, y: cardY } : null
  }
  const pinCardAndSelectTask = (event: PointerEvent<HTMLElement>): void => {
    const pointed = itemUnderPointer(event)
    const task = pointed && taskOf(pointed.item)
    setPinned(pointed && onEdit?.(pointed) ? null : pointed)
    if (task && pointed.row.owner && task.id !== selectedTask) selectionCommands.toggleTask(task.id, pointed.row.owner)
  }
  const { span, ...dragHandlers } = useDragZoom(context.axis, namesWidth, { onClick: pinCardAndSelectTask })
  const zoomBand = span && { left: namesWidth + span.fromX, width: span.toX - span.fromX }

  return (
    <div className={styles.tracks} style={{ height }} data-tall={rows.length > 2 || undefined}>
      <Picture {...{ scenes, context, namesWidth, width, height, scrollTop, selectedTask }} targets={lessonTargets} />
      <div
        ref={overlay}
        className={styles.overlay}
        style={{ cursor: hovered ? 'pointer' : undefined }}
        {...dragHandlers}
        onScroll={(event) => {
          setLastScrollTop(event.currentTarget.scrollTop)
          setHovered(null)
        }}
        onPointerMove={(event) => {
          dragHandlers.onPointerMove(event)
          const isHovering = event.pointerType !== 'touch' && event.buttons === 0 && !isOnHead(event)
          setHovered(isHovering ? itemUnderPointer(event) : null)
        }}
        onPointerLeave={() => setHovered(null)}
      >
        <div style={{ height: bottomOfRows(rows) }} />
        <Heads rows={rowsWithHead} width={headsWidth} fullWidth={width} isPlain={branches.length > 1} />
      </div>
      <MoreRows {...{ rows, bottom }} hasButton={headsWidth < width} scroller={overlay} />
      {zoomBand ? <div className={styles.dragged} style={zoomBand} /> : null}
      {isUpToDate(pinned) ? <ItemCard pointed={pinned} onClose={() => setPinned(null)} /> : null}
      {isUpToDate(hovered) && !isUpToDate(pinned) && !isEditing ? <ItemCard pointed={hovered} /> : null}
    </div>
  )
}

function useVisibleScenes({ rows, height, context }: TracksProps) {
  const [lastScrollTop, setLastScrollTop] = useState(0)
  // Rows may have been folded or removed since the last scroll event.
  const scrollTop = Math.max(0, Math.min(lastScrollTop, bottomOfRows(rows) - height))
  const bottom = scrollTop + height
  // Only the shares are labelled at the cursor, so other rows are not laid out again when it moves back.
  const { at } = useShownCursor()
  const cursorMs = rows.some(({ row }) => row.kind === 'shares') ? Math.min(at, context.seenMs) : context.seenMs
  const scenes = useMemo(
    () => rowsBetween(rows, scrollTop, bottom).map((row) => rowScene(row, { ...context, cursorMs })),
    [rows, scrollTop, bottom, context, cursorMs],
  )
  return { scenes, scrollTop, bottom, setLastScrollTop }
}

/**
 * Returns the ref of an element that scrolls to the targets' rows when they change; to the first if not all fit. The
 * targets are what a lesson points at, or else the selection.
 */
function useScrollToTargets(rows: readonly PlacedRow[], selection: Highlight) {
  const tracks = useStore(timelineView, (view) => view.targets)
  const hasHeads = useStore(timelineView, (view) => view.heads.length > 0)
  const ofLesson = [...tracks, ...(hasHeads ? detailedTracks(rows) : [])]
  const targets = ofLesson.length > 0 ? ofLesson : selectionTargets(selection)
  const scrollerRef = useRef<HTMLDivElement>(null)
  const targetRows = rows.filter((placed) => targets.some((target) => holdsTarget(placed, target)))
  const scrollToTargets = useEffectEvent(() => {
    const scroller = scrollerRef.current
    if (!scroller || !targetRows[0]) return
    const topShowingLastRow = bottomOfRows(targetRows) - scroller.clientHeight
    scroller.scrollTo({ top: Math.min(targetRows[0].top, Math.max(scroller.scrollTop, topShowingLastRow)) })
  })
  // `targetRows` is a new array at each render. Scrolling each time would undo the user's own scrolling.
  const targetsKey = `${targetRows[0]?.row.key} ${targetRows.length}`
  useEffect(() => scrollToTargets(), [targetsKey])
  return scrollerRef
}

/** The selected task, or else the row of the selected app or agent. */
function selectionTargets({ task, owner, agent }: Highlight): readonly TimelineTarget[] {
  if (task) return [{ task }]
  const track = owner?.app ?? agent
  return track ? [{ track }] : []
}

/** The tracks of the apps and frameworks that a lesson points at, which have their details shown. */
function detailedTracks(rows: readonly PlacedRow[]): readonly TimelineTarget[] {
  return rows.flatMap(({ row: { kind, track } }) => (kind === 'details' || kind === 'framework' ? { track } : []))
}
