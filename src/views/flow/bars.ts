/** Places each task on the CPUs of its host. A task keeps its place for as long as it is there. */
import { getOrAdd, groupBy } from '#base/collections.ts'
import { agentViews } from '#narration/cluster/agents.ts'
import { type Amounts, amountsOf, NO_AMOUNTS, parseAmounts } from '#narration/cluster/amounts.ts'
import { masterViewOfTask } from '#narration/cluster/tasks.ts'
import { historyOf } from '#facts/history/history.ts'
import { launchInfoOf } from '#facts/history/launches.ts'
import { endCauseOfStep, stepAt } from '#facts/history/steps.ts'
import type { History, Task, TaskStep } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'

export interface Host {
  readonly id: string
  readonly cpus: number
  /** In MB. */
  readonly mem: number
}

/** In CPUs from the left edge of the host. */
export interface CpuRange {
  readonly from: number
  readonly to: number
}

export interface TaskBar {
  readonly task: Task
  /** The first task of an executor that has resources of its own, as a pod's has, includes the executor's CPUs. */
  readonly cpus: number
  /** In MB. */
  readonly mem: number
  readonly executorMem: number
  /** Several if no free range of the host was long enough. */
  readonly ranges: readonly CpuRange[]
  /** The size of its host when it was placed. A restart can change that. */
  readonly hostCpus: number
  /** The records between which it is on the host. `to` is Infinity until the trace has its end. */
  readonly from: number
  to: number
}

/** The hosts at a moment, in their sizes at that moment. A host whose agent starts later is listed from the beginning. */
export function hostsAt(moment: TraceMoment): readonly Host[] {
  const totals = new Map(moment.scenario.agents.map(({ id, resources }) => [id, amountsOf(resources)]))
  // An action that adds an existing id is refused, so the first agent with an id counts.
  for (const [id, [{ total }]] of groupBy(agentViews(moment), (agent) => agent.id)) totals.set(id, total)
  return [...totals].map(([id, { cpus, mem }]) => ({ id, cpus, mem }))
}

/** Mesos counts CPUs in thousandths. */
const rounded = (cpus: number): number => Math.round(cpus * 1000) / 1000

/** Where so many CPUs lie on a host that has `total`. */
export function freeRanges(taken: readonly CpuRange[], cpus: number, total: number): readonly CpuRange[] {
  const gaps: CpuRange[] = []
  let from = 0
  for (const range of [...taken.toSorted((a, b) => a.from - b.from), { from: total, to: total }]) {
    if (range.from > from) gaps.push({ from, to: range.from })
    from = Math.max(from, range.to)
  }
  const whole = gaps.find((gap) => rounded(gap.to - gap.from) >= cpus)
  if (whole) return [{ from: whole.from, to: rounded(whole.from + cpus) }]
  // A host can be overcommitted, as when a task that the master has given up still runs there.
  if (gaps.length === 0) return [{ from: Math.max(0, total - cpus), to: total }]
  const ranges: CpuRange[] = []
  let missing = cpus
  for (const gap of gaps) {
    if (missing > 0) ranges.push({ from: gap.from, to: Math.min(gap.to, rounded(gap.from + missing)) })
    missing = rounded(missing - (gap.to - gap.from))
  }
  return ranges
}

/** Whether the master counts the task, or its process runs although the master has given it up. */
function isOnHost({ state, discrepancy }: TaskStep): boolean {
  return (state !== 'ended' && state !== 'unreachable') || discrepancy === 'stillRunning'
}

function executorAmounts({ trace, scenario }: RunIndex, task: Task): Amounts {
  const launch = launchInfoOf(trace, task)
  if (launch) return parseAmounts(launch.executor?.resources ?? '')
  const agent = scenario.agents.find(({ id }) => id === task.agent)
  const executorId = agent?.tasks.find(({ id }) => id === task.id)?.executor
  return amountsOf(agent?.executors.find(({ id }) => id === executorId)?.resources ?? [])
}

const sharesExecutor = (a: Task, b: Task): boolean => a.executor === b.executor && a.framework === b.framework

interface Placement {
  readonly bars: TaskBar[]
  readonly openByHost: Map<string, TaskBar[]>
  eventsRead: number
}

const PLACEMENTS = new WeakMap<History, Placement>()
/** Every edit places all tasks again, and listing the hosts is the costly part. Earlier steps keep their objects. */
const HOST_CPUS = new WeakMap<TaskStep, number>()

/** A pod's other containers go on if one has finished. One of them gets a new bar, which includes the executor. */
function handOverExecutor(run: RunIndex, ended: TaskBar, open: TaskBar[]): readonly TaskBar[] {
  const heir = open.find(({ task }) => sharesExecutor(task, ended.task))
  const { cpus, mem: executorMem } = heir && ended.executorMem > 0 ? executorAmounts(run, heir.task) : NO_AMOUNTS
  if (!heir || executorMem === 0) return []
  const taken = open.flatMap(({ ranges }) => ranges)
  const ranges = [...heir.ranges, ...freeRanges(taken, cpus, heir.hostCpus)]
  const bar = { ...heir, cpus: rounded(heir.cpus + cpus), executorMem, ranges, from: ended.to }
  heir.to = ended.to
  open[open.indexOf(heir)] = bar
  return [bar]
}

/** In order of their start. */
export function taskBarsOf(run: RunIndex): readonly TaskBar[] {
  const history = historyOf(run)
  const placement = getOrAdd(PLACEMENTS, history, (): Placement => ({ bars: [], openByHost: new Map(), eventsRead: 0 }))
  if (placement.eventsRead === history.events.length) return placement.bars
  for (const event of history.events.slice(placement.eventsRead)) {
    if (event.kind !== 'task') continue
    const { task, step } = event
    const open = getOrAdd(placement.openByHost, task.agent, () => [])
    const own = open.find((bar) => bar.task === task)
    if (own && !isOnHost(step)) {
      own.to = step.ordinal
      open.splice(open.indexOf(own), 1)
      if (endCauseOfStep(step) === 'finished') placement.bars.push(...handOverExecutor(run, own, open))
    } else if (!own && isOnHost(step)) {
      const moment = momentOfRecord(run, step.ordinal)
      const resources = task.resources || (masterViewOfTask(moment, task)?.resources ?? '')
      const hostCpus = getOrAdd(HOST_CPUS, step, () => hostsAt(moment).find(({ id }) => id === task.agent)?.cpus ?? 0)
      const taken = open.flatMap(({ ranges }) => ranges)
      const hasExecutor = open.some((one) => sharesExecutor(one.task, task))
      const executor = hasExecutor ? NO_AMOUNTS : executorAmounts(run, task)
      const { cpus: taskCpus, mem } = parseAmounts(resources)
      const cpus = rounded(taskCpus + executor.cpus)
      const ranges = freeRanges(taken, cpus, hostCpus)
      const bar = { task, cpus, mem, executorMem: executor.mem, ranges, hostCpus, from: step.ordinal, to: Infinity }
      open.push(bar)
      placement.bars.push(bar)
    }
  }
  placement.eventsRead = history.events.length
  return placement.bars
}

/** Whether the master counts a task on its host. */
export const isCountedAt = ({ task }: TaskBar, ordinal: number): boolean =>
  stepAt(task.steps, ordinal)?.discrepancy !== 'stillRunning'

/** Where an offer or a new task of `cpus` lies on a host: on the CPUs that the master has as free at a record. */
export function freeCpusAt(run: RunIndex, host: Host, ordinal: number, cpus: number): readonly CpuRange[] {
  if (cpus === 0) return []
  const counted = barsAt(run, ordinal).filter((bar) => bar.task.agent === host.id && isCountedAt(bar, ordinal))
  const taken = counted.flatMap(({ ranges }) => ranges)
  return freeRanges(taken, cpus, host.cpus)
}

/** The tasks that are on a host at a record. */
export function barsAt(run: RunIndex, ordinal: number): readonly TaskBar[] {
  return taskBarsOf(run).filter(({ from, to }) => from <= ordinal && ordinal < to)
}
