/**
 * The slider over the ruler, which moves the cursor. Global shortcuts handle its keys. A click on the mark or label of
 * an action opens that action's card, while a drag that begins there moves the cursor as it does elsewhere.
 */
import { clamp } from '#base/clamp.ts'
import type { TimeAxis } from '#views/timeline/axis.ts'
import { ACTION_LABELS_PX, ACTIONS_PX, itemAt, type RowScene } from '#views/timeline/scene.ts'
import type { SeenRun } from '#views/timeline/types.ts'
import { type DOMAttributes, type PointerEvent, type ReactNode, useRef, useState } from 'react'
import { describeMoment } from '../shell/momentText.ts'
import { useApp, useGrowingBranch, useWords } from '../widgets/context.ts'
import { useShownCursor } from '../widgets/moment.ts'
import { ItemCard, type PointedItem } from './ItemCard.tsx'
import { positionIn } from './pointer.ts'
import styles from './timeline.module.css'

/** A shorter drag is a click. */
const DRAG_PX = 4

interface SliderProps {
  readonly axis: TimeAxis
  /** Where the plot begins. */
  readonly left: number
  readonly run: SeenRun
  /** The row of actions that is drawn on the ruler. */
  readonly actions: RowScene
  /** Reports the start and end of a drag, so that the parent can freeze the axis meanwhile. */
  readonly onHold: (isHeld: boolean) => void
  /** Opens the card that edits the item's actions. Returns false if it has none. */
  readonly onEdit: ((pointed: PointedItem) => boolean) | undefined
  readonly isEditing: boolean
}

/** Returns the slider's pointer handlers, and the action under the pointer. */
function usePointer({ axis, run, actions, onHold, onEdit }: SliderProps) {
  const { panels, playback } = useApp()
  const [hovered, setHovered] = useState<PointedItem | null>(null)
  const pressed = useRef<PointedItem | null>(null)
  const actionUnder = (event: PointerEvent<HTMLElement>): PointedItem | null => {
    const { x, y, top } = positionIn(event.currentTarget, event)
    const isAtMark = actions.glyphs.some((glyph) => glyph.x <= x && x <= glyph.x + glyph.width)
    const item = y < (isAtMark ? ACTIONS_PX : ACTION_LABELS_PX) ? itemAt(actions, x) : undefined
    return item ? { item, run, row: actions.row, x: event.clientX, y: top } : null
  }
  const seek = (event: PointerEvent<HTMLElement>): void => {
    const { x } = positionIn(event.currentTarget, event)
    const [, windowEndMs] = axis.window
    const isAtEndOfRun = x >= axis.width && windowEndMs === run.scenario.untilMs
    if (isAtEndOfRun) playback.toEnd()
    else playback.seekTime(Math.round(axis.timeAt(clamp(x, 0, axis.width))))
  }
  const setScrubbing = (scrubbing: boolean): void => {
    panels.setState({ scrubbing })
    onHold(scrubbing)
  }
  const startDrag = (event: PointerEvent<HTMLElement>): void => {
    pressed.current = null
    setHovered(null)
    setScrubbing(true)
    seek(event)
  }
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerDown(event) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture(event.pointerId)
      pressed.current = actionUnder(event)
      if (!pressed.current) startDrag(event)
    },
    onPointerMove(event) {
      const isHeld = event.currentTarget.hasPointerCapture(event.pointerId)
      if (!isHeld) setHovered(event.pointerType === 'touch' ? null : actionUnder(event))
      else if (!pressed.current) seek(event)
      else if (Math.abs(event.clientX - pressed.current.x) >= DRAG_PX) startDrag(event)
    },
    onPointerUp(event) {
      if (pressed.current && !onEdit?.(pressed.current)) seek(event)
    },
    onPointerLeave: () => setHovered(null),
    onLostPointerCapture() {
      pressed.current = null
      setScrubbing(false)
    },
  }
  return { handlers, hovered }
}

export function Slider(props: SliderProps): ReactNode {
  const { axis, left, run, isEditing } = props
  const words = useWords()
  const { ordinal, at } = useShownCursor(/* seekMode */ 'atOnce')
  const branch = useGrowingBranch() // The run that is shown: its scenario, and its trace so far.
  const { handlers, hovered } = usePointer(props)
  return (
    <>
      <div
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input cannot follow our non-linear axis
        role="slider"
        tabIndex={0}
        className={styles.slider}
        style={{ left, width: axis.width }}
        aria-label={words.t('transport.scrubber')}
        aria-valuemin={0}
        aria-valuemax={Math.max(axis.endMs, Math.floor(at))}
        aria-valuenow={Math.floor(at)}
        aria-valuetext={describeMoment(words, branch, ordinal)}
        data-on-action={hovered ? '' : undefined}
        {...handlers}
      />
      {hovered?.run === run && !isEditing ? <ItemCard pointed={hovered} /> : null}
    </>
  )
}
