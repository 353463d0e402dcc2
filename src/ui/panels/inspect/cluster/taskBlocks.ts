/**
 * Lays out one resource (`measure`) of one agent as a bar: `[/web][/web][/db × 9][executors][offered]   [reserved]`.
 * Tasks are grouped by `owner` (their app or framework) and version. A task's `marks` give its health, its `version`
 * (old or new during an upgrade, else none), and any discrepancy with the master's view.
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import { taskMarksAt, type TaskMarks, type TaskView } from '#derive/cluster/tasks.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { amountText } from '#derive/text/amounts.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { groups, range } from 'd3'
import * as bars from './bars.ts'
import { nonZeroAmountsText, ownerName, taskRemarks, taskStateLabel } from './clusterText.ts'
import type { ClusterView } from './model.ts'
import type { Box } from './scene.ts'

const MAX_ABBREVIATION = 16
const OVERLAY_HEIGHT = 16
const ROUNDING_ERROR = 0.0005

export function agentBar(view: ClusterView, bar: bars.Bar, agent: AgentView): Box[] {
  const tasks = view.tasksOf(agent).filter(({ amounts }) => amounts[bar.measure] > 0)
  const taskGroups = groups(tasks, (task) => `${ownerKey(task.owner)} ${taskMarksAt(view.moment, task).version}`)
  const placed = bars.endToEnd(taskGroups, ([, group]) => bars.sumOfTaskAmounts(group, bar))
  const blocks = placed.flatMap(({ item: [, group], from }) => groupBoxes(view, bar, group, from))
  const taskAmount = placed.at(-1)?.to ?? 0
  const executorAmount = agent.used[bar.measure] - taskAmount
  if (executorAmount > ROUNDING_ERROR) {
    const tip = view.words.t('executors', { amount: amountText(view.words, bar.measure, executorAmount) })
    const rect = bars.barSegment(bar, taskAmount, executorAmount)
    blocks.push({ key: `${bar.key} executors`, ...rect, variant: 'faded', color: view.color(null), tip })
  }
  return [...bars.backgroundTrack(bar, agent), ...blocks, ...bars.unusedBoxes(view, bar, agent, taskAmount)]
}

/**
 * A group as one merged block if its tasks are too narrow to tell apart. Else as a block for each task, with one label
 * across them all if no block has room for a full label.
 */
function groupBoxes(view: ClusterView, bar: bars.Bar, tasks: readonly TaskView[], start: number): Box[] {
  const merged = mergedBox(view, bar, tasks, start)
  if (tasks.length > 1 && merged.width < tasks.length * bars.MIN_BLOCK_PX) {
    const isSelected = tasks.some(({ id }) => id === view.highlight.task)
    return [{ ...merged, isSelected, isTrouble: tasks.some((task) => hasTrouble(taskMarksAt(view.moment, task))) }]
  }
  const placed = bars.endToEnd(tasks, ({ amounts }) => amounts[bar.measure], start)
  const boxes = placed.map(({ item, from }) => taskBox(view, bar, item, from))
  const marks = taskMarksAt(view.moment, tasks[0] as TaskView)
  return boxes.some((box) => hasFullLabel(view, box, marks)) ? boxes : withOverlayLabel(boxes, merged)
}

function hasFullLabel({ words }: ClusterView, { label }: Box, { version: upgradeSide }: TaskMarks): boolean {
  const isMissingOrAbbreviated = label === undefined || label.endsWith('…')
  if (isMissingOrAbbreviated) return false
  return !upgradeSide || label.includes(words.t(`version.${upgradeSide}`))
}

const hasTrouble = ({ health, discrepancy }: TaskMarks): boolean =>
  health === 'unhealthy' || discrepancy === 'dead' || discrepancy === 'stillRunning'

function taskBox(view: ClusterView, bar: bars.Bar, task: TaskView, from: number): Box {
  const { words, highlight } = view
  const { id, owner, state, amounts } = task
  const marks = taskMarksAt(view.moment, task)
  const [name, remarks] = [ownerName(owner), taskRemarks(words, state, marks)]
  const rect = bars.barSegment(bar, from, amounts[bar.measure])
  const isReallyRunning = state === 'TASK_RUNNING' && !marks.isStopping && marks.discrepancy !== 'dead'
  const stateLabel = isReallyRunning ? [taskStateLabel(words, state)] : [] // Otherwise `remarks` has the state.
  const description = words.series([name, ...stateLabel, ...remarks, nonZeroAmountsText(words, amounts)])
  const namesWithRemarks = [words.series([name, ...remarks]), words.series([name, ...remarks.slice(0, 1)])]
  return {
    key: `${bar.key} ${ownerKey(owner)} ${id}`,
    ...rect,
    variant: variantOf(state, marks),
    color: view.color(owner),
    label: bars.firstTextThatFits([...namesWithRemarks, ...shortForms(name)], rect),
    tip: description,
    ariaLabel: bar.height < bars.MIN_LABELLED_HEIGHT ? undefined : description,
    target: { kind: 'task', task: id, owner },
    isSelected: highlight.task === id,
    isDimmed: bars.isDimmed(view, owner),
    isTrouble: hasTrouble(marks),
    animatesFromKey: bars.waitingKey(owner, bar.measure),
  }
}

/** One block for a group (the tasks of one owner and version), labelled like “/web × 3”. */
function mergedBox(view: ClusterView, bar: bars.Bar, tasks: readonly TaskView[], from: number): Box {
  const { words } = view
  const typical = tasks.find((task) => taskMarksAt(view.moment, task).isServing) ?? (tasks[0] as TaskView)
  const { owner } = typical
  const marks = taskMarksAt(view.moment, typical)
  const rect = bars.barSegment(bar, from, bars.sumOfTaskAmounts(tasks, bar))
  const instances = new Set(tasks.map(({ id }) => parsePodTaskId(id)?.instance ?? id)).size
  const nameWithCount = `${ownerName(owner)} × ${instances}`
  const withVersion = marks.version ? [words.series([nameWithCount, words.t(`version.${marks.version}`)])] : []
  return {
    key: `${bar.key} ${ownerKey(owner)} ${marks.version}`,
    ...rect,
    variant: variantOf(typical.state, marks),
    color: view.color(owner),
    label: bars.firstTextThatFits([...withVersion, nameWithCount, ownerName(owner)], rect),
    tip: nameWithCount,
    target: { kind: 'owner', owner },
    isDimmed: bars.isDimmed(view, owner),
  }
}

/** Replaces the labels of a group's blocks with that of its merged block, centred across them. */
function withOverlayLabel(boxes: Box[], { tip: _tip, target: _target, ...merged }: Box): Box[] {
  if (merged.label === undefined) return boxes
  const [width, height] = [bars.labelWidth(merged.label), OVERLAY_HEIGHT]
  const rect = { x: merged.x + (merged.width - width) / 2, y: merged.y + (merged.height - height) / 2, width, height }
  return [...boxes.map((box) => ({ ...box, label: undefined })), { ...merged, ...rect, isOverlay: true }]
}

/** Ever shorter forms of a name: `/shop/cart`, `cart`, `car…`. An abbreviation keeps at least three letters. */
function shortForms(name: string): string[] {
  const last = name.slice(name.lastIndexOf('/') + 1)
  const lengths = range(Math.min(last.length - 1, MAX_ABBREVIATION), 2, -1)
  return [name, last, ...lengths.map((length) => `${last.slice(0, length)}…`)]
}

/** As in the timeline, a task that counts as serving is solid, and other tasks are pale. */
function variantOf(state: string, { isServing }: TaskMarks): Box['variant'] {
  if (state === 'TASK_STAGING' || state === 'TASK_STARTING') return 'pending'
  return isServing ? 'solid' : 'faded'
}
