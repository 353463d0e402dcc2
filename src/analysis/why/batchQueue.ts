/** Recognises a batch queue that moves: its tasks start as others end. A fix must then raise their number at once. */
import { historyOf } from '#facts/history/history.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import { isApp, stepAt } from '#facts/history/steps.ts'
import type { EndCause } from '#facts/history/types.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import type { Explanation } from '#model/explanation.ts'
import type { Course, Forecast } from '#model/fixes.ts'
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import { lastRecordMs } from './betterCounts.ts'
import type { Replay } from './replay.ts'

/** Twice the default duration of a decline filter: the gap that one task leaves is filled within this time. */
const REFILL_MS = 10_000

/** The most tasks of a framework that run together at any time of a period. */
function mostAtOnce(run: Replay, framework: string, fromMs: number, toMs: number): number {
  const jobs = historyOf(run).workloads.filter((workload) => workload.framework === framework)
  return summarize(serviceIn(jobs, fromMs, toMs)).most
}

/** When the tasks of a framework start, in ascending order. */
export function startTimes(run: Replay, scheduler: string | null, afterMs: number, untilMs = Infinity): number[] {
  const tasks = historyOf(run).tasks.filter(({ framework }) => framework === scheduler)
  return tasks
    .map(({ launch }) => launch.service[0]?.atMs ?? 0)
    .filter((ms) => ms > afterMs && ms <= untilMs)
    .sort((a, b) => a - b)
}

const startsTask = (...args: Parameters<typeof startTimes>): boolean => startTimes(...args).length > 0

/** When the tasks of a batch framework are lost, between the question and a time. */
export function lossTimes(
  run: Replay,
  { at, scheduler }: Explanation,
  untilMs: number,
  causes: readonly EndCause[] = ['lost'],
): number[] {
  const { ordinal } = run.momentAt(untilMs)
  return historyOf(run).tasks.flatMap(({ framework, workload, steps }) => {
    const step = framework === scheduler && !isApp(workload) ? stepAt(steps, ordinal) : undefined
    return step?.state === 'ended' && causes.includes(step.end.cause) && step.atMs > at ? step.atMs : []
  })
}

/** What has become of a queue by `endMs`. */
export function queueEnd(run: Replay, asked: Explanation, endMs: number, isWaiting: boolean) {
  const { at, scheduler } = asked
  const losses = lossTimes(run, asked, endMs, ['lost', 'teardown'])
  const queueEmptyAtMs = isWaiting ? undefined : startTimes(run, scheduler, at, endMs).at(-1)
  return {
    ...(queueEmptyAtMs !== undefined && { queueEmptyAtMs }),
    ...(losses.length > 0 && { lostTasks: { count: losses.length, atMs: losses.reduce((a, b) => Math.max(a, b)) } }),
  } satisfies Partial<Course>
}

/** Null unless the subject is a queue that moves. `run` has gone on without actions until `next`, or as far as it could. */
export function tasksAtOnceInMovingQueue(run: Replay, asked: Explanation, next: Next | null | undefined) {
  const { at, scheduler, instances } = asked
  const spec = run.scenario.frameworks.find(({ id }) => id === scheduler)
  if (spec?.kind !== 'batch') return null
  const queuedAt = (ms: number): number => {
    const { wanted = 0, serving = 0 } = pendingWorkloadOf(run.momentAt(ms), asked) ?? {}
    return wanted - serving
  }
  const untilMs = Math.max(at, next ? next.atMs - SAME_EVENT_MS - 1 : lastRecordMs(run))
  const recent = mostAtOnce(run, spec.id, at - REFILL_MS, at)
  // Between the end of one task and the start of the next, the count is lower for a moment.
  const onlyFillsGap = next?.outcome === 'more' && next.atMs <= at + REFILL_MS && next.running <= recent
  if (onlyFillsGap) return Math.max(next.running, mostAtOnce(run, spec.id, at, at + REFILL_MS))
  // A queue also gets shorter if its tasks are lost.
  const hasMoved = instances.running > 0 && queuedAt(untilMs) < queuedAt(at) && startsTask(run, scheduler, at, untilMs)
  return hasMoved ? instances.running : null
}

/** Whether a queue goes on at its present pace after the cause of its wait has changed. */
export function keepsMoving(
  run: Replay,
  { census, scheduler, instances }: Explanation,
  { next, course }: Forecast,
): boolean {
  if (!census.isBatch || next?.outcome !== 'cause' || course?.rise || instances.running === 0) return false
  return startsTask(run, scheduler, next.atMs)
}
