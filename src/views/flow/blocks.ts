/** What a host's box shows: its tasks in blocks of equal neighbours, and how much of the host they use. */
import { sum } from 'd3'
import { realEndOf } from '#facts/history/census.ts'
import { reallyServes } from '#facts/history/service.ts'
import { IN_FLIGHT_MS, stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { type CpuRange, isCountedAt, type TaskBar } from './bars.ts'
import { versionLabel } from './versions.ts'

/** The master still counts a task that is `dead` or `ended`. An ended one has finished, or its end is being reported. */
export type TaskLook = 'starting' | 'serving' | 'dead' | 'ended'

export const usesResources = (look: TaskLook): boolean => look === 'starting' || look === 'serving'

export function lookAt(run: RunIndex, task: Task, ordinal: number): TaskLook {
  if (stepAt(task.steps, ordinal)?.discrepancy === 'dead') {
    // The executor reports how the process has ended a moment later.
    const reported = run.trace.ordinalAt(run.timeOf(ordinal) + IN_FLIGHT_MS)
    return realEndOf(momentOfRecord(run, reported), [task])?.end === 'finished' ? 'ended' : 'dead'
  }
  if (reallyServes(task, ordinal)) return 'serving'
  return stepAt(task.processChanges, ordinal)?.isAlive === false ? 'ended' : 'starting'
}

/** Tasks of one workload, version and look that lie side by side. */
export interface Block {
  readonly name: string
  readonly owner: Owner
  readonly look: TaskLook
  readonly version: string
  /** The containers of a pod's instance count once. */
  readonly count: number
  readonly mem: number
  readonly executorMem: number
  readonly ranges: readonly CpuRange[]
  readonly tasks: readonly { readonly id: string; readonly ranges: readonly CpuRange[] }[]
}

/** `bars` are those of one host. The blocks are in order from left to right. */
export function blocksOf(run: RunIndex, bars: readonly TaskBar[], ordinal: number): readonly Block[] {
  const follows = (last: TaskBar, next: TaskBar): boolean =>
    last.task.workload === next.task.workload &&
    last.task.version === next.task.version &&
    last.ranges.length === 1 &&
    next.ranges.length === 1 &&
    last.ranges[0]?.to === next.ranges[0]?.from
  const groups: { readonly look: TaskLook; readonly members: [TaskBar, ...TaskBar[]] }[] = []
  for (const bar of bars.toSorted((a, b) => (a.ranges[0]?.from ?? 0) - (b.ranges[0]?.from ?? 0))) {
    const look = lookAt(run, bar.task, ordinal)
    const group = groups.at(-1)
    if (group?.look === look && follows(group.members.at(-1) as TaskBar, bar)) group.members.push(bar)
    else groups.push({ look, members: [bar] })
  }
  return groups.map(({ look, members }) => {
    const [{ task, ranges }] = members
    const whole = { from: ranges[0]?.from ?? 0, to: members.at(-1)?.ranges[0]?.to ?? 0 }
    return {
      name: task.workload.id || task.id,
      owner: workloadOwner(task.workload),
      look,
      version: versionLabel(task, ordinal),
      count: new Set(members.map((bar) => bar.task.launch)).size,
      mem: sum(members, ({ mem }) => mem),
      executorMem: sum(members, ({ executorMem }) => executorMem),
      ranges: members.length > 1 ? [whole] : ranges,
      tasks: members.map((bar) => ({ id: bar.task.id, ranges: bar.ranges })),
    }
  })
}

/** What the tasks of one host really use, and what the master counts for them. */
export function hostUseOf(run: RunIndex, bars: readonly TaskBar[], ordinal: number) {
  const totalOf = (some: readonly TaskBar[]) => ({
    cpus: Math.round(1000 * sum(some, ({ cpus }) => cpus)) / 1000,
    mem: sum(some, ({ mem, executorMem }) => mem + executorMem),
  })
  const isReal = ({ task }: TaskBar): boolean => usesResources(lookAt(run, task, ordinal))
  return { real: totalOf(bars.filter(isReal)), counted: totalOf(bars.filter((bar) => isCountedAt(bar, ordinal))) }
}
