/**
 * The timeline's cursor, which marks the simulated time that is shown (`at`, in ms), and the slider over the ruler that
 * moves it. Global shortcuts handle the slider's keys. The timeline has a column of names, `left` px wide, and then the
 * plot, with a row of bars (track) for each name. `axis` maps times to an x within the plot.
 */
import { clamp } from '#base/clamp.ts'
import { type TimeAxis, windowBetween } from '#derive/timeline/axis.ts'
import { momentText as timeText } from '#derive/timeline/times.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import { textWidth } from '../widgets/textWidth.ts'
import { describeMoment } from '../shell/momentText.ts'
import { useApp, useGrowingBranch, useSession, useWords } from '../widgets/context.ts'
import { useThrottledCursor } from '../widgets/moment.ts'
import { hideRulerLabels } from './drawRuler.ts'
import { RULER_PX } from './height.ts'
import styles from './timeline.module.css'

const LABEL_PADDING_PX = 18
/** The label shows milliseconds once a pixel stands for less time than this. */
const FINE_MS_PER_PX = 10
/** The line is faint in the first track, where it crosses the label of the latest action. */
const FIRST_TRACK_PX = 20

/** Rounded, so that a slow cursor causes no repaint in most frames. */
const translateX = (px: number) => ({ transform: `translateX(${Math.round(px)}px)` })

interface Plot {
  readonly axis: TimeAxis
  readonly left: number
}

interface CursorProps extends Plot {
  /** Width of the whole timeline. */
  readonly width: number
  /** The furthest time that the user has seen, where the bars end. It is after the cursor if the user went back. */
  readonly seenMs?: number
}

/** The cursor's line and time label, with an overlay that dims what the user has seen after the cursor. */
export function CursorLine({ axis, left, width, at, seenMs = at }: CursorProps & { readonly at: number }): ReactNode {
  const words = useWords('timeline')
  const x = axis.x(at)
  const msPerPx = (axis.timeAt(x + 1) - axis.timeAt(x - 1)) / 2
  const text = timeText(words, at, /* maxDecimals */ msPerPx < FINE_MS_PER_PX ? 3 : 1)
  const labelWidth = textWidth(text) + LABEL_PADDING_PX
  // The label is centred on the cursor, but stays inside the timeline.
  const labelX = Math.min(width - labelWidth, Math.max(0, left + x - labelWidth / 2))
  const isVisible = x >= -0.5 && x <= axis.width + 0.5
  // The overlay reaches the right edge, because the last label of a track can stand beyond the end of its bar.
  const dimmedWidth = Math.round(axis.x(seenMs) - Math.max(0, x)) > 0 ? width : 0
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const timeline = element.current?.parentElement
    if (!timeline) return
    // Of the ruler's own labels, hide those that the cursor's label covers.
    if (isVisible) hideRulerLabels(timeline, labelX - left, labelX - left + labelWidth)
    else hideRulerLabels(timeline, Infinity, Infinity) // An empty range shows them all again.
  })
  return (
    <div ref={element} className={styles.cursor} aria-hidden="true">
      <svg className={styles.after} style={translateX(left + clamp(x, 0, width))} data-picture>
        <rect width={dimmedWidth} height="100%" data-after-cursor />
        {isVisible ? <rect width="1.5" height={FIRST_TRACK_PX} fillOpacity="0.2" /> : null}
        {isVisible ? <rect width="1.5" y={FIRST_TRACK_PX} height="100%" /> : null}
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
  const { ordinal, at } = useThrottledCursor(/* seekMode */ 'atOnce')
  const branch = useGrowingBranch() // The run that is shown: its scenario, and its trace so far.
  const seek = (event: PointerEvent): void => {
    const x = event.clientX - event.currentTarget.getBoundingClientRect().left
    const [, windowEndMs] = axis.window
    const isAtEndOfRun = x >= axis.width && windowEndMs === branch.scenario.untilMs
    if (isAtEndOfRun) playback.toEnd()
    else playback.seekTime(Math.round(axis.timeAt(clamp(x, 0, axis.width))))
  }
  const setScrubbing = (scrubbing: boolean): void => {
    panels.setState({ scrubbing })
    onHold(scrubbing)
  }
  return (
    <div
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input cannot follow our non-linear axis
      role="slider"
      tabIndex={0}
      className={styles.slider}
      style={{ left, width: axis.width, height: RULER_PX }}
      aria-label={words.t('transport.scrubber')}
      aria-valuemin={0}
      aria-valuemax={Math.max(axis.endMs, Math.floor(at))}
      aria-valuenow={Math.floor(at)}
      aria-valuetext={describeMoment(words, branch, ordinal)}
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
