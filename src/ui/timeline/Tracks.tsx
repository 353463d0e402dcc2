/**
 * The rows of the timeline, a Gantt chart with a track for each app or outage. Only the visible rows are drawn. A
 * transparent element lies over them and handles scrolling, zooming by drag, and the tooltips of bars and marks.
 * A `PlacedRow` adds a position to a `TrackRow`, and a `RowScene` adds its shapes (items). A target is a track or task
 * that a lesson or the selection points at.
 */
import { bottomOfRows, itemAt, legendVariants, rowScene, rowsBetween } from '#derive/timeline/scene.ts'
import type { PlacedRow, RowScene, SceneContext } from '#derive/timeline/scene.ts'
import type { TrackRow, TimelineTarget } from '#derive/timeline/types.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { useStore } from 'zustand'
import { useApp } from '../widgets/context.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { isExpandable } from './draw.ts'
import { RULER_PX } from './height.ts'
import { ItemCard, type PointedItem, taskOf } from './ItemCard.tsx'
import { holdsTarget, Picture } from './Picture.tsx'
import styles from './timeline.module.css'
import type { TimelineBranch } from './useSeenRun.ts'
import { useDragZoom } from './useZoom.ts'

/** Rows outside the view that still have a button, so that Tab goes on to them. */
const OVERSCAN_PX = 60
const CARD_GAP_PX = 4
const TOGGLE_MARGIN_PX = 8

interface TracksProps {
  readonly rows: readonly PlacedRow[]
  /** The current run and, in a comparison, the other one. */
  readonly branches: readonly TimelineBranch[]
  readonly context: SceneContext
  readonly namesWidth: number
  readonly width: number
  readonly height: number
}

export function Tracks({ rows, branches, context, namesWidth, width, height }: TracksProps): ReactNode {
  const { highlight } = useApp()
  const { task: selectedTask, owner, agent } = useHighlight()
  const targets = useStore(timelineView, (view) => view.targets)
  const [scrolled, setScrolled] = useState(0)
  const scrollTop = Math.max(0, Math.min(scrolled, bottomOfRows(rows) - height))
  const bottom = scrollTop + height
  const scenes = useMemo(
    () => rowsBetween(rows, scrollTop, bottom).map((placed) => clippedScene(bottom, placed, context)),
    [rows, scrollTop, bottom, context],
  )
  const selected = selectionTargets(selectedTask, owner?.app ?? agent)
  const area = useScrollToTargets(rows, targets.length > 0 ? targets : selected)
  // Tells the legend which patterns and symbols are in view. As a string, an equal list causes no update.
  const variants = legendVariants(scenes).join(' ')
  useEffect(() => timelineView.setState({ variants }), [variants])
  const [hovered, setHovered] = useState<PointedItem | null>(null)
  const [clicked, setClicked] = useState<PointedItem | null>(null)
  // `run` is a snapshot that is replaced as playback advances. A tooltip card of an older snapshot is hidden.
  const isFresh = (card: PointedItem | null): card is PointedItem => branches.some(({ run }) => run === card?.run)
  const itemUnderPointer = ({ clientX, clientY, currentTarget }: PointerEvent): PointedItem | null => {
    const box = currentTarget.getBoundingClientRect()
    const firstRowY = box.top - scrollTop // In the window, like `clientY`.
    const scene = scenes.find((candidate) => clientY < firstRowY + candidate.top + candidate.height)
    const item = scene && itemAt(scene, clientX - box.left - namesWidth)
    const run = (branches.find(({ id }) => id === scene?.row.branchId) ?? branches[0])?.run
    return item && run ? { item, run, row: scene.row, x: clientX, y: firstRowY + scene.top - CARD_GAP_PX } : null
  }
  const onClick = (event: PointerEvent): void => {
    const pointed = itemUnderPointer(event)
    const task = pointed && taskOf(pointed.item)
    setClicked(pointed)
    if (task && pointed.row.owner && task.id !== selectedTask) highlight.toggleTask(task.id, pointed.row.owner)
  }
  const { span, onPointerMove, ...drag } = useDragZoom(context.axis, namesWidth, { onClick })
  return (
    <>
      <Picture {...{ scenes, context, namesWidth, width, height, scrollTop, selectedTask, targets }} />
      <div
        ref={area}
        className={styles.tracks}
        style={{ top: RULER_PX, cursor: hovered ? 'pointer' : undefined }}
        onScroll={(event) => (setScrolled(event.currentTarget.scrollTop), setHovered(null))}
        onPointerMove={(event) => {
          onPointerMove(event)
          setHovered(event.pointerType === 'touch' || event.buttons > 0 ? null : itemUnderPointer(event))
        }}
        onPointerLeave={() => setHovered(null)}
        {...drag}
      >
        <div style={{ height: bottomOfRows(rows) }} />
        <Toggles rows={rowsBetween(rows, scrollTop - OVERSCAN_PX, bottom + OVERSCAN_PX)} {...{ context, namesWidth }} />
      </div>
      {span ? (
        <div className={styles.dragged} style={{ left: namesWidth + span.fromX, width: span.toX - span.fromX }} />
      ) : null}
      {isFresh(clicked) ? <ItemCard pointed={clicked} onClose={() => setClicked(null)} /> : null}
      {isFresh(hovered) && !isFresh(clicked) ? <ItemCard pointed={hovered} /> : null}
    </>
  )
}

/** A track that unfolds scrolls to the top, so that its instances are in view. */
function toggle({ key, isOpen }: TrackRow, button: HTMLElement): void {
  // `chosen` holds the user's choices, by row: unfolded or not.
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
        onClick={(event) => toggle(row, event.currentTarget)}
      />
    ),
  )
}

/** Returns the ref of an element that scrolls to the targets' rows when they change; to the first if not all fit. */
function useScrollToTargets(rows: readonly PlacedRow[], targets: readonly TimelineTarget[]) {
  const area = useRef<HTMLDivElement>(null)
  const targetRows = rows.filter((placed) => targets.some((target) => holdsTarget(placed, target)))
  const reveal = useEffectEvent(() => {
    const view = area.current
    if (!view || !targetRows[0]) return
    const minTop = bottomOfRows(targetRows) - view.clientHeight
    view.scrollTo({ top: Math.min(targetRows[0].top, Math.max(view.scrollTop, minTop)) })
  })
  const key = `${targetRows[0]?.row.key} ${targetRows.length}`
  useEffect(() => reveal(), [key])
  return area
}

/** A row with less than 70% of its height above `bottom` gets no labels, because the edge would cut them. */
function clippedScene(bottom: number, placed: PlacedRow, context: SceneContext): RowScene {
  const scene = rowScene(placed, context)
  return placed.top + 0.7 * placed.height > bottom ? { ...scene, labels: [] } : scene
}

function selectionTargets(task: string | null, track: string | null): readonly TimelineTarget[] {
  if (task) return [{ task }]
  return track ? [{ track }] : []
}
