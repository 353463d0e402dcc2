/** Timeline bars for one workload, or the sum of several: serving instances out of the desired number. */
import type { Why } from '#model/questions.ts'
import { countStepsUntil, stepsToSpans, tasksUntil } from '../history/steps.ts'
import type { InstanceCounts, Span, RecordStamp, Wait, Workload } from '../history/types.ts'
import { waitsOf } from '../history/waits.ts'
import { whoCountsAsRunning } from './whoCounts.ts'
import { endMark, endStepAt } from './taskBars.ts'
import { lengthText } from './times.ts'
import type { Bar, BarVariant, ItemText, Mark, RowContent, SeenRun } from './types.ts'

/** Instances. `serving`: of any version; `running`: of the newest; `unconfirmed`: counted, but cut off or dead. */
type CountsStep = RecordStamp & Pick<InstanceCounts, 'wanted' | 'running' | 'serving' | 'unconfirmed' | 'old'>

/** A period with the same numbers and the same cause. */
interface Segment extends CountsStep {
  readonly toMs: number
  readonly wait: Wait | null
}

/** Causes of waiting that occur in a normal launch, and do not mark instances as missing. */
const NORMAL_LAUNCH_CAUSES: ReadonlySet<Why | null> = new Set([
  null,
  'OffersSuppressed',
  'Starting',
  'Pulling',
  'Unhealthy',
  'NotReady',
] as const)

function isSame(a: Segment, b: Segment): boolean {
  return (['wanted', 'running', 'serving', 'unconfirmed', 'wait'] as const).every((key) => a[key] === b[key])
}

/** Splits the counts into periods wherever the cause of a shortage changes, and merges equal neighbours. */
function splitIntoSegments(
  run: SeenRun,
  countSteps: readonly CountsStep[],
  waits: readonly Span<Wait>[],
): readonly Segment[] {
  const segments: Segment[] = []
  let k = 0
  for (const { step, fromMs, toMs, open } of stepsToSpans(countSteps, run)) {
    for (let atMs = fromMs, endMs = open ? Infinity : toMs; atMs < endMs;) {
      while (waits[k]?.open === false && (waits[k] as Span<Wait>).toMs <= atMs) k += 1
      const next = step.serving < step.wanted ? waits[k] : undefined
      const isWaiting = next !== undefined && next.fromMs <= atMs
      const changeMs = isWaiting ? (next.open ? Infinity : next.toMs) : (next?.fromMs ?? Infinity)
      const wait = isWaiting && next.step.why !== null ? next.step : null
      const segment = { ...step, atMs, toMs: Math.min(endMs, changeMs), wait }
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

function segmentText(
  run: SeenRun,
  segment: Segment & Pick<Bar, 'variant'>,
  workload: Workload | null,
  durationMs: number,
): ItemText {
  const { t, colon } = run.words
  const { serving, running: newest, wanted, unconfirmed: count, variant } = segment
  const short = t('count.short', { serving, wanted })
  const texts = (detail: string, ...shorter: string[]): ItemText => ({ detail, labels: [detail, ...shorter] })
  const causes = causeTexts(run, segment.wait, workload)
  if (workload?.kind === 'job' || workload?.kind === 'tasks') {
    const running = t('count.running', { serving })
    const counted = serving < wanted ? t('count.job', { serving, waiting: wanted - serving }) : running
    const [detail = counted, ...shorter] = causes.map((cause) => counted + colon + cause)
    return texts(detail, ...shorter, counted, running, String(serving))
  }
  if (count > 0) {
    const params = { counted: short, count, who: whoCountsAsRunning(run, segment.toMs) }
    return texts(t('count.doubted', params), t('count.doubtedShort', params))
  }
  // The list of apps counts only the newest version.
  const versions = { old: serving - newest, running: newest, wanted }
  if (serving > newest && segment.old > 0) return texts(t('count.old', versions), t('count.oldShort', versions))
  if (serving > Math.min(newest, wanted)) return texts(t('count.surplus', { serving, wanted }))
  if (serving === wanted) return texts(t('count.serving', { serving, wanted }), short)
  // A past bar labelled “0 of 4” would seem to contradict the list of apps, which says “4 of 4” by now.
  if (serving === 0 && variant === 'starting') return texts(t('count.starting'))
  const lasting = durationMs < 1000 ? short : t('lasting', { what: short, time: lengthText(run.words, durationMs) })
  const [detail = lasting, ...shorter] = causes.map((cause) => lasting + colon + cause)
  // Without the duration, which the bar's length shows too, the cause may still fit.
  const brief = causes.slice(-1).map((cause) => short + colon + cause)
  return texts(detail, ...shorter, ...brief, lasting, short)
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
  let peakServing = 0
  let k = 0
  return segments.flatMap((segment): Bar[] => {
    const { atMs: fromMs, toMs, ordinal, serving, wanted, unconfirmed, wait } = segment
    peakServing = workload?.kind === 'job' ? 0 : Math.min(wanted, Math.max(peakServing, serving))
    // Failures before the last complete segment do not belong to this shortage.
    if (serving >= wanted) while ((failures[k]?.fromMs ?? Infinity) < toMs) k += 1
    if (wanted === 0 && serving === 0) return []
    const isMissing =
      serving < peakServing || !NORMAL_LAUNCH_CAUSES.has(wait?.why ?? null) || (failures[k]?.fromMs ?? Infinity) < toMs
    const complete: BarVariant = unconfirmed > 0 ? 'unconfirmed' : 'serving'
    const variant = serving >= wanted ? complete : isMissing ? 'missing' : 'starting'
    const text = (durationMs: number): ItemText => segmentText(run, { ...segment, variant }, workload, durationMs)
    return [{ variant, fromMs, toMs, ordinal, text, level: serving < wanted ? serving / wanted : 0 }]
  })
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
    const [{ step }, before] = [event, newest.get(event.workload)]
    newest.set(event.workload, step)
    // One workload's surplus must not hide another's shortage.
    serving += Math.min(step.serving, step.wanted) - Math.min(before?.serving ?? 0, before?.wanted ?? 0)
    wanted += step.wanted - (before?.wanted ?? 0)
    unconfirmed += step.unconfirmed - (before?.unconfirmed ?? 0)
    if (countSteps.at(-1)?.atMs === step.atMs) countSteps.pop()
    countSteps.push({ ordinal: step.ordinal, atMs: step.atMs, wanted, running: serving, serving, unconfirmed, old: 0 })
  }
  return { bars: barsOf(run, splitIntoSegments(run, countSteps, []), null, []) }
}
