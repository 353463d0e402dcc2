/** Incremental index of the history for the timeline: times of changes, troubled workloads, and each task's row. */
import { firstNot } from '#base/search.ts'
import type { History, HistoryEvent, Task, TaskState, Workload } from '../history/types.ts'

/** A row of tasks that follow each other on one agent. */
export type Lane = readonly [Task, ...Task[]]

/** Changes that are closer than this cannot enclose a quiet period. */
const CHANGE_GAP_MS = 1000

function isTrouble(event: HistoryEvent): boolean {
  if (event.kind !== 'task') return false
  const { step } = event
  if (step.state === 'ended') return !step.end.planned
  return step.state === 'unhealthy' || step.state === 'unreachable' || step.discrepancy !== null
}

function isReplacement(event: HistoryEvent): boolean {
  if (event.kind === 'version') return event.step.number > 1
  const cause = event.kind === 'task' && event.step.state === 'ended' ? event.step.end.cause : null
  return cause === 'drain' || cause === 'maintenance' || cause === 'user'
}

/**
 * Whether `next` may reuse the row of an ended task. Not if that task was lost or unreachable: it would seem to have
 * resumed. Nor if it ran in another version: a failure of `next` would look like its own end.
 */
function isFree(lane: Lane, next: Task): boolean {
  const { steps, version } = lane.at(-1) as Task
  const ordinal = next.steps[0]?.ordinal ?? 0
  const last = steps.findLast((step) => step.ordinal <= ordinal)
  if (last?.state !== 'ended' || last.end.cause === 'lost' || last.discrepancy !== null) return false
  const was = (state: TaskState): boolean => steps.some((step) => step.state === state && step.ordinal <= ordinal)
  return !was('unreachable') && (version === next.version || !was('running'))
}

class Lanes {
  readonly all: Lane[] = []
  private readonly byAgent = new Map<string, [Task, ...Task[]][]>()
  private placed = 0

  grow(tasks: readonly Task[]): void {
    for (const task of tasks.slice(this.placed)) {
      const lanes = this.byAgent.get(task.agent) ?? []
      this.byAgent.set(task.agent, lanes)
      const free = lanes.find((lane) => isFree(lane, task))
      if (free) free.push(task)
      else this.all.push((lanes[lanes.length] = [task]))
    }
    this.placed = tasks.length
  }
}

class Outline {
  private readonly changesMs: number[] = []
  private readonly troubles = new Map<Workload, number>()
  private readonly replacements = new Map<Workload, number>()
  private readonly lanes = new Map<Workload, Lanes>()
  private read = 0

  grow({ events }: History): void {
    for (; this.read < events.length; this.read += 1) {
      const event = events[this.read] as HistoryEvent
      const { atMs, ordinal } = event.step
      if (atMs >= (this.changesMs.at(-1) ?? -Infinity) + CHANGE_GAP_MS) this.changesMs.push(atMs)
      const workload = event.kind === 'task' ? event.task.workload : event.kind === 'version' ? event.workload : null
      const firsts = isTrouble(event) ? this.troubles : isReplacement(event) ? this.replacements : null
      if (workload && firsts && !firsts.has(workload)) firsts.set(workload, ordinal)
    }
  }

  /** Times at which something changed, up to a time. */
  changesUntil(atMs: number): readonly number[] {
    const { changesMs } = this
    return changesMs.slice(
      0,
      firstNot(0, changesMs.length, (k) => (changesMs[k] as number) <= atMs),
    )
  }

  /** Whether a task of the workload has failed or was out of reach, up to a record. */
  hadTrouble(workload: Workload, ordinal: number): boolean {
    return (this.troubles.get(workload) ?? Infinity) <= ordinal
  }

  /** Whether the workload had trouble or planned replacements, so that its instance rows are worth unfolding. */
  isEventful(workload: Workload, ordinal: number): boolean {
    return this.hadTrouble(workload, ordinal) || (this.replacements.get(workload) ?? Infinity) <= ordinal
  }

  /** The rows that have begun up to a record. A task's row depends on no later record. */
  lanesUntil(workload: Workload, ordinal: number): readonly Lane[] {
    const lanes = this.lanes.get(workload) ?? new Lanes()
    this.lanes.set(workload, lanes)
    lanes.grow(workload.tasks)
    const { all } = lanes
    return all.slice(
      0,
      firstNot(0, all.length, (k) => (all[k]?.[0].steps[0]?.ordinal ?? 0) <= ordinal),
    )
  }
}

const OUTLINES = new WeakMap<History, Outline>()

export function outlineOf(history: History): Outline {
  const outline = OUTLINES.get(history) ?? new Outline()
  OUTLINES.set(history, outline)
  outline.grow(history)
  return outline
}
