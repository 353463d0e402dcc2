/**
 * Labels a timeline bar that counts a workload's instances: "2 of 4 for 30 s: no agent has 3 CPUs free". `serving`
 * counts all versions, `running` only the newest, and `unconfirmed` those that are counted although cut off or dead.
 */
import type { Wait, Workload } from '../history/types.ts'
import type { Segment } from './servingBars.ts'
import { whoCountsAsRunning } from './taskBars.ts'
import { lengthText } from './times.ts'
import type { Bar, BarVariant, SeenRun } from './types.ts'

/** `workload` is null for the sum of several. */
export function barTextOf(run: SeenRun, segment: Segment, variant: BarVariant, workload: Workload | null): Bar['text'] {
  return (durationMs) => {
    const causes = causeTexts(run, segment.wait, workload)
    const isJob = workload?.kind === 'job' || workload?.kind === 'tasks'
    const labels = isJob ? jobLabels(run, segment, causes) : appLabels(run, segment, variant, causes, durationMs)
    return { labels, detail: labels[0] ?? '' }
  }
}

/** Alternative labels for the cause of a wait, longest first; empty if the cause is unknown or hidden. */
function causeTexts({ names, words }: SeenRun, wait: Wait | null, workload: Workload | null): readonly string[] {
  const cause = wait && workload ? names.cause(wait, workload) : null
  if (cause === null) return []
  const isOnePerHost = /^hostname\W+UNIQUE$/.test(String(wait?.facts['needed'])) // This constraint has a short text.
  return isOnePerHost ? [cause, words.t('count.unique')] : [cause]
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
  const counts = t('count.short', { serving, wanted }) // “2 of 4”
  if (unconfirmed > 0) {
    const params = { counted: counts, count: unconfirmed, who: whoCountsAsRunning(run, segment.toMs) }
    return [t('count.doubted', params), t('count.doubtedShort', params)] // “…; 1 out of contact”
  }
  // During an upgrade, old and new instances are counted apart, to agree with the page's list of apps.
  const versions = { old: serving - running, running, wanted }
  if (serving > running && old > 0) return [t('count.old', versions), t('count.oldShort', versions)]
  if (serving > Math.min(running, wanted)) return [t('count.surplus', { serving, wanted })] // “5 serving, 4 wanted”
  if (serving === wanted) return [t('count.serving', { serving, wanted }), counts]
  // A past bar labelled “0 of 4” would seem to contradict the list of apps, which says “4 of 4” by now.
  if (serving === 0 && variant === 'starting') return [t('count.starting')] // “not serving yet”
  const time = lengthText(run.words, durationMs)
  const countsAndTime = durationMs < 1000 ? counts : t('lasting', { what: counts, time })
  // Without the duration, which the bar's length shows too, the cause may still fit.
  const countsAndCause = causes.slice(-1).map((cause) => counts + colon + cause)
  return [...causes.map((cause) => countsAndTime + colon + cause), ...countsAndCause, countsAndTime, counts]
}
