/** Timeline bars for one workload (an app or job), or the sum of several: serving instances out of those wanted. */
import { partitionPoint } from '#base/search.ts'
import type { Why } from '#model/explanation.ts'
import { countStepsUntil, stepsToSpans, tasksUntil } from '../history/steps.ts'
import type { InstanceCounts, Span, RecordStamp, Wait, Workload } from '../history/types.ts'
import { waitsOf } from '../history/waits.ts'
import { endMark, endStepAt, whoCountsAsRunning } from './taskBars.ts'
import { lengthText } from './times.ts'
import type { Bar, BarVariant, ItemText, Mark, RowContent, SeenRun } from './types.ts'

/**
 * Numbers of instances from one moment on. `serving`: of any version; `running`: of the newest; `old`: of earlier
 * versions; `unconfirmed`: counted, but cut off or dead.
 */
type CountsStep = RecordStamp & Pick<InstanceCounts, 'wanted' | 'running' | 'serving' | 'unconfirmed' | 'old'>

/** A period with the same numbers and the same cause. */
interface Segment extends CountsStep {
  readonly toMs: number
  readonly wait: Wait | null
}

/** Causes of waiting that occur in a normal launch, and do not mark instances as missing. */
const NORMAL_LAUNCH_CAUSES = new Set<Why>(['OffersSuppressed', 'Starting', 'Pulling', 'Unhealthy', 'NotReady'])

function isSame(a: Segment, b: Segment): boolean {
  return (['wanted', 'running', 'serving', 'unconfirmed', 'wait'] as const).every((key) => a[key] === b[key])
}

/** An open span has not ended yet. */
const endOf = ({ open, toMs }: Pick<Span<Wait>, 'open' | 'toMs'>): number => (open ? Infinity : toMs)

const NO_WAIT = { wait: null, untilMs: Infinity }

/** Why instances wait at a time (null if that is not known), and until when this answer holds. */
function waitAt(waits: readonly Span<Wait>[], atMs: number): { wait: Wait | null; untilMs: number } {
  const next = waits[partitionPoint(0, waits.length, (k) => endOf(waits[k] as Span<Wait>) <= atMs)]
  if (!next) return NO_WAIT
  if (next.fromMs > atMs) return { wait: null, untilMs: next.fromMs }
  return { wait: next.step.why === null ? null : next.step, untilMs: endOf(next) }
}

/** Splits the counts into periods wherever the cause of a shortage changes, and merges equal neighbours. */
function splitIntoSegments(
  run: SeenRun,
  countSteps: readonly CountsStep[],
  waits: readonly Span<Wait>[],
): readonly Segment[] {
  const segments: Segment[] = []
  for (const span of stepsToSpans(countSteps, run)) {
    const counts = span.step
    let atMs = span.fromMs
    while (atMs < endOf(span)) {
      const { wait, untilMs } = counts.serving < counts.wanted ? waitAt(waits, atMs) : NO_WAIT
      const segment = { ...counts, atMs, toMs: Math.min(endOf(span), untilMs), wait }
      const last = segments.at(-1)
      if (last && isSame(last, segment)) segments[segments.length - 1] = { ...last, toMs: segment.toMs }
      else segments.push(segment)
      atMs = segment.toMs
    }
  }
  return segments
}

/** Alternative labels for the cause of a wait, longest first; empty if the cause is unknown or hidden. */
function causeTexts({ names, words }: SeenRun, wait: Wait | null, workload: Workload | null): readonly string[] {
  const cause = wait && workload ? names.cause(wait, workload) : null
  if (cause === null) return []
  return /^hostname\W+UNIQUE$/.test(String(wait?.facts['needed'])) ? [cause, words.t('count.unique')] : [cause]
}

/** The alternative labels of a job's bar, longest first. */
function jobLabels({ words: { t, colon } }: SeenRun, { serving, wanted }: Segment, causes: readonly string[]) {
  const onlyRunning = t('count.running', { serving })
  const counts = serving < wanted ? t('count.job', { serving, waiting: wanted - serving }) : onlyRunning
  return [...causes.map((cause) => counts + colon + cause), counts, onlyRunning, String(serving)]
}

/** The alternative labels of an app's bar, longest first. */
function appLabels(run: SeenRun, segment: Segment, variant: BarVariant, causes: readonly string[], durationMs: number) {
  const { t, colon } = run.words
  const { serving, running, wanted, unconfirmed, old } = segment
  const counts = t('count.short', { serving, wanted })
  if (unconfirmed > 0) {
    const params = { counted: counts, count: unconfirmed, who: whoCountsAsRunning(run, segment.toMs) }
    return [t('count.doubted', params), t('count.doubtedShort', params)]
  }
  // The list of apps counts only the newest version.
  const versions = { old: serving - running, running, wanted }
  if (serving > running && old > 0) return [t('count.old', versions), t('count.oldShort', versions)]
  if (serving > Math.min(running, wanted)) return [t('count.surplus', { serving, wanted })]
  if (serving === wanted) return [t('count.serving', { serving, wanted }), counts]
  // A past bar labelled “0 of 4” would seem to contradict the list of apps, which says “4 of 4” by now.
  if (serving === 0 && variant === 'starting') return [t('count.starting')]
  const time = lengthText(run.words, durationMs)
  const countsAndTime = durationMs < 1000 ? counts : t('lasting', { what: counts, time })
  // Without the duration, which the bar's length shows too, the cause may still fit.
  const countsAndCause = causes.slice(-1).map((cause) => counts + colon + cause)
  return [...causes.map((cause) => countsAndTime + colon + cause), ...countsAndCause, countsAndTime, counts]
}

function barOf(run: SeenRun, segment: Segment, variant: BarVariant, workload: Workload | null): Bar {
  const { atMs, toMs, ordinal, serving, wanted, wait } = segment
  const text = (durationMs: number): ItemText => {
    const causes = causeTexts(run, wait, workload)
    const isJob = workload?.kind === 'job' || workload?.kind === 'tasks'
    const labels = isJob ? jobLabels(run, segment, causes) : appLabels(run, segment, variant, causes, durationMs)
    return { labels, detail: labels[0] ?? '' }
  }
  return { variant, fromMs: atMs, toMs, ordinal, text, level: serving < wanted ? serving / wanted : 0 }
}

/**
 * A shortage is drawn as missing if instances were lost, have failed or cannot be placed. Otherwise they are only
 * starting, which is no trouble.
 */
function barsOf(
  run: SeenRun,
  segments: readonly Segment[],
  workload: Workload | null,
  failures: readonly Mark[],
): Bar[] {
  const failuresBefore = (ms: number) => partitionPoint(0, failures.length, (k) => (failures[k] as Mark).fromMs < ms)
  const bars: Bar[] = []
  let peakServing = 0
  let shortageStartMs = 0
  for (const segment of segments) {
    const { toMs, serving, wanted, unconfirmed, wait } = segment
    peakServing = Math.min(wanted, Math.max(peakServing, serving))
    if (serving >= wanted) {
      shortageStartMs = toMs
      if (serving > 0) bars.push(barOf(run, segment, unconfirmed > 0 ? 'unconfirmed' : 'serving', workload))
      continue
    }
    // The tasks of a job are meant to end.
    const hasLost = serving < peakServing && workload?.kind !== 'job'
    const hasFailed = failuresBefore(toMs) > failuresBefore(shortageStartMs)
    const isStuck = wait?.why && !NORMAL_LAUNCH_CAUSES.has(wait.why)
    bars.push(barOf(run, segment, hasLost || hasFailed || isStuck ? 'missing' : 'starting', workload))
  }
  return bars
}

/** `6 killed: health check (v2)`; with the version if all failures have the same one. */
function failuresNote({ words: { t }, ordinal }: SeenRun, workload: Workload, failures: readonly Mark[]): string[] {
  const tasks = failures.flatMap(({ task }) => task ?? [])
  const [first] = tasks
  if (!first) return []
  const isHealth = tasks.every((task) => endStepAt(task, ordinal)?.end.cause === 'health')
  const note = t(isHealth ? 'failures.health' : 'failures.other', { count: tasks.length })
  const hasVersion =
    countStepsUntil(workload.versions, ordinal) > 1 && tasks.every(({ version }) => version === first.version)
  return hasVersion ? [t('failures.version', { failures: note, n: first.version }), note] : [note]
}

export function workloadContent(run: SeenRun, workload: Workload): RowContent {
  const segments = splitIntoSegments(run, workload.counts, waitsOf(run, workload))
  const failures = tasksUntil(workload, run.ordinal)
    .flatMap((task) => endMark(run, task))
    .filter(({ variant }) => variant === 'failed')
    .sort((a, b) => a.ordinal - b.ordinal)
  const notes = failuresNote(run, workload, failures)
  return { bars: barsOf(run, segments, workload, failures), marks: failures, notes }
}

export function sumContent(run: SeenRun, workloads: readonly Workload[]): RowContent {
  const newest = new Map<Workload, InstanceCounts | null>(workloads.map((workload) => [workload, null]))
  const countSteps: CountsStep[] = []
  let [wanted, serving, unconfirmed] = [0, 0, 0]
  for (const event of run.history.events) {
    if (event.step.ordinal > run.ordinal) break
    if (event.kind !== 'counts' || !newest.has(event.workload)) continue
    const { step } = event
    const before = newest.get(event.workload)
    newest.set(event.workload, step)
    // One workload's surplus must not hide another's shortage.
    serving += Math.min(step.serving, step.wanted) - Math.min(before?.serving ?? 0, before?.wanted ?? 0)
    wanted += step.wanted - (before?.wanted ?? 0)
    unconfirmed += step.unconfirmed - (before?.unconfirmed ?? 0)
    if (countSteps.at(-1)?.atMs === step.atMs) countSteps.pop()
    countSteps.push({ ordinal: step.ordinal, atMs: step.atMs, wanted, running: serving, serving, unconfirmed, old: 0 })
  }
  const segments = splitIntoSegments(run, countSteps, /* waits */ [])
  return { bars: barsOf(run, segments, /* workload */ null, /* failures */ []) }
}
