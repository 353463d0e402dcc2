/**
 * Finds the instance that a launch follows, and its relay (README.md).
 *
 *     record 624   step 8 arrives, for the last instance
 *     record 670   TASK_RUNNING reaches the agent          step 9
 *     record 729   TASK_STARTING reaches the client        no stop: its row is above step 9, but later
 *     record 749   TASK_RUNNING reaches the master         step 10
 */
import { clamp } from '#base/clamp.ts'
import { getOrAdd } from '#base/collections.ts'
import { textsIn } from '#model/trace/messageParts.ts'
import { greatest, max } from 'd3'
import { contestOf } from '#narration/contest/contest.ts'
import type { Task } from '#facts/history/types.ts'
import type { OverviewArrow, PlaybackStop } from '#narration/chapters/chapter.ts'
import { onlyAddsInstances } from '#narration/chapters/facts.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '#narration/chapters/scan/types.ts'
import { type PlannedRow, rowsAndStopsOf } from '#narration/chapters/stops.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import { overviewLane } from './overviewMarks.ts'

export interface Relay {
  readonly task: Task
  /** How many instances share its row. */
  readonly instanceCount: number
  readonly rowId: string
  /** A stop for each message that arrives. */
  readonly hops: readonly (PlaybackStop & { readonly record: number })[]
  readonly arrows: readonly OverviewArrow[]
  /** Only Marathon passes updates on to its client. */
  readonly hasClient: boolean
  /** The row of TASK_STARTING, if it is still on its way at step 9. */
  readonly overlappedRowId: string | undefined
  readonly startingArrivals: readonly number[]
  /** The TASK_STARTING that reached the master with TASK_RUNNING as the latest state, if any. */
  readonly earlyReport: number | undefined
}

interface FollowedLaunch {
  /** Not set for a chapter with several waves. */
  readonly instance?: string | undefined
  readonly relay?: Relay | undefined
}

const HOP_TO_SCHEDULER = 2
const LAUNCHES = new WeakMap<object, FollowedLaunch>()

export const relayOf = (scan: Scan, chapterId: string): Relay | undefined => followedLaunch(scan, chapterId).relay

/** A batch job goes on with other tasks, so it has none at a record (`ordinal`) after its first launch. */
export function followedInstance(scan: Scan, chapterId = '', ordinal = 0): string | undefined {
  const { instance, relay } = followedLaunch(scan, chapterId)
  const isOver = ordinal > (relay?.hops.at(-1)?.ordinal ?? 0)
  return isOver && !scan.chaptersById.get(chapterId)?.workload?.isAppOrBcsProcess ? undefined : instance
}

function followedLaunch(scan: Scan, chapterId: string): FollowedLaunch {
  const chapter = scan.chaptersById.get(chapterId)
  if (!chapter?.workload) return {}
  const contest = contestOf(scan)
  if (contest && (contest.isTakenOver(chapter) || !contest.kept.includes(chapter))) return {}
  return getOrAdd(LAUNCHES, rowsAndStopsOf(scan, chapter), () => findLaunch(scan, chapter))
}

function reports({ kind, plan }: PlannedRow, state: string): boolean {
  const { update } = plan.events[0]
  return kind === 'status' && update?.state === state && update.firstHop === 'toAgent'
}

/** Infinity if the update gets stuck or lost, so that the launch follows the instance that has the trouble. */
function arrivalAtScheduler(scan: Scan, { messages }: ChapterEvent): number {
  const sent = messages[HOP_TO_SCHEDULER]
  return sent !== undefined && scan.deliveryAt(sent) === 'arrived' ? scan.arrivalOrLoss(sent) : Infinity
}

function findLaunch(scan: Scan, chapter: ChapterLog): FollowedLaunch {
  const { rows } = rowsAndStopsOf(scan, chapter)
  const isJob = !chapter.workload?.isAppOrBcsProcess
  const running = rows.filter(
    (row) => reports(row, 'TASK_RUNNING') && shownStepOf(scan.trace, row.plan.events[0].messages[0] as number) > 0,
  )
  const row = running.at(isJob ? 0 : -1)
  if (!row || (!isJob && row.plan.folded.length > 0) || !rows.some(({ kind }) => kind === 'launch')) return {}
  const { task, messages = [] } =
    greatest(row.plan.events.toReversed(), (event) => arrivalAtScheduler(scan, event)) ?? {}
  if (!task) return {}
  const isOneLaunch = running.length === 1 || onlyAddsInstances(chapter, scan.trace.count - 1)
  return {
    instance: isOneLaunch ? toInstanceId(task.id) : undefined,
    relay: findRelay(scan, chapter, row, task, messages),
  }
}

function findRelay(
  scan: Scan,
  chapter: ChapterLog,
  row: PlannedRow,
  task: Task,
  messages: readonly number[],
): Relay | undefined {
  const { trace, scenario } = scan
  const { rows, stops } = rowsAndStopsOf(scan, chapter)
  const rowStop = stops.find(({ rowId }) => rowId === `${chapter.id}/${row.id}`)
  if (!rowStop) return undefined
  const rowsAbove = rows.filter(
    ({ completeOrdinal, plan }) =>
      completeOrdinal < rowStop.ordinal && plan.events.some((event) => event.task === task),
  )
  const launchedOrdinal = max(rowsAbove, (one) =>
    one.kind === 'status' || one.plan.events[0].ordinal > (messages[0] as number) ? undefined : one.completeOrdinal,
  )
  const hops = hopsOf(scan, rowStop, messages, launchedOrdinal ?? chapter.visibleFromOrdinal)
  const [first] = hops
  if (!first) return undefined

  const run = runIndex(trace, scenario)
  const overlapped = rowsAbove.find((one) => reports(one, 'TASK_STARTING') && one.completeOrdinal >= first.ordinal)
  const starting = scan.taskLog(task).updates.find(({ state }) => state === 'TASK_STARTING')?.messages ?? []
  const isStartingLost = starting.some((sent) => scan.deliveryAt(sent) === 'lost')
  return {
    task,
    instanceCount: new Set(row.plan.events.map((event) => event.task?.instance)).size,
    rowId: rowStop.rowId,
    hops,
    arrows: messages.map((sent) => {
      const [from, to] = [overviewLane(run.from(sent)), overviewLane(run.to(sent))]
      return { from, to, step: trace.stepOf(sent), fate: 'arrived' }
    }),
    hasClient: scenario.frameworks.some(({ id, kind }) => id === task.framework && kind === 'marathon'),
    overlappedRowId: overlapped && !isStartingLost ? `${chapter.id}/${overlapped.id}` : undefined,
    startingArrivals: starting.map((sent) => scan.arrivalOrLoss(sent)),
    earlyReport: starting.find(
      (sent) => textsIn(trace, sent, 'latestState')[0] === 'TASK_RUNNING' && scan.deliveryAt(sent) === 'arrived',
    ),
  }
}

/**
 * A hop stops when its receiver has handled it, but after `launchedOrdinal`: step 8 may reach another instance later.
 * The last hop takes over the row's stop. Empty if the hops do not fit before that.
 */
function hopsOf(
  scan: Scan,
  rowStop: PlaybackStop,
  messages: readonly number[],
  launchedOrdinal: number,
): Relay['hops'] {
  const run = runIndex(scan.trace, scan.scenario)
  const hops: Relay['hops'][number][] = []
  for (const [n, record] of messages.entries()) {
    if (scan.deliveryAt(record, rowStop.ordinal) !== 'arrived') break
    const arrival = scan.arrivalOrLoss(record)
    const latest = rowStop.ordinal - (messages.length - 1 - n)
    const earliest = Math.max(arrival, (hops.at(-1)?.ordinal ?? launchedOrdinal) + 1)
    if (earliest > latest) return []
    const handled = n === messages.length - 1 ? latest : effectsOf(run, arrival, DEPTH.messages).last
    hops.push({ ...rowStop, ordinal: clamp(handled, earliest, latest), topic: `hop ${n}`, record })
  }
  return hops
}
