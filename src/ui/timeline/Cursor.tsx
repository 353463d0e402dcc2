/** The timeline's cursor, and the ruler as a slider that moves it. Global shortcuts handle arrows, Home and End. */
import { clamp } from '#base/clamp.ts'
import { TIMELINE_TEXTS } from '#content/locales/features/timeline.ts'
import { type TimeAxis, windowBetween } from '#derive/timeline/axis.ts'
import { momentText as timeText } from '#derive/timeline/times.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import { textWidth } from '../widgets/textWidth.ts'
import { momentText } from '../shell/momentText.ts'
import { useApp, useGrowingBranch, useSession, useWords } from '../widgets/context.ts'
import { useThrottledCursor } from '../widgets/moment.ts'
import { hideRulerLabels } from './drawRuler.ts'
import { RULER_PX } from './height.ts'
import styles from './timeline.module.css'

interface Plot {
  readonly axis: TimeAxis
  /** Offset of the axis from the timeline's left edge, px. */
  readonly left: number
}

interface CursorProps extends Plot {
  readonly width: number
  /** The end of what is drawn; by default the cursor. */
  readonly seenMs?: number
}

/** The cursor's line and time label, with an overlay that dims the bars from the cursor to `seenMs`. */
export function CursorLine({ axis, left, width, at, seenMs = at }: CursorProps & { readonly at: number }): ReactNode {
  const words = useWords(TIMELINE_TEXTS)
  const x = axis.x(at)
  const msAroundCursor = axis.timeAt(x + 1) - axis.timeAt(x - 1)
  // Show milliseconds only when zoomed in far enough to tell them apart.
  const decimals = msAroundCursor < 20 ? 3 : 1
  const text = timeText(words, at, decimals)
  const labelWidth = textWidth(text) + 18
  const labelX = Math.min(width - labelWidth, Math.max(0, left + x - labelWidth / 2))
  const isVisible = x >= -0.5 && x <= axis.width + 0.5
  // Rounded, so that a slow cursor causes no repaint in most frames.
  const translateX = (px: number) => ({ transform: `translateX(${Math.round(px)}px)` })
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    // Hides the ruler's labels under the cursor's label; a range from Infinity hides none.
    const from = isVisible ? labelX - left : Infinity
    if (element.current?.parentElement) hideRulerLabels(element.current.parentElement, from, from + labelWidth)
  })
  return (
    <div ref={element} className={styles.cursor} aria-hidden="true">
      <svg className={styles.after} style={translateX(left + clamp(x, 0, width))} data-picture>
        <rect width={Math.max(0, Math.round(axis.x(seenMs) - Math.max(0, x)))} height="100%" data-after-cursor />
        {/* The line is faint in the first track, where it crosses the label of the latest action. */}
        {isVisible ? <rect width="1.5" height="20" fillOpacity="0.2" /> : null}
        {isVisible ? <rect width="1.5" y="20" height="100%" /> : null}
      </svg>
      {isVisible ? <b style={{ ...translateX(labelX), width: labelWidth }}>{text}</b> : null}
    </div>
  )
}

/** The cursor at the session's time. When it leaves a zoomed view, the view pans to put it 30% from the left. */
export function MovingCursor(props: CursorProps): ReactNode {
  const { axis } = props
  const { store } = useApp()
  const at = useSession(({ cursor }) => cursor.at)
  useEffect(
    () =>
      store.subscribe(({ cursor }, before) => {
        const x = axis.x(cursor.at)
        const isInView = x > -1 && x < axis.width + 1
        if (cursor.at === before.cursor.at || !timelineView.getState().zoom || isInView) return
        timelineView.setState({ zoom: windowBetween(axis, x - 0.3 * axis.width, x + 0.7 * axis.width) })
      }),
    [store, axis],
  )
  return <CursorLine {...props} at={at} />
}

/** `onHold` reports the start and end of a drag, so that the parent can freeze the axis meanwhile. */
export function Slider({ axis, left, onHold }: Plot & { readonly onHold: (isHeld: boolean) => void }): ReactNode {
  const { panels, playback } = useApp()
  const words = useWords()
  const { ordinal, at } = useThrottledCursor('atOnce')
  const branch = useGrowingBranch()
  const seek = (event: PointerEvent): void => {
    const x = event.clientX - event.currentTarget.getBoundingClientRect().left
    const [, windowEndMs] = axis.window
    if (x >= axis.width && windowEndMs === branch.scenario.untilMs) playback.toEnd()
    else playback.seekTime(Math.round(axis.timeAt(clamp(x, 0, axis.width))))
  }
  const setScrubbing = (scrubbing: boolean): void => {
    panels.setState({ scrubbing })
    onHold(scrubbing)
  }
  return (
    <div
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input cannot follow an axis with folds
      role="slider"
      tabIndex={0}
      className={styles.slider}
      style={{ left, width: axis.width, height: RULER_PX }}
      aria-label={words.t('transport.scrubber')}
      aria-valuemin={0}
      aria-valuemax={Math.max(axis.endMs, Math.floor(at))}
      aria-valuenow={Math.floor(at)}
      aria-valuetext={momentText(words, branch, ordinal)}
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        setScrubbing(true)
        seek(event)
      }}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
      onLostPointerCapture={() => setScrubbing(false)}
    />
  )
}
