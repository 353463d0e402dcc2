/**
 * Lays out one resource (`measure`) of one agent as a bar: `[/web][/web][/db × 9][executors][offered]   [reserved]`.
 * Tasks are grouped by `owner` (their app or framework) and version. A task's `marks` give its health, its `version`
 * (old or new during an upgrade, else none), and any discrepancy with the master's view. Each part of the bar is a
 * `Box`, a labelled rectangle. Its start, `from`, is the amount of the resource to its left, not a number of pixels.
 */
import type { AgentView, Usage } from '#narration/cluster/agents.ts'
import { taskMarksAt, type TaskMarks, type TaskView } from '#narration/cluster/tasks.ts'
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { amountText } from '#narration/text/amounts.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { groups, range, scaleLinear, sum } from 'd3'
import * as bars from './bars.ts'
import { nonZeroAmountsText, ownerName, taskRemarks, taskStateLabel, versionLabel } from './clusterText.ts'
import { shortagesOn } from './fitNote.ts'
import type { ClusterView } from './model.ts'
import type { Box } from './scene.ts'
import { executorFrames, inExecutorOrder } from './sharedExecutors.ts'

/** Fewer letters than `min` would not identify an app; its colour and tooltip then do. */
const ABBREVIATION_LENGTH = { min: 4, max: 16 }
/** A small task is drawn this wide, so that it can be counted, while all such take at most a fraction of the bar. */
const COUNTABLE = { px: 7, maxFraction: 0.4 }
const OUTLINE_MARGIN_PX = 1.5

export function agentBar(view: ClusterView, bar: bars.Bar, agent: AgentView): Box[] {
  // The outline lies below the blocks, so that it does not cross their labels.
  return [...requestOutline(view, bar, agent), ...tasksBar(view, bar, agent, view.tasksOf(agent))]
}

/** A request that does not fit ends where the bar does, so that it reaches into the used part by the missing amount. */
function requestOutline({ fit }: ClusterView, bar: bars.Bar, agent: AgentView): Box[] {
  const shortage = shortagesOn(fit, agent).find(({ measure }) => measure === bar.measure)
  if (!shortage) return []
  const { x, y, width, height } = bars.barSegment(
    bar,
    Math.max(0, agent.total[bar.measure] - shortage.needed),
    shortage.needed,
  )
  const rect = { x, y: y - OUTLINE_MARGIN_PX, width, height: height + 2 * OUTLINE_MARGIN_PX }
  return [{ key: `${bar.key} request`, ...rect, variant: 'request', isOverlay: true }]
}

/** Dead tasks never share a block with live ones. */
const groupKey = ({ owner }: TaskView, { version, discrepancy }: TaskMarks): string =>
  `${ownerKey(owner)} ${version} ${discrepancy === 'dead'}`

/** The bar of one agent, or of several together. */
export function tasksBar(view: ClusterView, evenBar: bars.Bar, usage: Usage, allTasks: readonly TaskView[]): Box[] {
  const tasks = inExecutorOrder(allTasks).filter(({ amounts }) => amounts[evenBar.measure] > 0)
  const taskGroups = groups(tasks, (task) => groupKey(task, taskMarksAt(view.moment, task)))
  const inOrder = taskGroups.flatMap(([, group]) => group)
  const total = usage.total[evenBar.measure]
  const bar = withSmallTasksWidened(bars.withCpuCells(evenBar, total), inOrder, total)
  const placed = bars.endToEnd(taskGroups, ([, group]) => bars.sumOfTaskAmounts(group, bar))
  const usedBoxes = placed.flatMap(({ item: [, group], from }) => groupBoxes(view, bar, group, from))
  const taskAmount = placed.at(-1)?.to ?? 0
  const executorAmount = usage.used[bar.measure] - taskAmount
  if (executorAmount > bars.ROUNDING_ERROR) {
    const tip = view.words.t('executors', { amount: amountText(view.words, bar.measure, executorAmount) })
    const rect = bars.barSegment(bar, taskAmount, executorAmount)
    usedBoxes.push({ key: `${bar.key} executors`, ...rect, variant: 'faded', color: view.color(null), tip })
  }
  return [...bars.backgroundTrack(bar, usage), ...usedBoxes, ...bars.unusedBoxes(view, bar, usage, taskAmount)]
}

/** Stretches the bar's scale along its small tasks, and shrinks the rest, so that the bar keeps its length. */
function withSmallTasksWidened(bar: bars.Bar, tasks: readonly TaskView[], total: number): bars.Bar {
  const [left, length] = [bar.scale(0), bar.scale(total) - bar.scale(0)]
  const amounts = tasks.map((task) => task.amounts[bar.measure])
  const isSmall = (amount: number): boolean => (amount / total) * length < COUNTABLE.px
  const small = amounts.filter(isSmall)
  const smallPx = small.length * COUNTABLE.px
  if (small.length === 0 || smallPx > length * COUNTABLE.maxFraction || sum(amounts) > total + bars.ROUNDING_ERROR)
    return bar
  const pxPerUnit = (length - smallPx) / (total - sum(small))
  const ends = bars.endToEnd(amounts, (amount) => amount).map(({ to }) => to)
  const xs = bars.endToEnd(amounts, (amount) => (isSmall(amount) ? COUNTABLE.px : amount * pxPerUnit), left)
  const scale = scaleLinear([0, ...ends, total + bars.ROUNDING_ERROR], [left, ...xs.map(({ to }) => to), left + length])
  return { ...bar, scale: scale.clamp(true) }
}

/**
 * Draws a group as one merged box if its tasks are too narrow to tell apart. Otherwise each task gets its own box, and
 * if none of those has room for a full label, one label is laid across them all.
 */
function groupBoxes(view: ClusterView, bar: bars.Bar, tasks: readonly TaskView[], groupFrom: number): Box[] {
  const { width } = bars.barSegment(bar, groupFrom, bars.sumOfTaskAmounts(tasks, bar))
  const isCountable = tasks.length === 1 || width >= tasks.length * bars.MIN_BLOCK_PX
  const merged = mergedBox(view, bar, tasks, groupFrom)
  if (!isCountable) {
    const isSelected = tasks.some(({ id }) => id === view.highlight.task)
    return [{ ...merged, isSelected, isTrouble: tasks.some((task) => hasTrouble(taskMarksAt(view.moment, task))) }]
  }
  const placed = bars.endToEnd(tasks, ({ amounts }) => amounts[bar.measure], groupFrom)
  const boxes = placed.map(({ item, from }) => taskBox(view, bar, item, from))
  const marks = taskMarksAt(view.moment, tasks[0] as TaskView)
  const version = marks.version === null ? null : versionLabel(view.words, marks.version)
  // A label across the blocks must hide neither their crosses nor their version.
  const hidesVersion = version !== null && boxes[0]?.label === version && !merged.label?.endsWith(version)
  const keepsLabels = merged.variant === 'dead' || hidesVersion || boxes.some((box) => hasFullLabel(box, version))
  return [...(keepsLabels ? boxes : withOverlayLabel(boxes, merged)), ...executorFrames(bar, tasks, groupFrom)]
}

/** A full label has an unabbreviated name and, during an upgrade, says "old" or "new". */
function hasFullLabel({ label }: Box, version: string | null): boolean {
  const lacksName = label === undefined || label.endsWith('…') || label === version
  return !lacksName && (!version || label.includes(version))
}

/** Where only one word fits, an old task keeps its name and any other gives its version. */
function versionForms({ words }: ClusterView, name: string, { version }: TaskMarks): string[] {
  if (!version) return []
  const word = versionLabel(words, version)
  return [words.series([name, word]), ...(version === 'old' ? [] : [word])]
}

/** `dead`: the process has ended unknown to the master. `stillRunning`: it runs, but is unreachable or lost. */
const hasTrouble = ({ health, discrepancy }: TaskMarks): boolean =>
  health === 'unhealthy' || discrepancy === 'dead' || discrepancy === 'stillRunning'

/** The name of its app or framework. Where a batch framework has several jobs, a job's only task has its own name. */
function taskName({ moment, namedTasks }: ClusterView, { id, owner }: TaskView): string {
  if (owner.app !== null) return ownerName(owner)
  const jobs = workloadsUntil(historyOf(moment), moment.ordinal).filter(
    ({ framework }) => framework === owner.framework,
  )
  const isWholeJob = jobs.length > 1 && jobs.some((job) => job.id === id)
  return isWholeJob || namedTasks?.includes(id) ? id : ownerName(owner)
}

function taskBox(view: ClusterView, bar: bars.Bar, task: TaskView, from: number): Box {
  const { words, highlight } = view
  const { id, owner, state, amounts } = task
  const marks = taskMarksAt(view.moment, task)
  const name = taskName(view, task)
  const remarks = taskRemarks(words, state, marks)
  const rect = bars.barSegment(bar, from, amounts[bar.measure])
  const isReallyRunning = state === 'TASK_RUNNING' && !marks.stop && marks.discrepancy !== 'dead'
  const stateLabel = isReallyRunning ? [taskStateLabel(words, state)] : [] // Otherwise `remarks` has the state.
  const description = words.series([name, ...stateLabel, ...remarks, nonZeroAmountsText(words, amounts)])
  const namesWithRemarks = [words.series([name, ...remarks]), words.series([name, ...remarks.slice(0, 1)])]
  return {
    key: `${bar.key} ${ownerKey(owner)} ${id}`,
    ...rect,
    variant: variantOf(bar, state, marks),
    color: view.color(owner),
    label: bars.firstTextThatFits([...namesWithRemarks, ...versionForms(view, name, marks), ...shortForms(name)], rect),
    tip: description,
    ariaLabel: bar.height < bars.MIN_LABELLED_HEIGHT ? undefined : description,
    target: { kind: 'task', task: id, owner },
    isSelected: highlight.task === id,
    isDimmed: bars.isDimmed(view, owner),
    isTrouble: hasTrouble(marks) && bar.height >= bars.MIN_LABELLED_HEIGHT,
    animatesFromKey: bars.waitingKey(owner, bar.measure), // A new task moves in from its waiting instance.
  }
}

/**
 * One box for a group (the tasks of one owner and version), labelled like “/web × 3”. If that is too long, the label
 * keeps their number, because it hides the gaps between their blocks.
 */
function mergedBox(view: ClusterView, bar: bars.Bar, tasks: readonly TaskView[], from: number): Box {
  const { words } = view
  const representative = tasks.find((task) => taskMarksAt(view.moment, task).isServing) ?? (tasks[0] as TaskView)
  const { owner } = representative
  const marks = taskMarksAt(view.moment, representative)
  const rect = bars.barSegment(bar, from, bars.sumOfTaskAmounts(tasks, bar))
  // The tasks of one pod instance count once.
  const instanceCount = new Set(tasks.map(({ id }) => parsePodTaskId(id)?.instance ?? id)).size
  const nameWithCount = `${ownerName(owner)} × ${instanceCount}`
  const withVersion = marks.version ? [words.series([nameWithCount, versionLabel(words, marks.version)])] : []
  const names = shortForms(ownerName(owner))
  const counts = [...names.slice(1).map((name) => `${name} × ${instanceCount}`), `× ${instanceCount}`]
  const shorter = instanceCount === 1 ? names : counts
  return {
    key: `${bar.key} ${groupKey(representative, marks)}`,
    ...rect,
    variant: variantOf(bar, representative.state, marks),
    color: view.color(owner),
    label: bars.firstTextThatFits([...withVersion, nameWithCount, ...shorter], rect),
    tip: nameWithCount,
    target: { kind: 'owner', owner },
    isDimmed: bars.isDimmed(view, owner),
  }
}

/** Replaces the labels of a group's boxes with that of its merged box, centred across them. */
function withOverlayLabel(boxes: Box[], { tip: _tip, target: _target, ...merged }: Box): Box[] {
  if (merged.label === undefined || boxes.length === 1) return boxes
  const [width, height] = [bars.labelWidth(merged.label), bars.MIN_LABELLED_HEIGHT]
  const rect = { x: merged.x + (merged.width - width) / 2, y: merged.y + (merged.height - height) / 2, width, height }
  return [...boxes.map((box) => ({ ...box, label: undefined })), { ...merged, ...rect, isOverlay: true }]
}

/** Ever shorter forms of a name: `/shop/orders`, `orders`, `orde…`. */
function shortForms(name: string): string[] {
  const lastSegment = name.slice(name.lastIndexOf('/') + 1)
  const lengths = range(Math.min(lastSegment.length - 1, ABBREVIATION_LENGTH.max), ABBREVIATION_LENGTH.min - 1, -1)
  return [name, lastSegment, ...lengths.map((length) => `${lastSegment.slice(0, length).replace(/[-_.]$/, '')}…`)]
}

/** Only a serving task, which has passed its checks and really runs, is drawn solid. */
function variantOf(bar: bars.Bar, state: string, { isServing, discrepancy }: TaskMarks): Box['variant'] {
  if (discrepancy === 'dead' && bar.height >= bars.MIN_LABELLED_HEIGHT) return 'dead'
  const isLaunching = state === 'TASK_STAGING' || state === 'TASK_STARTING'
  if (isLaunching && bar.height >= bars.MIN_LABELLED_HEIGHT) return 'pending' // Dashes would blur a thin bar.
  return isServing ? 'solid' : 'faded'
}
