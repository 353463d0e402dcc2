/** What the drawing of Flow's sheet needs to know, and the geometry that its parts share. */
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { sameJson } from '#base/json.ts'
import { type TaskBar, taskBarsOf } from '#views/flow/bars.ts'
import { hasCrashedInLoop } from '#views/flow/crashLoops.ts'
import { bottomOf, firstRecordOf, type FlowSheet } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import type { MomentWords } from '#views/moment/moment.ts'
import type { Cursor } from '#facts/settings/view.ts'
import type { OwnerColor } from '../widgets/useOwnerColor.ts'
import type { Lane, Lanes } from './lanes.ts'

export interface Scene {
  readonly sheet: FlowSheet
  /** The bars in view. */
  readonly bars: readonly TaskBar[]
  readonly lanes: Lanes
  readonly words: MomentWords
  readonly colorOf: OwnerColor
  readonly width: number
  /** How far the hosts are scrolled sideways. */
  readonly scrollX: number
  /** Nothing after this is drawn. While a row is animated, it is at the end of that row. */
  readonly known: Cursor
  /** The present, and the part of the sheet that is in view. */
  readonly nowY: number
  readonly topY: number
  readonly bottomY: number
  readonly selected: FlowRow | undefined
  /** The rows up to this record fade: they belong to a lesson's earlier parts, or precede the last action. */
  readonly earlierUntil?: number
  /** A lesson hides the rows up to this record. */
  readonly hiddenUntil?: number
}

/** What goes on reaches at least this far beyond the view, so that the sheet can move without being drawn again. */
const OVERHANG_PX = 200
/** An arrow lies below its label, this far above the lower end of its row. */
const ARROW_ABOVE_END_PX = { minor: 3, other: 7 }
/** A launch is sent at most so many rows after the master has accepted its task. */
const LAUNCH_SEARCH_ROWS = 30

export const arrowY = (row: FlowRow): number => bottomOf(row) - ARROW_ABOVE_END_PX[row.isMinor ? 'minor' : 'other']

/** These ends move in large steps, so that most frames change no bar and no lifeline. */
export const aboveView = ({ topY }: Scene): number => Math.floor(topY / OVERHANG_PX - 1) * OVERHANG_PX
export const belowView = ({ nowY, bottomY }: Scene): number =>
  Math.ceil(Math.max(nowY, bottomY) / OVERHANG_PX + 1) * OVERHANG_PX

const SHAPES = new WeakMap<Element, unknown>()

/** Whether an element was last drawn for other shapes. Comparing them is cheaper than setting its attributes. */
export function hasChanged(element: Element, shapes: unknown): boolean {
  const isSame = sameJson(SHAPES.get(element), shapes)
  SHAPES.set(element, shapes)
  return !isSame
}

/** The left edge of a lane's box on the screen. */
export function leftOf({ lanes, scrollX }: Pick<Scene, 'lanes' | 'scrollX'>, lane: Lane): number {
  return lane.kind !== 'agent' && lanes.isSticky ? lane.left : lane.left - scrollX
}

/** A host that is scrolled behind the master has its lifeline at that edge. A phone has no lane for the user. */
export function lifelineX(scene: Scene, id: string): number {
  const lane = scene.lanes.byId.get(id)
  return lane ? visibleX(scene, lane, lane.width / 2) : 0
}

export function visibleX(scene: Scene, lane: Lane, offset: number): number {
  const x = leftOf(scene, lane) + offset
  return lane.kind === 'agent' && scene.lanes.isSticky ? Math.max(scene.lanes.hostsLeft, x) : x
}

/** The row of the launch that begins a bar, if it has one. */
function launchRowOf({ rows }: FlowSheet, before: number, { task }: TaskBar): FlowRow | undefined {
  const candidates = rows.slice(Math.max(0, before - LAUNCH_SEARCH_ROWS), before + LAUNCH_SEARCH_ROWS)
  return candidates.find(
    ({ kind, framework, last, tasks }) =>
      kind === 'launch' && framework === task.framework && last > task.acceptOrdinal && tasks.includes(task.id),
  )
}

/** A bar begins at the arrow of its launch. */
export function barTop(sheet: FlowSheet, bar: TaskBar): number {
  const isFirstBar = bar.from === bar.task.steps[0]?.ordinal
  const launch =
    isFirstBar &&
    launchRowOf(
      sheet,
      sheet.lastIndex((row) => firstRecordOf(row) <= bar.from),
      bar,
    )
  return launch ? arrowY(launch) : markY(sheet, bar.from)
}

/** The row whose messages are under way at a record, if any. */
export function rowDuring(sheet: FlowSheet, ordinal: number): FlowRow | undefined {
  const row = sheet.rows[sheet.lastIndex((one) => firstRecordOf(one) <= ordinal)]
  return row && ordinal <= row.stop ? row : undefined
}

/** Where a record is marked on a lane: at the arrow of the row during which it happens, or else at its time. */
export function markY(sheet: FlowSheet, ordinal: number): number {
  const row = rowDuring(sheet, ordinal)
  return row ? arrowY(row) : sheet.yOfRecord(ordinal)
}

/**
 * The record at whose place a task's bar changes. One row stands for several tasks that become healthy, although the
 * first of them may already have caused the next row. All their bars change at that one row.
 */
export function drawnChangeOf(sheet: FlowSheet, taskId: string, ordinal: number): number {
  const sinceMs = sheet.run.timeOf(ordinal) - IN_FLIGHT_MS
  for (let index = sheet.lastIndex((row) => firstRecordOf(row) <= ordinal); index >= 0; index -= 1) {
    const row = sheet.rows[index] as FlowRow
    if (sheet.run.timeOf(row.stop) < sinceMs) break
    if (row.kind === 'healthy' && row.tasks.includes(taskId)) return firstRecordOf(row)
  }
  return ordinal
}

export function barsInView(view: Pick<Scene, 'sheet' | 'lanes' | 'known' | 'topY' | 'nowY'>): readonly TaskBar[] {
  const { sheet, lanes, known, topY, nowY } = view
  const oldest = sheet.rows[sheet.lastIndex((row) => bottomOf(row) < topY) - 1]?.records[0] ?? -1
  return taskBarsOf(sheet.run).filter(
    (bar) =>
      bar.to >= oldest &&
      bar.from <= known.ordinal &&
      lanes.byId.has(bar.task.agent) &&
      (bar.to > known.ordinal || markY(sheet, bar.to) > topY) &&
      barTop(sheet, bar) <= nowY &&
      !hasCrashedInLoop(sheet.run, bar.task, known.ordinal),
  )
}
