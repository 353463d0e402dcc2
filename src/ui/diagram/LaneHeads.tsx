/** The sticky lane heads with name and state, and the agents' names above the columns of the gutter. */
import { sameJson } from '#base/json.ts'
import type { LaneState } from '#derive/diagram/laneState.ts'
import type { Layout } from '#derive/diagram/layout.ts'
import { type CSSProperties, memo, type ReactNode, type Ref } from 'react'
import { estimatedWidth } from '../widgets/textWidth.ts'
import { BOLD, type HeadPlace, headPlaces, PADDING_PX } from './headPlaces.ts'
import styles from './oldHeads.module.css'
import tones from './tones.module.css'
import type { DiagramProps, PagePosition } from './types.ts'

interface Props {
  readonly layout: Layout
  readonly states: readonly LaneState[]
  readonly words: DiagramProps['words']
  /** Virtual ms whose state changes are highlighted as new. */
  readonly fresh: number
  readonly onMenu: DiagramProps['onLaneMenu']
  readonly onSelect: DiagramProps['onSelectLane']
  readonly row: Ref<HTMLDivElement>
  readonly beyond: number
  /** Whether the whole width of the diagram is in view. */
  readonly isWhole: boolean
  readonly onMore: () => void
}

/** Lanes of one name, such as the drivers of several frameworks, get their detail. */
function namesOf(states: readonly LaneState[], words: Props['words']): readonly string[] {
  const names = states.map(({ lane }) => words.laneName(lane))
  return states.map(({ lane }, i) => {
    const name = names[i] as string
    return names.indexOf(name) === names.lastIndexOf(name) ? name : `${words.laneDetail(lane)} ${name}`.trim()
  })
}

function Heads({ layout, states, words, fresh, onMenu, onSelect, row, beyond, isWhole, onMore }: Props) {
  const narrow = layout.form === 'narrow'
  const names = namesOf(states, words)
  const places = headPlaces(layout, states, names)
  const isStaggered = places.some(({ line }) => line !== undefined)
  return (
    <>
      <div className={styles.heads} data-close={layout.isTight || undefined} data-staggered={isStaggered || undefined}>
        <div className={styles.row} ref={row}>
          {narrow ? null : <span className={styles.axis}>{words.timeAxis}</span>}
          {states.map((state, i) => (
            <LaneHead
              key={state.lane.id}
              state={state}
              name={names[i] as string}
              {...(places[i] as HeadPlace)}
              narrow={narrow}
              isTight={layout.isTight}
              words={words}
              isNew={state.since >= 0 && state.since === fresh}
              isBeyond={i >= states.length - beyond}
              onMenu={onMenu}
              onSelect={onSelect}
            />
          ))}
          {layout.gutter && !narrow ? <Columns gutter={layout.gutter} words={words} /> : null}
          {narrow && isWhole ? (
            <span className={styles.margin} style={{ left: layout.marginLeft }}>
              {words.messages}
            </span>
          ) : null}
        </div>
      </div>
      {beyond > 0 ? (
        <button
          type="button"
          className={styles.more}
          aria-label={words.moreLanes(beyond)}
          data-tip={words.moreLanes(beyond)}
          onClick={onMore}
        >
          +{beyond} ›
        </button>
      ) : null}
    </>
  )
}

/** Rendered again only if visible props changed; the callbacks are recreated in each frame but stay equivalent. */
export const LaneHeads = memo(
  Heads,
  (a, b) =>
    a.layout === b.layout &&
    a.states === b.states &&
    a.words === b.words &&
    a.fresh === b.fresh &&
    a.beyond === b.beyond,
)

/** Width of the bead, the gap and the padding of a lane's name, for large and small type. */
const BEAD_PX = 20
const SMALL_BEAD_PX = 18
/** Padding of the state pill. The width of Latin letters is overestimated, that of Chinese characters is not. */
const PILL_PX = { latin: 6, wide: 16 }

/** The first of a state's texts that fits. Empty rather than truncated. */
function fittingState(texts: readonly string[], room: number): string {
  return texts.find((text) => estimatedWidth(text) + PILL_PX[/[⺀-￿]/.test(text) ? 'wide' : 'latin'] <= room) ?? ''
}

/** Lets a name such as `ExecutorProcess` wrap between its words. */
function breakable(name: string): ReactNode {
  const [, first, rest] = /^(.*[a-z])([A-Z].*)$/.exec(name) ?? []
  return first === undefined ? name : [first, <wbr key="break" />, rest]
}

interface HeadProps extends HeadPlace {
  readonly state: LaneState
  readonly name: string
  readonly narrow: boolean
  /** Whether names are placed below their beads. */
  readonly isTight: boolean
  readonly words: DiagramProps['words']
  readonly isNew: boolean
  /** Whether the lane is beyond the right edge and reached through the button there. */
  readonly isBeyond: boolean
  readonly onMenu: DiagramProps['onLaneMenu']
  readonly onSelect: DiagramProps['onSelectLane']
}

const VISIBLE = ['name', 'x', 'room', 'line', 'narrow', 'isTight', 'words', 'isNew', 'isBeyond'] as const

/** A record changes at most a few of the heads, of which a large cluster has dozens. */
const LaneHead = memo(Head, (a, b) => VISIBLE.every((key) => a[key] === b[key]) && sameJson(a.state, b.state))

function Head({ state, name, x, room, line, narrow, isTight, words, isNew, isBeyond, onMenu, onSelect }: HeadProps) {
  const { lane } = state
  const beadPx = isTight ? PADDING_PX : BEAD_PX
  const texts = words.laneState(state)
  const [shown = ''] = texts
  // The number that distinguishes similar lanes, such as agents, is never truncated.
  const number = /[-\s]?\d+$/.exec(name)?.[0] ?? ''
  // A long host name may need both lines; the state is then only part of the button's accessible name.
  const wraps = narrow || estimatedWidth(name) * BOLD + (isTight ? PADDING_PX : SMALL_BEAD_PX) > room
  const brief = wraps ? '' : fittingState(texts, room)
  const mood = state.isDown ? 'down' : state.alive === 0 && state.state === null ? 'unborn' : isNew ? 'new' : undefined
  return (
    <button
      type="button"
      className={`${styles.laneHead} ${tones[lane.color]}`}
      data-lane={lane.id}
      data-down={state.isDown || undefined}
      data-tight={narrow || undefined}
      data-line={line}
      data-long={(!narrow && estimatedWidth(name) + beadPx > room) || undefined}
      data-beyond={isBeyond || undefined}
      style={{ left: x, maxWidth: room, '--x': `${x}px` } as CSSProperties}
      title={`${name}: ${shown}`}
      aria-haspopup="menu"
      aria-label={shown === '' ? words.laneMenu(lane) : `${words.laneMenu(lane)}, ${shown}`}
      onClick={(event) => {
        if (event.shiftKey) onSelect?.(lane, true)
        else onMenu(lane, placeOf(event.currentTarget))
      }}
      onContextMenu={(event) => {
        event.preventDefault()
        onMenu(lane, placeOf(event.currentTarget))
      }}
    >
      <span className={styles.title}>
        <span className={styles.bead} />
        {wraps ? (
          <span className={styles.wrapped}>{breakable(name)}</span>
        ) : (
          <span className={styles.whole}>
            <span className={styles.laneName}>{name.slice(0, name.length - number.length)}</span>
            {number}
          </span>
        )}
      </span>
      {brief !== '' ? (
        <span
          key={isNew ? state.since : 'old'}
          className={styles.pill}
          data-state={mood}
          data-tight={estimatedWidth(brief) + PILL_PX.wide > room || undefined}
        >
          {brief}
        </span>
      ) : null}
    </button>
  )
}

function Columns({
  gutter,
  words,
}: {
  readonly gutter: NonNullable<Layout['gutter']>
  readonly words: DiagramProps['words']
}) {
  const first = gutter.columns[0]
  const last = gutter.columns.at(-1)
  if (!first || !last) return null
  // Names alternate between two lines. If they are too long for that, pointing at a bar names its agent.
  const areNamed = gutter.columns.every(({ agent }) => estimatedWidth(agent ?? '') <= 2 * gutter.pitch)
  return (
    <>
      <span className={styles.columns} style={{ left: (first.x + last.x) / 2 }}>
        {words.offers}
      </span>
      {(areNamed ? gutter.columns : []).map(({ agent, x }, k) => (
        <span key={agent ?? ''} className={styles.column} style={{ left: x }} data-lower={k % 2 === 1 || undefined}>
          {agent ?? '…'}
        </span>
      ))}
    </>
  )
}

function placeOf(element: HTMLElement): PagePosition {
  const { left, top, width, height } = element.getBoundingClientRect()
  return { left, top, width, height }
}
