/**
 * Indexes a run's history for the timeline, as the history grows: when something changed, which workloads (apps and
 * jobs) had trouble, and in which row each task is drawn.
 *
 * A step is one change, such as a task's new state, and its `ordinal` is the index of its trace record. A task has a
 * `discrepancy` while the master is wrong about whether it runs.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint, lastAtMost } from '#base/search.ts'
import type { History, HistoryEvent, Task, TaskState, TaskStep, Workload } from '#facts/history/types.ts'

/** A row of tasks that follow each other on one agent. */
export type TaskRow = readonly [Task, ...Task[]]

/** The times of changes serve only to find long quiet periods, so we keep at most one per this interval. */
const CHANGE_GAP_MS = 1000

const INDEXES = new WeakMap<History, TimelineIndex>()

export function timelineIndexOf(history: History): TimelineIndex {
  const index = getOrAdd(INDEXES, history, () => new TimelineIndex())
  index.grow(history)
  return index
}

class TimelineIndex {
  private readonly changesMs: number[] = []
  private readonly firstTroubleOrdinal = new Map<Workload, number>()
  private readonly packers = new Map<Workload, RowPacker>()
  private eventsRead = 0

  grow({ events }: History): void {
    for (; this.eventsRead < events.length; this.eventsRead += 1) {
      const event = events[this.eventsRead] as HistoryEvent
      const { atMs, ordinal } = event.step
      if (atMs >= (this.changesMs.at(-1) ?? -Infinity) + CHANGE_GAP_MS) this.changesMs.push(atMs)
      const isUpgrade = event.kind === 'version' && event.step.number > 1
      if (isUpgrade) getOrAdd(this.firstTroubleOrdinal, event.workload, () => ordinal)
      if (event.kind !== 'task') continue
      if (isTrouble(event.step) || isPlannedReplacement(event.step))
        getOrAdd(this.firstTroubleOrdinal, event.task.workload, () => ordinal)
    }
  }

  /** Times at which something changed, up to a time. */
  changesUntil(atMs: number): readonly number[] {
    return this.changesMs.slice(0, lastAtMost(this.changesMs, atMs) + 1)
  }

  /**
   * Whether, up to a record, a task of the workload has failed, was unhealthy or unreachable, had a discrepancy, or was
   * replaced on purpose: by an upgrade, a drain, maintenance or a user's kill.
   */
  hadTroubleOrReplacement(workload: Workload, ordinal: number): boolean {
    return (this.firstTroubleOrdinal.get(workload) ?? Infinity) <= ordinal
  }

  /** The rows begun by `ordinal`. One packing serves all ordinals, because later events never move a task. */
  taskRowsUntil(workload: Workload, ordinal: number): readonly TaskRow[] {
    const packer = getOrAdd(this.packers, workload, () => new RowPacker())
    packer.grow(workload.tasks)
    const { rows } = packer
    const count = partitionPoint(0, rows.length, (index) => launchOrdinalOf(rows[index]?.[0]) <= ordinal)
    return rows.slice(0, count)
  }
}

const launchOrdinalOf = (task: Task | undefined): number => task?.steps[0]?.ordinal ?? 0

/** Assigns the tasks of one workload to rows. */
class RowPacker {
  readonly rows: TaskRow[] = []
  private readonly rowsByAgent = new Map<string, [Task, ...Task[]][]>()
  private tasksPlaced = 0

  grow(tasks: readonly Task[]): void {
    for (const task of tasks.slice(this.tasksPlaced)) {
      const agentRows = getOrAdd(this.rowsByAgent, task.agent, () => [])
      const freeRow = agentRows.find((row) => canReuseRow(row, task))
      if (freeRow) freeRow.push(task)
      else {
        const row: [Task] = [task]
        agentRows.push(row)
        this.rows.push(row)
      }
    }
    this.tasksPlaced = tasks.length
  }
}

/**
 * A row is free for the task `next` once its previous task has ended, except where one row would mislead:
 * - The previous task was lost or unreachable, or still has a discrepancy. It would seem to have come back.
 * - The previous task ran in another version. If `next` failed, the old version would seem to have failed.
 */
function canReuseRow(row: TaskRow, next: Task): boolean {
  const { steps, version } = row.at(-1) as Task
  const ordinal = launchOrdinalOf(next)
  const lastStep = steps.findLast((step) => step.ordinal <= ordinal)
  if (lastStep?.state !== 'ended' || lastStep.end.cause === 'lost' || lastStep.discrepancy !== null) return false
  const was = (state: TaskState): boolean => steps.some((step) => step.state === state && step.ordinal <= ordinal)
  return !was('unreachable') && (version === next.version || !was('running'))
}

function isTrouble(step: TaskStep): boolean {
  if (step.state === 'ended') return !step.end.planned
  return step.state === 'unhealthy' || step.state === 'unreachable' || step.discrepancy !== null
}

function isPlannedReplacement(step: TaskStep): boolean {
  const cause = step.state === 'ended' ? step.end.cause : null
  return cause === 'drain' || cause === 'maintenance' || cause === 'user'
}
