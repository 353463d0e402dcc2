/**
 * Builds the timeline's row for one workload (an app or job), or for the sum of several. Its bars show how many of the
 * wanted instances really serve, and its marks show failed tasks. `SeenRun` is the run as far as the user has played it.
 *
 * The run's history has the instance counts and the causes of waiting as two separate lists. We cut the time wherever
 * either changes, and draw one bar for each of the resulting segments:
 *
 *     counts   | 0 of 2                          | 2 of 2  |
 *     waits    | InsufficientCpus   | Pulling    |
 *     bars     | starting, blocked  | starting   | serving |
 */
import { partitionPoint } from '#base/search.ts'
import type { Why } from '#model/explanation.ts'
import { isTransient } from '#facts/waits/causeClasses.ts'
import { LASTING_MS, QUEUE_FACTOR } from '#facts/history/thresholds.ts'
import { countStepsUntil, IN_FLIGHT_MS, stepAt, stepsToSpans, tasksUntil } from '#facts/history/steps.ts'
import type { Span, Wait, Workload } from '#facts/history/types.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { delaysOnlyStatus } from '#facts/waits/heldStatus.ts'
import { stretchesOf } from '#facts/waits/waits.ts'
import { hasOutlivedFailures } from '#facts/why/failures.ts'
import { type ServingStep, servingStepsOf, summedSteps } from './servingSteps.ts'
import { barTextOf } from './servingText.ts'
import { endMark, taskEndAsOf } from './taskBars.ts'
import type { Bar, BarVariant, Mark, RowContent, SeenRun } from './types.ts'

/** A period with the same numbers and the same `wait`: the reason why instances are missing, if known. */
export interface Segment extends ServingStep {
  readonly toMs: number
  /** Since when so many instances serve and are wanted. */
  readonly sinceMs: number
  readonly wait: Wait | null
  /** How much longer the count has lasted after this period. */
  readonly tailMs?: number
  /** When the count changed; Infinity if it still holds. */
  readonly countEndMs?: number
}

/** Causes of waiting that occur in a normal launch, and need no label. */
const NORMAL_LAUNCH_CAUSES = new Set<Why>(['OffersSuppressed', 'Starting', 'Pulling', 'Unhealthy', 'NotReady'])

/** A span is the period in which one entry (`step`) of the counts or waits holds. An open span has not ended yet. */
const endMsOf = ({ open, toMs }: Pick<Span<Wait>, 'open' | 'toMs'>): number => (open ? Infinity : toMs)

const NO_WAIT = { wait: null, untilMs: Infinity }

export function workloadContent(run: SeenRun, workload: Workload): RowContent {
  const segments = splitIntoSegments(run, servingStepsOf(workload, run), stretchesOf(run, workload)).map((segment) =>
    !segment.wait || isHeldUp(run, workload, segment) ? segment : { ...segment, wait: null },
  )
  const failures = tasksUntil(workload, run.ordinal)
    .flatMap((task) => endMark(run, task))
    .filter(({ variant }) => variant === 'failed')
    .map(atRealEnd)
    .sort((a, b) => a.fromMs - b.fromMs)
  const notes = failureNotes(run, workload, failures)
  return { bars: barsOf(run, segments, [workload], failures), marks: failures, notes }
}

/** Whether a segment's wait keeps instances from serving. A pull takes its time with or without a master. */
function isHeldUp(run: SeenRun, workload: Workload, { wait, atMs, toMs }: Segment): boolean {
  const { trace, scenario } = run
  const at = (atMs + Math.min(run.at, toMs)) / 2
  const ordinal = Math.min(run.ordinal, trace.ordinalAt(at))
  return !delaysOnlyStatus({ trace, scenario, ordinal, at }, workload, wait?.why ?? null)
}

/** The master may hear of an end much later, as when a dead host returns. A mark there would look like a new failure. */
function atRealEnd(mark: Mark): Mark {
  const { processChanges = [], steps = [] } = mark.task ?? {}
  const change = stepAt(processChanges, mark.ordinal)
  // A launch that never reached its host has no process. It failed when the master gave it up.
  const end = change ? !change.isAlive && change : steps.find(({ state }) => state === 'unreachable')
  return end && mark.fromMs - end.atMs > IN_FLIGHT_MS ? { ...mark, fromMs: end.atMs } : mark
}

/** Splits the counts into periods wherever the cause of a shortage changes, and merges equal neighbours. */
function splitIntoSegments(run: SeenRun, countSteps: readonly ServingStep[], waits: readonly Span<Wait>[]): Segment[] {
  const segments: Segment[] = []
  for (const span of stepsToSpans(countSteps, run)) {
    const counts = span.step
    let atMs = span.fromMs
    while (atMs < endMsOf(span)) {
      const { wait, untilMs } = counts.serving < counts.wanted ? waitAt(waits, atMs) : NO_WAIT
      const last = segments.at(-1)
      const sinceMs = last?.serving === counts.serving && last.wanted === counts.wanted ? last.sinceMs : atMs
      const segment = { ...counts, atMs, toMs: Math.min(endMsOf(span), untilMs), sinceMs, wait }
      if (last && canMerge(last, segment)) segments[segments.length - 1] = { ...last, toMs: segment.toMs }
      else segments.push(segment)
      atMs = segment.toMs
    }
  }
  const endOfCount = new Map(segments.map(({ sinceMs, toMs }) => [sinceMs, toMs]))
  return segments.map((segment) => {
    const countEndMs = endOfCount.get(segment.sinceMs) ?? Infinity
    const tailMs = Math.max(0, Math.min(run.at, countEndMs) - segment.toMs)
    return { ...segment, tailMs, countEndMs }
  })
}

/** Why instances wait at a time (null if that is not known), and until when this answer holds. */
function waitAt(waits: readonly Span<Wait>[], atMs: number): { wait: Wait | null; untilMs: number } {
  // The first span that has not ended by then.
  const span = waits[partitionPoint(0, waits.length, (k) => endMsOf(waits[k] as Span<Wait>) <= atMs)]
  if (!span) return NO_WAIT
  if (span.fromMs > atMs) return { wait: null, untilMs: span.fromMs }
  return { wait: span.step.why === null ? null : span.step, untilMs: endMsOf(span) }
}

function canMerge(a: Segment, b: Segment): boolean {
  return (['wanted', 'serving', 'believed', 'unconfirmed', 'isUpgrading', 'wait'] as const).every(
    (key) => a[key] === b[key],
  )
}

/**
 * Alternative texts for the note beside the row's name, longest first: "6 killed: health check (v2)" and "6 killed:
 * health check". The version is named only if the workload has several, and all failures have the same one.
 */
function failureNotes({ words: { t }, ordinal }: SeenRun, workload: Workload, failures: readonly Mark[]): string[] {
  const tasks = failures.flatMap(({ task }) => task ?? [])
  const [first] = tasks
  if (!first) return []
  const commonCause = (['health', 'finished'] as const).find((cause) =>
    tasks.every((task) => taskEndAsOf(task, ordinal)?.end.cause === cause),
  )
  const note = t(`failures.${commonCause ?? 'other'}`, { count: tasks.length })
  const shouldNameVersion =
    countStepsUntil(workload.versions, ordinal) > 1 && tasks.every(({ version }) => version === first.version)
  return shouldNameVersion ? [t('failures.version', { failures: note, n: first.version }), note] : [note]
}

/**
 * A shortage is drawn as missing if instances were lost or are failing. Otherwise they are only waiting or
 * starting, which is no trouble.
 */
function barsOf(
  run: SeenRun,
  segments: readonly Segment[],
  workloads: readonly Workload[],
  failures: readonly Mark[],
): Bar[] {
  const workload = workloads.length === 1 ? (workloads[0] ?? null) : null
  const countFailuresBefore = (ms: number) =>
    partitionPoint(0, failures.length, (k) => (failures[k] as Mark).fromMs < ms)
  const bars: Bar[] = []
  let shortageStartMs = 0
  const mostServing = segments.reduce((most, { serving }) => Math.max(most, serving), 0)
  for (const segment of segments) {
    const { toMs, serving, wanted, expected, believed, unconfirmed, wait } = segment
    if (serving >= wanted) {
      shortageStartMs = toMs // The next shortage begins here at the earliest.
      const isInDoubt = unconfirmed > 0 || believed !== serving
      if (serving > 0) bars.push(barOf(run, segment, isInDoubt ? 'unconfirmed' : 'serving', workloads))
      continue
    }
    const isQueue = workload?.kind === 'job' && wanted > QUEUE_FACTOR * mostServing
    if (isQueue && serving > 0) {
      bars.push({
        ...barOf(run, segment, believed > serving ? 'missing' : 'starting', workloads),
        level: serving / mostServing,
        isBlocked: false, // A queue waits as a matter of course.
      })
      shortageStartMs = toMs
      continue
    }
    const hasFailed = countFailuresBefore(toMs) > countFailuresBefore(shortageStartMs)
    const isTrouble =
      serving < Math.max(expected, believed) || (hasFailed && !haveFailuresEnded(run, segment, workload))
    if (!isTrouble) shortageStartMs = toMs
    const bar = barOf(run, segment, isTrouble ? 'missing' : 'starting', workloads)
    const last = bars.at(-1)
    // Until its first instance serves, the label of a starting app names no cause, so one bar covers all of them.
    const continuesStart =
      last?.toMs === bar.fromMs && wait !== null && workload?.kind !== 'job' && [last, bar].every(isBareStart)
    if (continuesStart) bars[bars.length - 1] = { ...last, toMs }
    else bars.push(bar)
  }
  return bars
}

/** Whether, by the end of a segment, a later instance has outlived the failed ones. */
function haveFailuresEnded(run: SeenRun, { serving, toMs }: Segment, workload: Workload | null): boolean {
  if (!workload || serving === 0) return false
  const { trace, scenario } = run
  const at = Math.min(run.at, toMs)
  const ordinal = Math.min(run.ordinal, trace.ordinalAt(at))
  const app = appAt(trace, workload.framework, workload.id, ordinal)
  return app !== null && hasOutlivedFailures({ trace, scenario, ordinal, at }, app)
}

const isBareStart = ({ variant, level, isBlocked }: Bar): boolean => variant === 'starting' && level === 0 && !isBlocked

function isStuck({ why, atMs, diagnosedAt }: Wait): boolean {
  if (why === null || NORMAL_LAUNCH_CAUSES.has(why)) return false
  return !isTransient(why) || diagnosedAt.atMs - atMs >= LASTING_MS
}

function barOf(run: SeenRun, segment: Segment, variant: BarVariant, workloads: readonly Workload[]): Bar {
  const { atMs, toMs, ordinal, serving, wanted, wait } = segment
  const isBlocked = variant === 'starting' && wait !== null && isStuck(wait)
  const text = barTextOf(run, segment, variant === 'starting' && !isBlocked, workloads)
  // The bar of a shortage is partly filled, to show the fraction that serves. Other bars need no such filling.
  const level = serving < wanted ? serving / wanted : 0
  return { variant, fromMs: atMs, toMs, ordinal, text, level, isBlocked }
}

/** The row that sums up several workloads. */
export function sumContent(run: SeenRun, workloads: readonly Workload[]): RowContent {
  const segments = splitIntoSegments(run, summedSteps(workloads, run), [])
  return { bars: barsOf(run, segments, workloads, /* failures */ []) }
}
