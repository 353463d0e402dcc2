/** Places each task on the CPUs of its host. A task keeps its place for as long as it is there. */
import { getOrAdd } from '#base/collections.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { amountsOf, parseAmounts } from '../cluster/amounts.ts'
import { masterViewOfTask } from '../cluster/tasks.ts'
import { historyOf } from '../history/history.ts'
import type { History, Task, TaskStep } from '../history/types.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { momentOfRecord } from '../trace/moment.ts'

export interface Host {
  readonly id: string
  readonly cpus: number
}

/** In CPUs from the left edge of the host. */
export interface CpuRange {
  readonly from: number
  readonly to: number
}

export interface TaskBar {
  readonly task: Task
  /** Several if no free range of the host was long enough. */
  readonly ranges: readonly CpuRange[]
  /** The records between which it is on the host. `to` is Infinity until the trace has its end. */
  readonly from: number
  to: number
}

/** The scenario's hosts, and those that its actions have added by a time. */
export function hostsAt({ agents, actions }: Scenario, atMs: number): readonly Host[] {
  const added = actions.filter((action) => action.do === 'addAgent').filter((action) => action.atMs <= atMs)
  // An action that adds an existing id is refused.
  const specs = [...agents, ...added.map(addedAgent)]
  return specs
    .filter(({ id }, index) => specs.findIndex((one) => one.id === id) === index)
    .map(({ id, resources }) => ({ id, cpus: amountsOf(resources).cpus }))
}

/** Mesos counts CPUs in thousandths. */
const rounded = (cpus: number): number => Math.round(cpus * 1000) / 1000

function freeRanges(taken: readonly CpuRange[], cpus: number, total: number): readonly CpuRange[] {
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

interface Placement {
  readonly bars: TaskBar[]
  readonly openByHost: Map<string, TaskBar[]>
  eventsRead: number
}

const PLACEMENTS = new WeakMap<History, Placement>()

/** In order of their start. */
export function taskBarsOf(run: RunIndex): readonly TaskBar[] {
  const history = historyOf(run)
  const placement = getOrAdd(PLACEMENTS, history, (): Placement => ({ bars: [], openByHost: new Map(), eventsRead: 0 }))
  if (placement.eventsRead === history.events.length) return placement.bars
  const cpusByHost = new Map(hostsAt(run.scenario, Infinity).map(({ id, cpus }) => [id, cpus]))
  for (const event of history.events.slice(placement.eventsRead)) {
    if (event.kind !== 'task') continue
    const { task, step } = event
    const open = getOrAdd(placement.openByHost, task.agent, () => [])
    const own = open.find((bar) => bar.task === task)
    if (own && !isOnHost(step)) {
      own.to = step.ordinal
      open.splice(open.indexOf(own), 1)
    } else if (!own && isOnHost(step)) {
      const resources = task.resources || (masterViewOfTask(momentOfRecord(run, step.ordinal), task)?.resources ?? '')
      const taken = open.flatMap(({ ranges }) => ranges)
      const ranges = freeRanges(taken, parseAmounts(resources).cpus, cpusByHost.get(task.agent) ?? 0)
      const bar = { task, ranges, from: step.ordinal, to: Infinity }
      open.push(bar)
      placement.bars.push(bar)
    }
  }
  placement.eventsRead = history.events.length
  return placement.bars
}
