/**
 * Lays out one resource (`measure`) of one agent as a bar: `[/web][/web][/db × 9][executors][offered]   [reserved]`.
 * Tasks are grouped by `owner` (their app or framework) and version. A task's `marks` give its health, its version, and
 * any discrepancy with the master's view.
 */
import type { AgentView, NamedAmounts, Usage } from '#derive/cluster/agents.ts'
import type { Measure } from '#derive/cluster/amounts.ts'
import { taskMarksAt, type TaskMarks, type TaskView } from '#derive/cluster/tasks.ts'
import { ownerKey, type Owner } from '#derive/trace/owners.ts'
import { amountText } from '#derive/text/amounts.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { groups, range, sum } from 'd3'
import { frameworkName } from '../../../widgets/names.ts'
import { textWidth } from '../../../widgets/textWidth.ts'
import { nonZeroAmountsText, ownerName, taskRemarks, taskStateLabel } from './clusterText.ts'
import type { ClusterView } from './model.ts'
import type { Box, Rect } from './scene.ts'

export interface Bar {
  readonly key: string
  readonly measure: Measure
  /** From an amount to x. */
  readonly scale: (amount: number) => number
  readonly y: number
  readonly height: number
}

/** Bars thinner than this, in px, have no labels, and their blocks are not buttons. */
const LABELLED_HEIGHT = 20
/** Narrower tasks of one owner are drawn as one block. */
const MIN_BLOCK_PX = 4
/** Width of a bold text relative to a normal one. */
const BOLD_WIDTH_FACTOR = 1.1
const MAX_ABBREVIATION = 16
const GAP = 1.5
const LABEL_PADDING = 4
const OVERLAY_HEIGHT = 16
const ROUNDING_ERROR = 0.0005

export function agentBar(view: ClusterView, bar: Bar, agent: AgentView): Box[] {
  const tasks = view.tasksOf(agent).filter(({ amounts }) => amounts[bar.measure] > 0)
  const taskGroups = groups(tasks, (task) => `${ownerKey(task.owner)} ${taskMarksAt(view.moment, task).version}`)
  const placed = endToEnd(taskGroups, ([, group]) => sumOfTaskAmounts(group, bar))
  const blocks = placed.flatMap(({ item: [, group], from }) => groupBoxes(view, bar, group, from))
  const taskAmount = placed.at(-1)?.to ?? 0
  const executorAmount = agent.used[bar.measure] - taskAmount
  if (executorAmount > ROUNDING_ERROR) {
    const tip = view.words.t('executors', { amount: amountText(view.words, bar.measure, executorAmount) })
    const rect = barSegment(bar, taskAmount, executorAmount)
    blocks.push({ key: `${bar.key} executors`, ...rect, variant: 'faded', color: view.color(null), tip })
  }
  return [...backgroundTrack(bar, agent), ...blocks, ...unusedBoxes(view, bar, agent, taskAmount)]
}

/** A bar of many agents together: one block for each framework. */
export function summedBar(view: ClusterView, bar: Bar, usage: Usage): Box[] {
  const blocks = stackParts(usage.usedBy, bar.measure).map(({ name: framework, amount, from }): Box => {
    const tip = `${frameworkName(framework)}${view.words.colon}${amountText(view.words, bar.measure, amount)}`
    const color = view.color({ framework, app: null })
    return { key: `${bar.key} ${framework}`, ...barSegment(bar, from, amount), variant: 'solid', color, tip }
  })
  return [...backgroundTrack(bar, usage), ...blocks, ...unusedBoxes(view, bar, usage)]
}

/** A group as one merged block if its tasks are too narrow to tell apart, else as a block for each task. */
function groupBoxes(view: ClusterView, bar: Bar, tasks: readonly TaskView[], start: number): Box[] {
  const merged = mergedBox(view, bar, tasks, start)
  if (tasks.length > 1 && merged.width < tasks.length * MIN_BLOCK_PX) return [merged]
  const placed = endToEnd(tasks, ({ amounts }) => amounts[bar.measure], start)
  const boxes = placed.map(({ item, from }) => taskBox(view, bar, item, from))
  const { version } = taskMarksAt(view.moment, tasks[0] as TaskView)
  // A label identifies the group if it is not abbreviated and, during an upgrade, names the version.
  const identifiesGroup = ({ label }: Box): boolean =>
    label !== undefined && !label.endsWith('…') && (!version || label.includes(view.words.t(`version.${version}`)))
  return boxes.some(identifiesGroup) ? boxes : withOverlayLabel(boxes, merged)
}

/** The position of an amount in a bar that holds `total`. A larger amount stays at the bar's end. */
export function barScale(total: number | undefined, [left, right]: readonly [number, number]): Bar['scale'] {
  return (amount) => left + (right - left) * Math.max(0, Math.min(1, amount / (total || 1)))
}

/** Returns the rectangle of the part of a bar that starts at the amount `from`. */
export function barSegment({ scale, y, height }: Omit<Bar, 'key' | 'measure'>, from: number, amount: number): Rect {
  const width = scale(from + amount) - scale(from)
  return { x: scale(from), y, width: Math.max(1, width - (width > MIN_BLOCK_PX ? GAP : 0)), height }
}

/** Lays items end to end from `start`: the amounts 2 and 3 give the ranges 0 to 2 and 2 to 5. */
export function endToEnd<T>(items: readonly T[], amountOf: (item: T) => number, start = 0) {
  const placed: { item: T; from: number; to: number }[] = []
  for (const item of items) {
    const from = placed.at(-1)?.to ?? start
    placed.push({ item, from, to: from + amountOf(item) })
  }
  return placed
}

const labelWidth = (text: string): number => textWidth(text) * BOLD_WIDTH_FACTOR + LABEL_PADDING

/** The first of the texts that fits into a block. */
export function firstTextThatFits(texts: readonly string[], { width, height }: Rect): string | undefined {
  return height < LABELLED_HEIGHT ? undefined : texts.find((text) => labelWidth(text) <= width)
}

/** Ever shorter forms of a name: `/shop/cart`, `cart`, `car…`. An abbreviation keeps at least three letters. */
function shortForms(name: string): string[] {
  const last = name.slice(name.lastIndexOf('/') + 1)
  const lengths = range(Math.min(last.length - 1, MAX_ABBREVIATION), 2, -1)
  return [name, last, ...lengths.map((length) => `${last.slice(0, length)}…`)]
}

export function isDimmed({ highlight }: ClusterView, owner: Owner): boolean {
  return highlight.owner !== null && !isHighlighted(highlight.owner, owner)
}

/** The key of an owner's waiting instance in the picture. A new task's block is animated from there. */
export function waitingKey(owner: Owner, measure: Measure): string {
  return `waiting ${ownerKey(owner)} ${measure}`
}

/** As in the timeline, a task that counts as serving is solid, and other tasks are pale. */
function variantOf(state: string, { isServing }: TaskMarks): Box['variant'] {
  if (state === 'TASK_STAGING' || state === 'TASK_STARTING') return 'pending'
  return isServing ? 'solid' : 'faded'
}

export function sumOfTaskAmounts(tasks: readonly TaskView[], { measure }: Bar): number {
  return sum(tasks, ({ amounts }) => amounts[measure])
}

function taskBox(view: ClusterView, bar: Bar, task: TaskView, from: number): Box {
  const { words, highlight } = view
  const { id, owner, state, amounts } = task
  const marks = taskMarksAt(view.moment, task)
  const [name, remarks] = [ownerName(owner), taskRemarks(words, state, marks)]
  const rect = barSegment(bar, from, amounts[bar.measure])
  const isReallyRunning = state === 'TASK_RUNNING' && !marks.isStopping && marks.discrepancy !== 'dead'
  const stateLabel = isReallyRunning ? [taskStateLabel(words, state)] : []
  const description = words.series([name, ...stateLabel, ...remarks, nonZeroAmountsText(words, amounts)])
  const namesWithRemarks = [words.series([name, ...remarks]), words.series([name, ...remarks.slice(0, 1)])]
  return {
    key: `${bar.key} ${ownerKey(owner)} ${id}`,
    ...rect,
    variant: variantOf(state, marks),
    color: view.color(owner),
    label: firstTextThatFits([...namesWithRemarks, ...shortForms(name)], rect),
    tip: description,
    name: bar.height < LABELLED_HEIGHT ? undefined : description,
    target: { kind: 'task', task: id, owner },
    isSelected: highlight.task === id,
    isDimmed: isDimmed(view, owner),
    isTrouble: marks.health === 'unhealthy' || marks.discrepancy === 'dead' || marks.discrepancy === 'stillRunning',
    origin: waitingKey(owner, bar.measure),
  }
}

/** One block for a group (the tasks of one owner and version), labelled like “/web × 3”. */
function mergedBox(view: ClusterView, bar: Bar, tasks: readonly TaskView[], from: number): Box {
  const { words } = view
  const typical = tasks.find((task) => taskMarksAt(view.moment, task).isServing) ?? (tasks[0] as TaskView)
  const { owner } = typical
  const marks = taskMarksAt(view.moment, typical)
  const rect = barSegment(bar, from, sumOfTaskAmounts(tasks, bar))
  const instances = new Set(tasks.map(({ id }) => parsePodTaskId(id)?.instance ?? id)).size
  const nameWithCount = `${ownerName(owner)} × ${instances}`
  const withVersion = marks.version ? [words.series([nameWithCount, words.t(`version.${marks.version}`)])] : []
  return {
    key: `${bar.key} ${ownerKey(owner)} ${marks.version}`,
    ...rect,
    variant: variantOf(typical.state, marks),
    color: view.color(owner),
    label: firstTextThatFits([...withVersion, nameWithCount, ownerName(owner)], rect),
    tip: nameWithCount,
    target: { kind: 'owner', owner },
    isDimmed: isDimmed(view, owner),
  }
}

/** Replaces the labels of a group's blocks with that of its merged block, centred across them. */
function withOverlayLabel(boxes: Box[], { tip: _tip, target: _target, ...merged }: Box): Box[] {
  if (merged.label === undefined) return boxes
  const [width, height] = [labelWidth(merged.label), OVERLAY_HEIGHT]
  const rect = { x: merged.x + (merged.width - width) / 2, y: merged.y + (merged.height - height) / 2, width, height }
  return [...boxes.map((box) => ({ ...box, label: undefined })), { ...merged, ...rect, isOverlay: true }]
}

/** Lays the non-zero amounts of frameworks or roles end to end. */
function stackParts(parts: NamedAmounts, measure: Measure, start = 0) {
  const nonZero = parts
    .map(([name, amounts]) => ({ name, amount: amounts[measure] }))
    .filter(({ amount }) => amount > 0)
  return endToEnd(nonZero, ({ amount }) => amount, start).map(({ item, from, to }) => ({ ...item, from, to }))
}

/**
 * Boxes in the unused part of a bar: offers from its left, reservations from its right. None starts before `drawn`, the
 * amount covered by task blocks, which include running tasks that the master no longer counts.
 */
function unusedBoxes({ words, color }: ClusterView, bar: Bar, usage: Usage, drawn = 0): Box[] {
  const { measure } = bar
  const between = (from: number, to: number) => barSegment(bar, Math.max(from, drawn), to - Math.max(from, drawn))
  const [used, total] = [usage.used[measure], usage.total[measure]]
  const offers = stackParts(usage.offeredTo, measure, used).map(({ name: framework, amount, from, to }): Box => ({
    key: `${bar.key} offer ${framework}`,
    ...between(from, to),
    variant: 'hatched',
    color: color({ framework, app: null }),
    tip: words.t('offered', { amount: amountText(words, measure, amount), framework: frameworkName(framework) }),
  }))
  const reservations = stackParts(usage.reservedFor, measure).map(({ name: role, amount, from, to }): Box => {
    const rect = between(total - to, total - from)
    const tip = words.t('reserved', { amount: amountText(words, measure, amount), role })
    const label = firstTextThatFits([words.t('reservedFor', { role }), role], rect)
    return { key: `${bar.key} reserved ${role}`, ...rect, variant: 'outline', label, tip }
  })
  return [...offers, ...reservations]
}

function backgroundTrack(bar: Bar, usage: Usage): Box[] {
  const total = usage.total[bar.measure]
  return total > 0 ? [{ key: `${bar.key} track`, ...barSegment(bar, 0, total), variant: 'track' }] : []
}
