/** Lays out and draws the visible rows of the sequence diagram. React owns the `<svg>`, D3 all inside it (ADR 0004). */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { DiagramBody, DiagramRow, Lane } from '#derive/diagram/types.ts'
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from 'react'
import { useWords } from '../widgets/context.ts'
import { textMeasurer } from '../widgets/textWidth.ts'
import { drawRows, type Scene } from './drawRows.ts'
import type { DiagramWords } from './lanes.ts'
import { layoutRows, type RowLayoutContext } from './rowStack.ts'
import styles from './rows.module.css'
import { type RowHandlers, useRowEvents } from './useRowEvents.ts'
import { type ScrollTarget, useRowWindow } from './useRowWindow.ts'
import { useScrolling } from './useScrolling.ts'

export interface RowsProps
  extends Omit<Scene, 'layout' | 'first' | 'nameOf'>, Pick<RowLayoutContext, 'times' | 'fromMs'>, RowHandlers {
  readonly title: string
  readonly body: Pick<DiagramBody, 'count' | 'slice'>
  readonly target: ScrollTarget
  /** The user's bookmarks in this chapter. */
  readonly markers?: readonly { readonly ordinal: number; readonly name: string }[] | undefined
  /** The element that scrolls, and its height. */
  readonly area: RefObject<HTMLElement | null>
  readonly height: number
}

export function Rows(props: RowsProps): ReactNode {
  const { title, body, target, markers = [], area, height, times, fromMs, ...scene } = props
  const svg = useRef<SVGSVGElement>(null)
  const words = useWords(OVERVIEW_TEXTS)
  const { columns } = scene
  const rowWindow = useRowWindow(body.count, height, target)
  const { first, end, above, below } = rowWindow
  const rows = body.slice(first, end)
  // A marker is drawn under this row. An ordinal is the index of a trace record.
  const lastRowCompleteAt = (ordinal: number) => {
    const mayBeBelowWindow = end < body.count && ordinal > (rows.at(-1)?.completeOrdinal ?? 0)
    return mayBeBelowWindow ? null : rows.findLast(({ completeOrdinal }) => completeOrdinal <= ordinal)
  }
  const layout = layoutRows(rows, {
    columns,
    times,
    fromMs,
    widthOf: textMeasurer('600 13px'),
    plainWidthOf: textMeasurer('500 13px'),
    smallWidthOf: textMeasurer('600 12px'),
    timeText: (ms) => words.t('time.s', { s: times === 'all' ? words.seconds(ms) : words.number(ms / 1000, 0) }),
    markersAfter: (row) => markers.filter(({ ordinal }) => lastRowCompleteAt(ordinal) === row).map(({ name }) => name),
  })
  useLayoutEffect(() => {
    const lanes = columns.all.flatMap((column) => column.lanes)
    if (svg.current) drawRows(svg.current, { ...scene, layout, first, nameOf: (row) => rowName(words, lanes, row) })
  })
  const events = useRowEvents(scene)
  useScrolling({ area, svg, layout, rows: rowWindow, target })
  return (
    <svg
      ref={svg}
      {...events}
      className={styles.rows}
      style={{ marginTop: above, marginBottom: below }}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a drawing cannot be a fieldset
      role="group"
      aria-label={words.t('messages', { title })}
    />
  )
}

/** Reads out a row's arrows (`hops`) and states (`marks`): `Marathon to Master: accepts, task staging`. */
function rowName(words: DiagramWords, lanes: readonly Lane[], row: DiagramRow): string {
  const laneName = (id: string): string => {
    const lane = lanes.find((candidate) => candidate.id === id)
    const hasSiblingLanes = lanes.some((other) => other !== lane && other.program === lane?.program)
    return lane && hasSiblingLanes ? `${lane.programName} (${lane.name})` : (lane?.programName ?? id)
  }
  const { hops, label, remark, marks = [], repeat } = row
  const [from, to] = [hops[0]?.from, hops.at(-1)?.to]
  return words.series(
    [
      from && to ? words.t('row', { from: laneName(from), to: laneName(to), label }) : label,
      remark ?? '',
      hops.some(({ fate }) => fate === 'sent') ? words.t('row.inFlight') : '',
      ...marks.map(({ of: machineName, state }) => `${machineName} ${state}`),
      repeat?.label ?? '',
    ].filter((part) => part !== ''),
  )
}
