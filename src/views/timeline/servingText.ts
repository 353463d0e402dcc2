/**
 * Labels a timeline bar that counts the instances of a workload (an app or job), as in "2 of 4 for 30 s: no agent has 3
 * CPUs free". A bar gets several labels, longest first, and shows the first that fits its width. Its `segment` is a
 * period in which the counts (`ServingStep`) stay the same. A label gives the fact, and then what the master or
 * the scheduler believes, if that differs.
 *
 * A `SeenRun` is the simulated run as far as the user has played it, with the translated texts (`words`, `names`).
 */
import { beliefAt } from '#facts/history/belief.ts'
import { type CensusRow, censusAt } from '#facts/history/census.ts'
import { stepAt } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Wait, Workload } from '#facts/history/types.ts'
import { hasUnreportedInstance } from '#facts/history/unreported.ts'
import { beliefText } from '#narration/text/beliefText.ts'
import { lastMomentBefore } from '#facts/trace/moment.ts'
import { instancesOfKind } from '#facts/why/appState.ts'
import type { Segment } from './servingBars.ts'
import { lengthText, momentText } from './times.ts'
import type { Bar, SeenRun } from './types.ts'

/** A bar that sums up several workloads names no cause. */
export function barTextOf(
  run: SeenRun,
  segment: Segment,
  isStarting: boolean,
  workloads: readonly Workload[],
): Bar['text'] {
  const workload = workloads.length === 1 ? (workloads[0] ?? null) : null
  return (durationMs) => {
    const causes = causeTexts(run, segment.wait, workload)
    const isJob = workload?.kind === 'job' || workload?.kind === 'tasks' // `tasks` is an external scheduler's job.
    const { instances, belief } = censusOf(run, segment, workloads)
    const facts = isJob
      ? jobLabels(run, segment, workload, causes)
      : (unusualLabels(run, segment, instances) ?? appLabels(run, segment, isStarting, causes, durationMs))
    const { words } = run
    const fact = isJob ? (facts[0] ?? '') : countText(run, segment, /* isLong */ segment.serving >= segment.wanted)
    const labels = belief
      ? [words.t('count.belief', { fact, belief: beliefText(words, belief, segment.toMs < Infinity) }), ...facts]
      : facts
    return {
      labels: workload && !isJob ? withFormerSize(run, segment, workload, labels) : labels,
      detail: labels[0] ?? '',
    }
  }
}

/** After a scaling, “3 of 6” would contradict the app's line. A bar without room to explain that gives no number. */
function withFormerSize(
  { words: { t }, ordinal }: SeenRun,
  segment: Segment,
  app: Workload,
  labels: readonly string[],
) {
  const { serving, wanted, expected, toMs } = segment
  const wantedNow = stepAt(app.counts, ordinal)?.wanted
  if (toMs === Infinity || serving === 0 || !wantedNow || wanted === wantedNow) return labels
  return [
    ...labels.map((label) => t('count.beforeScaling', { label })),
    ...(serving < expected ? [t('count.degraded')] : []),
  ]
}

/** The instances and the differing belief at the end of a segment. An ordinary segment needs neither. */
function censusOf(run: SeenRun, segment: Segment, workloads: readonly Workload[]) {
  const { believed, serving, unconfirmed, isUpgrading, toMs } = segment
  if (believed === serving && unconfirmed === 0 && !isUpgrading) return { instances: [], belief: null }
  const moment = lastMomentBefore(run, toMs)
  const censuses = workloads.map((workload) => ({ workload, rows: censusAt(moment, workload) }))
  const instances = censuses.flatMap(({ rows }) => rows)
  const beliefs =
    believed === serving ? [] : censuses.flatMap(({ workload, rows }) => beliefAt(moment, workload, rows) ?? [])
  const [first = null] = beliefs
  // A failed check or a kill takes a cut-off instance out of the count, although the master still lists it.
  const isStillListed = instances.some(({ reach, tasks }) => {
    const state = reach && stepAt(tasks[0].steps, segment.ordinal)?.state
    return state === 'unhealthy' || state === 'stopping'
  })
  if (isStillListed && believed < serving) return { instances, belief: null }
  if (!first || workloads.length === 1) return { instances, belief: first }
  // A scheduler's counts are not summed, because the workloads may have different schedulers.
  const isShared = beliefs.every(({ holder }) => holder === 'master')
  return { instances, belief: isShared ? { ...first, count: believed, serving } : null }
}

/** Alternative labels for the cause of a wait, longest first; empty if the cause is unknown or hidden. */
function causeTexts({ names, words }: SeenRun, wait: Wait | null, workload: Workload | null): readonly string[] {
  const cause = wait && workload ? names.cause(wait, workload) : null
  if (cause === null) return []
  // For an unmet constraint, the fact `needed` is its text. Only hostname:UNIQUE has a second, shorter label.
  const isOnePerHost = /^hostname\W+UNIQUE$/.test(String(wait?.facts['needed']))
  return isOnePerHost ? [cause, words.t('count.unique')] : [cause]
}

/** The alternative labels of a job's bar, longest first. */
function jobLabels(run: SeenRun, segment: Segment, job: Workload, causes: readonly string[]) {
  const { t, colon } = run.words
  const { serving, wanted, believed } = segment
  if (segment.toMs === Infinity && hasUnreportedInstance(run.trace, job, run.ordinal))
    return [t('count.started', { serving }), String(serving)]
  const servingText = t('count.running', { serving }) // For a job, the text calls serving tasks “running”.
  if (believed !== serving) return [servingText, String(serving)]
  const counts = serving < wanted ? t('count.job', { serving, waiting: wanted - serving }) : servingText
  return [...causes.map((cause) => counts + colon + cause), counts, servingText, String(serving)]
}

/** “2 of 4”, “down” or “5 serving”; the long form of the first is “2 of 4 serving”. */
function countText({ words: { t } }: SeenRun, { serving, expected, wanted }: Segment, isLong = false): string {
  if (serving > wanted) return t('count.servingOnly', { serving })
  if (serving === 0 && expected > 0) return t('count.down')
  return t(isLong ? 'count.serving' : 'count.short', { serving, wanted })
}

/** The labels of an app that has old or cut-off instances, or whose count others get wrong; otherwise null. */
function unusualLabels(run: SeenRun, segment: Segment, instances: readonly CensusRow[]): readonly string[] | null {
  const { t } = run.words
  const { serving, believed, countEndMs = Infinity } = segment
  const [long, plain] = [countText(run, segment, true), countText(run, segment)]
  // The next bar may look the same with another count, so a count that no longer holds says so.
  const [counts, short] =
    countEndMs < Infinity && serving > 0
      ? [
          t('count.until', { counts: long, at: momentText(run.words, countEndMs, 0) }),
          t('count.past', { counts: plain }),
        ]
      : [long, plain]
  const [count, old] = [instancesOfKind({ instances }, 'cutOff').length, instancesOfKind({ instances }, 'old').length]
  if (count > 0) return [t('count.cutOff', { counts, count }), t('count.cutOff', { counts: short, count }), short]
  if (instances.some(({ awaitsRollback }) => awaitsRollback)) return [counts, short]
  if (old > 0)
    return [t(old < serving ? 'count.someOld' : 'count.allOld', { counts, old, fresh: serving - old }), short]
  return believed === serving ? null : [short]
}

/** The alternative labels of an app's bar, longest first. */
function appLabels(run: SeenRun, segment: Segment, isStarting: boolean, causes: readonly string[], durationMs: number) {
  const { t } = run.words
  const { serving, wanted } = segment
  const counts = countText(run, segment)
  if (serving > wanted) return [t('count.surplus', { serving, wanted })] // “5 serving instead of 4”
  if (serving === wanted) return [t('count.serving', { serving, wanted }), counts]
  // The bar stays visible after the app has started, when “0 of 4” could be mistaken for the current count.
  if (serving === 0 && isStarting) return [t('count.starting')] // “not serving yet”
  return shortageLabels(run, segment, counts, causes, durationMs)
}

/** “2 of 4 for 30 s: CAUSE”. The duration is the count's whole one, so it never stands beside a cause that ended earlier. */
function shortageLabels(
  { words }: SeenRun,
  segment: Segment,
  counts: string,
  causes: readonly string[],
  barMs: number,
) {
  const { t, colon } = words
  const { atMs, sinceMs, tailMs = 0 } = segment
  const durationMs = atMs - sinceMs + barMs + tailMs
  const countsWithDuration =
    durationMs < 1000 ? counts : t('lasting', { what: counts, time: lengthText(words, durationMs) })
  const shortestCause = causes.at(-1)
  if (shortestCause === undefined) return [countsWithDuration, counts]
  const fullLabels = causes.map((cause) => (tailMs < LASTING_MS ? countsWithDuration : counts) + colon + cause)
  return [...new Set([...fullLabels, counts + colon + shortestCause, countsWithDuration, counts])]
}
