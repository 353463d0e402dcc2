/**
 * The rows (tracks) of the timeline, a Gantt chart of apps and outages. An app's row unfolds into its instances.
 *
 * There are two layers. `Picture` draws only the rows in view, from their scenes: the laid-out bars, marks and labels.
 * A transparent overlay on top has the scroll bar and takes the pointer: a drag zooms, hovering over a bar or mark
 * (an item) shows a tooltip card, and a click pins that card.
 */
import { bottomOfRows, itemAt, legendVariants, rowScene, rowsBetween, rowsFitted } from '#derive/timeline/scene.ts'
import type { PlacedRow, RowScene, SceneContext } from '#derive/timeline/scene.ts'
import type { TrackRow, TimelineTarget } from '#derive/timeline/types.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { useStore } from 'zustand'
import { useApp } from '../widgets/context.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { MoreRows } from './Controls.tsx'
import { isExpandable } from './draw.ts'
import { RULER_PX } from './height.ts'
import { ItemCard, type PointedItem, taskOf } from './ItemCard.tsx'
import { holdsTarget, Picture } from './Picture.tsx'
import styles from './timeline.module.css'
import type { TimelineBranch } from './useSeenRun.ts'
import { useDragZoom } from './useZoom.ts'

/** Rows this far outside the view still have their button, so that Tab goes on to them. */
const OVERSCAN_PX = 60
const CARD_GAP_PX = 4
const TOGGLE_MARGIN_PX = 8

interface TracksProps {
  readonly rows: readonly PlacedRow[]
  /** The shown variant of the scenario with its `run` and, in a comparison, the other variant. */
  readonly branches: readonly TimelineBranch[]
  readonly context: SceneContext
  /** Width of the column of row names, left of the plot. */
  readonly namesWidth: number
  readonly width: number
  readonly height: number
  /** Opens the card that edits the item's actions. Returns false if it has none. */
  readonly onEdit: (pointed: PointedItem) => boolean
  readonly isEditing: boolean
}

export function Tracks(props: TracksProps): ReactNode {
  const { rows, branches, context, namesWidth, width, height, onEdit, isEditing } = props
  const { highlight: selectionCommands } = useApp()
  const selection = useHighlight()
  const selectedTask = selection.task
  // A target is a row or task to bring into view. Those that a lesson points at take precedence over the selection.
  const lessonTargets = useStore(timelineView, (view) => view.targets)
  const overlay = useScrollToTargets(rows, lessonTargets.length > 0 ? lessonTargets : selectionTargets(selection))

  const { scenes, scrollTop, bottom, setLastScrollTop } = useVisibleScenes(props)
  const rowsBelow = rows.filter(({ top }) => top >= bottomOfRows(scenes))

  const [hovered, setHovered] = useState<PointedItem | null>(null)
  const [pinned, setPinned] = useState<PointedItem | null>(null)
  // Playback replaces a branch's `run` as it advances. A card made from an earlier `run` is outdated, so we hide it.
  const isUpToDate = (card: PointedItem | null): card is PointedItem => branches.some(({ run }) => run === card?.run)
  const itemUnderPointer = ({ clientX, clientY, currentTarget }: PointerEvent): PointedItem | null => {
    const box = currentTarget.getBoundingClientRect()
    const firstRowY = box.top - scrollTop // In the window, like `clientY`.
    const scene = scenes.find((candidate) => clientY < firstRowY + candidate.top + candidate.height)
    if (!scene) return null
    const item = itemAt(scene, clientX - box.left - namesWidth)
    const run = (branches.find(({ id }) => id === scene.row.branchId) ?? branches[0])?.run
    return item && run ? { item, run, row: scene.row, x: clientX, y: firstRowY + scene.top - CARD_GAP_PX } : null
  }
  const pinCardAndSelectTask = (event: PointerEvent): void => {
    const pointed = itemUnderPointer(event)
    const task = pointed && taskOf(pointed.item)
    setPinned(pointed && onEdit(pointed) ? null : pointed)
    if (task && pointed.row.owner && task.id !== selectedTask) selectionCommands.toggleTask(task.id, pointed.row.owner)
  }
  const { span, ...dragHandlers } = useDragZoom(context.axis, namesWidth, { onClick: pinCardAndSelectTask })
  const zoomBand = span && { left: namesWidth + span.fromX, width: span.toX - span.fromX }

  return (
    <>
      <Picture {...{ scenes, context, namesWidth, width, height, scrollTop, selectedTask }} targets={lessonTargets} />
      <div
        ref={overlay}
        className={styles.tracks}
        style={{ top: RULER_PX, cursor: hovered ? 'pointer' : undefined }}
        {...dragHandlers}
        onScroll={(event) => {
          setLastScrollTop(event.currentTarget.scrollTop)
          setHovered(null)
        }}
        onPointerMove={(event) => {
          dragHandlers.onPointerMove(event)
          setHovered(event.pointerType === 'touch' || event.buttons > 0 ? null : itemUnderPointer(event))
        }}
        onPointerLeave={() => setHovered(null)}
      >
        <div style={{ height: bottomOfRows(rows) }} />
        <Toggles rows={rowsBetween(rows, scrollTop - OVERSCAN_PX, bottom + OVERSCAN_PX)} {...{ context, namesWidth }} />
      </div>
      <MoreRows count={rowsBelow.length} onClick={() => overlay.current?.scrollTo({ top: rowsBelow[0]?.top ?? 0 })} />
      {zoomBand ? <div className={styles.dragged} style={zoomBand} /> : null}
      {isUpToDate(pinned) ? <ItemCard pointed={pinned} onClose={() => setPinned(null)} /> : null}
      {isUpToDate(hovered) && !isUpToDate(pinned) && !isEditing ? <ItemCard pointed={hovered} /> : null}
    </>
  )
}

function useVisibleScenes({ rows, height, context }: TracksProps) {
  const [lastScrollTop, setLastScrollTop] = useState(0)
  // Rows may have been folded or removed since the last scroll event.
  const scrollTop = Math.max(0, Math.min(lastScrollTop, bottomOfRows(rows) - height))
  const bottom = scrollTop + height
  const scenes = useMemo(
    () => rowsFitted(rows, scrollTop, bottom).map((row) => rowScene(row, context)),
    [rows, scrollTop, bottom, context],
  )
  useUpdateLegend(scenes)
  return { scenes, scrollTop, bottom, setLastScrollTop }
}

/** Tells the legend which patterns and symbols are in view. They are joined, so that an equal list causes no update. */
function useUpdateLegend(scenes: readonly RowScene[]): void {
  const variants = legendVariants(scenes).join(' ')
  useEffect(() => timelineView.setState({ variants }), [variants])
}

/** A row that unfolds scrolls to the top, so that its instances are in view. */
function toggleRow({ key, isOpen }: TrackRow, button: HTMLElement): void {
  // `chosen` says which rows the user has unfolded. We render at once, or there may be no room to scroll.
  flushSync(() => timelineView.setState(({ chosen }) => ({ chosen: { ...chosen, [key]: !isOpen } })))
  if (!isOpen) button.parentElement?.scrollTo({ top: button.offsetTop })
}

/** Buttons that unfold rows. The `rest` row sums up the apps that have no row of their own. */
function Toggles({ rows, context, namesWidth }: Pick<TracksProps, 'rows' | 'context' | 'namesWidth'>): ReactNode {
  return rows.map(({ row, top, height }) =>
    !isExpandable(row) ? null : (
      <button
        key={`${row.branchId} ${row.key}`}
        type="button"
        style={{ top, height, width: namesWidth - TOGGLE_MARGIN_PX }}
        aria-label={row.kind === 'rest' ? row.name : context.words.t('instancesOf', { name: row.name })}
        aria-expanded={row.isOpen}
        onClick={(event) => toggleRow(row, event.currentTarget)}
      />
    ),
  )
}

/** Returns the ref of an element that scrolls to the targets' rows when they change; to the first if not all fit. */
function useScrollToTargets(rows: readonly PlacedRow[], targets: readonly TimelineTarget[]) {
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
