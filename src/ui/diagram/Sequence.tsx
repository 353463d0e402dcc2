/**
 * The frame of a sequence diagram, for a simulated run or an imported log. It has the lane headers on top, and under
 * them a scrolling list of chapters (episodes, such as a launch), of which the open one shows its messages.
 *
 * A program (the master, an agent, a scheduler) has one lane for each of its components. A column is a lifeline on the
 * screen; where the width is short, several lanes or even several programs share one.
 */
import type { Lane } from '#derive/diagram/types.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { type CSSProperties, type ReactNode, useMemo, useRef } from 'react'
import { useWords } from '../widgets/context.ts'
import { useSize } from '../widgets/useSize.ts'
import { Chapters, type ChaptersProps } from './Chapters.tsx'
import { type Column, fitColumns, lifelineLeft, NARROW_PX } from './columns.ts'
import { LOW_DIAGRAM_PX, ROOM_PX, roomPxOf } from './contents/placeCard.ts'
import styles from './diagram.module.css'
import headStyles from './heads.module.css'
import { LaneHeaders, type LaneHeadersProps } from './LaneHeaders.tsx'
import { Rows, type RowsProps } from './Rows.tsx'
import { focusRowsOnArrowKey } from './useRowEvents.ts'

// Constant defaults, so that `useMemo` does not see a new object on each render.
const NO_LANES = [] as const
const NOT_FOLDED = {}
/** Neither a chapter's line nor a row is lower. */
const MIN_LINE_PX = 26

interface SequenceProps<C> extends ChaptersProps<C> {
  /** What a screen reader calls the diagram. */
  readonly name: string
  readonly lanes: readonly Lane[]
  /** By program: true puts all its lanes into one column, false unfolds them. */
  readonly folded?: Readonly<Record<string, boolean>>
  readonly headers: Omit<LaneHeadersProps, 'columns' | 'colorOf'>
  /** Null if no chapter is open. */
  readonly rows: Omit<RowsProps, 'title' | 'columns' | 'colorOf' | 'downSince' | 'area' | 'height' | 'isLow'> | null
  /** Whether single messages are shown, with a column of times (the gutter), rather than a summary (the Overview). */
  readonly isDetailed?: boolean
  /** Whether the rows have phases, which the gutter names. */
  readonly isOverview?: boolean
  /** For an exported image: its width. It is then as high as its rows, and nothing scrolls. */
  readonly fixedWidth?: number | undefined
  /** Width at the right that the lanes leave free. */
  readonly asidePx?: number
  readonly isBusy?: boolean | undefined
  /** Rendered below the chapters. */
  readonly children?: ReactNode
}

export function Sequence<C extends Chapter>(props: SequenceProps<C>): ReactNode {
  const { name, lanes, folded = NOT_FOLDED, headers, rows, isDetailed = false, fixedWidth, isBusy, children } = props
  const { isOverview = false } = props
  const { t } = useWords('overview')
  const area = useRef<HTMLDivElement>(null)
  const size = useSize(area)
  const section = useRef<HTMLElement>(null)
  const isLow = useSize(section).height < LOW_DIAGRAM_PX && fixedWidth === undefined
  const room = rows?.contents ? { index: rows.contents.index, px: roomPxOf(rows.contents.room, isLow) } : undefined
  // The list's end keeps the greatest room, or its scroll position would jump when less is needed.
  const areaStyle = { '--room': `${room ? ROOM_PX.tall : 0}px` } as CSSProperties
  const width = fixedWidth ?? Math.max(0, size.width - (props.asidePx ?? 0))
  // `subjects` are the lanes that a lesson points at. They keep a column of their own.
  const highlighted = headers.subjects ?? NO_LANES
  const hasGutter = isDetailed || isOverview
  const layout = useMemo(
    () => fitColumns(lanes, { width, hasGutter, folded, highlighted }),
    [lanes, width, hasGutter, folded, highlighted],
  )
  const { colorOf } = props
  const title = props.chapters.find(({ id }) => id === props.open)?.label ?? t('title')
  /** The index of the trace record at which the column's program went down; undefined if it is up. */
  const downSince = (column: Column): number | undefined => {
    const header = layout.heads.find((candidate) => candidate.columns.includes(column))
    return header && headers.statusOf(header.lane, header.kind).downSince
  }
  const linesInView = Math.max(1, Math.ceil(size.height / MIN_LINE_PX) - (rows?.target.from ?? 0))
  // `Rows` scrolls to its `target` rows whenever their key changes. Another chapter or size must scroll again too.
  const scrollKey = `${props.open} ${rows?.target.key} ${rows?.contents?.key} ${width} ${size.height}`
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrow keys focus the rows
    <section
      ref={section}
      className={styles.diagram}
      style={fixedWidth === undefined ? undefined : { width }}
      aria-label={name}
      aria-busy={isBusy || width === 0}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- takes the focus when a dialog closes
      tabIndex={0}
      onKeyDown={focusRowsOnArrowKey}
      data-diagram
      // The load benchmark waits for this attribute.
      data-overview={!isDetailed || undefined}
      data-narrow={width < NARROW_PX || undefined}
      data-export={fixedWidth === undefined ? undefined : ''}
    >
      <LaneHeaders {...headers} columns={layout} colorOf={colorOf} />
      <div className={styles.area} style={{ ...areaStyle, background: lifelinesBehind(layout.all) }} ref={area}>
        <Chapters {...props} linesInView={linesInView}>
          {rows && width > 0 ? (
            <Rows
              {...rows}
              {...{ title, columns: layout, colorOf, downSince, area, isLow, isOverview }}
              target={{ ...rows.target, key: scrollKey, room }}
              height={size.height}
            />
          ) : null}
          {isDetailed && rows?.body.count === 0 ? <p className={styles.quiet}>{t('diagram.noRows')}</p> : null}
        </Chapters>
      </div>
      {props.chapters.length === 0 && !isBusy && fixedWidth === undefined ? <HowToBegin /> : null}
      {children}
    </section>
  )
}

function HowToBegin(): ReactNode {
  const { t } = useWords('premises')
  return <p className={headStyles.begin}>{t('begin')}</p>
}

/** A background with the lifelines, so that they also run where no row is. */
function lifelinesBehind(columns: readonly Column[]): string {
  const line = 'linear-gradient(var(--lifeline), var(--lifeline))'
  const layers = columns.map((column) => `${line} ${lifelineLeft(column)}px 0 / 1px 256px repeat-y local`)
  return [...layers, 'var(--canvas)'].join(', ')
}
