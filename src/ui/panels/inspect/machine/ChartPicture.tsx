/**
 * Draws the chart of a state machine to fit its panel, and marks the path taken, its times and the current state. Boxes
 * and labels are positioned HTML elements, and the arrows are one SVG.
 *
 * A box is one `state` or a group of states, and a frame is a titled border around related boxes. A group of the kind
 * `fold` opens on a click. The frames near it then collapse into groups, and a click on those shows the whole chart.
 */
import { type Arrow, type Box, type Drawing, allLeafStates } from '#views/charts/drawing.ts'
import type { Rect, Size } from '#views/charts/geometry.ts'
import { type ChartTexts, type Layout, layOutChart } from '#views/charts/layout.ts'
import { type MarkedLine, markedLines } from '#views/charts/path.ts'
import { initialLeafState, type MachineStep } from '#views/charts/transitions.ts'
import { stateMeaning } from '#views/charts/meanings.ts'
import type { Chart } from '#model/chart.ts'
import { type CSSProperties, Fragment, type ReactNode, useId, useMemo, useRef } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { STATE_SEPARATOR, chartTexts, eventText } from './chartTexts.ts'
import styles from './machine.module.css'

interface PictureProps {
  /** The machine's definition: its states and transitions. */
  readonly chart: Chart
  /** The boxes and arrows to show, on a grid. A `Layout` gives them positions in pixels. */
  readonly drawing: Drawing
  /** The transitions that the machine has taken so far, each from the state `before` to `state`. */
  readonly steps: readonly MachineStep[]
  /** The machine's name, for screen readers. */
  readonly name: string
  /** Opens a fold; null returns to the whole chart. */
  readonly onOpen: (fold: string | null) => void
}

/** Times after this are rounded to one decimal, so that they fit a box. */
const PRECISE_UNTIL_MS = 1_000_000
/** The id of the state that contains all others. */
const ROOT_STATE = ''
/** By an arrow's role: the machine took it `last`, has `taken` it earlier, can take it `next`, or none of these. */
const ARROWHEAD_PX = { other: 9, next: 9, taken: 9, last: 12 }
const ARROWHEAD_MARKER = { viewBox: '0 0 8 8', refX: 7, refY: 4, markerUnits: 'userSpaceOnUse', orient: 'auto' }

function styleOf({ left, top, right, bottom }: Rect): CSSProperties {
  return { left, top, width: right - left, height: bottom - top }
}

/** A `MarkedLine` is an arrow with its route in pixels, its role and its label. */
const pathOf = ({ points }: MarkedLine): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`
const keyOf = (arrow: Arrow): string => `${arrow.from}>${arrow.to}`

interface BoxProps extends Pick<PictureProps, 'chart' | 'steps' | 'onOpen'> {
  readonly box: Box
  readonly layout: Layout
  readonly texts: ChartTexts
}

/**
 * The last line of a box says when and how often the machine was in it. A box that was never visited may show its
 * `note` instead, which stands for many arrows: every state leads here (`fromAny`), or this one leads to any saved
 * state (`restores`).
 */
function Footnote({ box: { states, note }, chart, steps }: BoxProps): ReactNode {
  const { t, seconds, number } = useWords('machine')
  const lastVisit = steps.findLast(({ state }) => states.includes(state))
  if (!lastVisit && note) return t(note === 'restores' ? 'machine.restores' : 'machine.fromAny')
  if (!lastVisit) return states.includes(initialLeafState(chart, ROOT_STATE)) ? t('machine.start') : null
  const secondsText = lastVisit.atMs < PRECISE_UNTIL_MS ? seconds(lastVisit.atMs) : number(lastVisit.atMs / 1000, 1)
  if (lastVisit === steps.at(-1)) return t('machine.since', { s: secondsText })
  const arrivals = steps.filter(({ before, state }) => !states.includes(before) && states.includes(state))
  return t(arrivals.length > 1 ? 'machine.times' : 'machine.at', { s: secondsText, count: arrivals.length })
}

function StateBox(props: BoxProps): ReactNode {
  const { box, chart, steps, layout, texts, onOpen } = props
  const words = useWords('machine')
  const { kind, states } = box
  const lastVisit = steps.findLast(({ state }) => states.includes(state))
  const isStart = states.includes(initialLeafState(chart, ROOT_STATE))
  const isCurrent = lastVisit !== undefined && lastVisit === steps.at(-1)
  // A group lists its states, with the visited ones underlined, if it has room. Otherwise it shows a summary.
  const hasRoomForList = layout.groupsListingStates.has(box.id)
  const stateList = states.map((state, i) => (
    <Fragment key={state}>
      {i > 0 ? STATE_SEPARATOR : null}
      {steps.some((step) => step.state === state) ? <u>{stateText(words, state)}</u> : stateText(words, state)}
    </Fragment>
  ))
  const summary = lastVisit ? stateText(words, lastVisit.state) : words.t('machine.count', { count: states.length })
  const content = (
    <>
      <b>{texts.name(box)}</b>
      {kind === 'state' ? null : <span>{hasRoomForList ? stateList : summary}</span>}
      <span className={styles.time}>
        <Footnote {...props} />
      </span>
    </>
  )
  const attributes = {
    className: styles.box,
    style: styleOf(layout.rects.get(box.id) as Rect),
    'data-chart-state': states.join(' '),
    'data-taken': lastVisit !== undefined || (isStart && steps.length > 0) || undefined,
    children: content,
    'aria-current': isCurrent || undefined,
  }
  const definition = chart.picture.states.find(({ path }) => path === states[0])
  if (kind === 'state')
    return (
      <div {...attributes} data-kind={definition?.kind} data-tip={stateMeaning(words, chart.kind, states[0] ?? '')} />
    )
  return (
    <button type="button" {...attributes} data-kind="group" onClick={() => onOpen(kind === 'fold' ? box.id : null)} />
  )
}

/** A dot travels along the arrow of the `last` step. Its `key` restarts that CSS animation at each new step. */
function Arrows({ lines, size, last }: { lines: readonly MarkedLine[]; size: Size; last: MachineStep | undefined }) {
  const markerIdPrefix = useId()
  const lastLine = lines.find(({ role }) => role === 'last')
  return (
    <svg {...size} aria-hidden="true" data-picture>
      <defs>
        {Object.entries(ARROWHEAD_PX).map(([role, px]) => (
          <marker key={role} id={`${markerIdPrefix}${role}`} {...ARROWHEAD_MARKER} markerWidth={px} markerHeight={px}>
            <path className={styles.head} data-role={role} d="M0 0.5L8 4L0 7.5z" />
          </marker>
        ))}
      </defs>
      {lines.map((line) => (
        <path
          key={keyOf(line.arrow)}
          className={styles.arrow}
          data-role={line.role}
          d={pathOf(line)}
          markerEnd={`url(#${markerIdPrefix}${line.role})`}
        />
      ))}
      {lastLine && last ? (
        <circle key={last.ordinal} className={styles.dot} style={{ offsetPath: `path('${pathOf(lastLine)}')` }} />
      ) : null}
    </svg>
  )
}

function SizedChart({ width, height, ...props }: PictureProps & Size) {
  const { chart, drawing, steps } = props
  const words = useWords()
  const texts = useMemo(() => chartTexts(words, chart), [words, chart])
  const layout = useMemo(() => layOutChart(drawing, { width, height }, texts), [drawing, width, height, texts])
  const lines = useMemo(() => {
    // A machine's first step has no state `before` and no event of its own, so its arrow is labelled `recover`.
    const labelOf = ({ before, event }: MachineStep): string => eventText(words, before ? event : 'recover')
    return markedLines(chart, drawing, layout, steps, labelOf)
  }, [chart, drawing, layout, steps, words])
  return (
    <>
      {[...layout.titles].map(([frameId, title]) => (
        <Fragment key={frameId}>
          <div className={styles.frame} style={styleOf(layout.rects.get(frameId) as Rect)} />
          <span className={styles.title} style={styleOf(title)}>
            {title.lines}
          </span>
        </Fragment>
      ))}
      <Arrows lines={lines} size={layout.size} last={steps.at(-1)} />
      {drawing.boxes.map((box) => (
        <StateBox key={box.id} {...props} box={box} layout={layout} texts={texts} />
      ))}
      {lines.map(({ arrow, label, role }) =>
        label ? (
          <span key={keyOf(arrow)} className={styles.label} data-role={role} style={styleOf(label)} aria-hidden>
            {label.lines.join('\n')}
          </span>
        ) : null,
      )}
    </>
  )
}

export function ChartPicture(props: PictureProps): ReactNode {
  const words = useWords('machine')
  const area = useRef<HTMLElement>(null)
  const size = useSize(area)
  const state = props.steps.at(-1)?.state
  const currentStateText = state ? words.t('machine.now', { state: stateText(words, state) }) : words.t('machine.gone')
  const label = words.t('machine.chart', {
    name: props.name,
    count: allLeafStates(props.chart).length,
    now: currentStateText,
  })
  return (
    <figure ref={area} className={styles.figure} aria-label={label} data-chart>
      {size.width > 0 ? <SizedChart {...props} {...size} /> : null}
    </figure>
  )
}
