/**
 * Hosts take different times to pull an image. In a submission or a scale-up, they still share one row for each step:
 *
 *     2 s  agent-1: start, running         7 s  start /web × 2
 *     7 s  agent-2: start, running    →         /web × 2 running
 */
import type { Task } from '#facts/history/types.ts'
import { onlyAddsInstances } from '../facts.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { isStartingOrRunning } from '../scan/taskEvents.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import type { RowPlan } from './plan.ts'
import { PARALLEL_MS } from './sharingRules.ts'

/**
 * A task that is further behind the one before it gets rows of its own. By default, a pull takes up to 8 s, and the BCS
 * daemon checks its processes every 10 s.
 */
const MAX_LAG_MS = 12_000

const HOST_STEPS: ReadonlySet<EventKind> = new Set([
  ...(['fetch', 'pull', 'start', 'checkFails', 'healthy', 'healthyUpdate'] as const),
  ...(['handOver', 'download', 'poll', 'daemonStarts', 'pollAnswer'] as const),
])

/** A step of a launch that each host takes at its own pace. */
export const isHostStep = ({ kind, update }: ChapterEvent): boolean =>
  HOST_STEPS.has(kind) || (kind === 'status' && isStartingOrRunning(update?.state ?? ''))

/** Tracks which rows of a chapter a slower host can still join. */
export class SharedSteps {
  private readonly tasksByOpenRow = new Map<RowPlan, Set<Task>>()
  /** The tasks that have failed, were killed, or have a lost or late message. */
  private readonly troubled = new Set<Task>()
  private readonly scan: Scan
  private readonly chapter: ChapterLog
  private readonly cursor: number

  constructor(scan: Scan, chapter: ChapterLog, cursor: number) {
    this.scan = scan
    this.chapter = chapter
    this.cursor = cursor
  }

  /** A row stands at its last host. So trouble closes the task's rows, or it would stand above them. */
  record(event: ChapterEvent, row: RowPlan): void {
    const { task, kind } = event
    if (!task || (this.chapter.kind !== 'launch' && this.chapter.kind !== 'change')) return
    const isStep = isHostStep(event)
    const isRoutine = isStep || kind === 'heldOffer' || kind === 'accept' || kind === 'launch' || kind === 'report'
    if (isStep && row.events[0] === event) this.tasksByOpenRow.set(row, new Set())
    this.tasksByOpenRow.get(row)?.add(task)
    if (isRoutine && !this.isHeldUp(event, task)) return
    this.troubled.add(task)
    for (const [open, tasks] of this.tasksByOpenRow) if (tasks.has(task)) this.tasksByOpenRow.delete(open)
  }

  /** A task joins only the rows that began after its accept, so that a later round of offers has its own. */
  canJoin(row: RowPlan, event: ChapterEvent): boolean {
    const { scan, chapter } = this
    const { task, ordinal } = event
    const [first, last = first] = [row.events[0], row.events.at(-1)]
    if (!task || this.tasksByOpenRow.get(row)?.has(task) !== false || row.folded.length > 0) return false
    if (task.acceptOrdinal > first.ordinal || this.isHeldUp(event, task)) return false
    const isFaultBetween = ({ kind, visibleFromOrdinal: at }: ChapterLog): boolean =>
      kind === 'fault' && at > last.ordinal && at < ordinal
    const lagMs = scan.timeOf(ordinal) - scan.timeOf(last.ordinal)
    return lagMs <= MAX_LAG_MS && onlyAddsInstances(chapter, ordinal) && !scan.chapters.some(isFaultBetween)
  }

  /** The delay of a dropped message is NaN. */
  private isHeldUp({ messages }: ChapterEvent, task: Task): boolean {
    const isLate = (sent: number): boolean => sent <= this.cursor && !(this.scan.delayMs(sent) <= PARALLEL_MS)
    return this.troubled.has(task) || messages.some(isLate)
  }
}
