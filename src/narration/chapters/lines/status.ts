/** The count in a workload's line, and what follows it. All of it comes from the census. */
import { type CensusGroup, isOrdinary, oldServingCount } from '#model/headcount.ts'
import { beliefAt } from '#facts/history/belief.ts'
import { type Instances, instancesOnHosts, type Progress } from '#facts/history/instances.ts'
import { beliefText } from '../../text/beliefText.ts'
import { censusClauses, countText } from '../../text/censusText.ts'
import { censusTranslator } from '../../text/factText.ts'
import { whyText } from '../../text/whyText.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Whether the census has groups to report. */
export const isUnusual = ({ census }: WorkloadContext): boolean => !isOrdinary(census)

/** A statement names the newest version, so its verb must not rest on old instances. */
export const newestServingCount = ({ census }: WorkloadContext): number => census.serving - oldServingCount(census)

/** The instances that serve, as a fact that the test of truth can check. */
export function servingInstances({ census }: WorkloadContext, versions: 'newest' | 'old' = 'newest'): Instances {
  const rows = census.rows.filter(({ state, isOld }) => state === 'serving' && isOld === (versions === 'old'))
  const tasks = rows.flatMap((row) => (census.isBatch && row.isForgotten ? [] : row.tasks))
  return instancesOnHosts(tasks, census.moment, { versions, scope: 'workload' })
}

export function progressOf(context: WorkloadContext): Progress {
  return { ...servingInstances(context), goal: { workload: context.workload, wanted: context.counts.wanted } }
}

/** "2 of 5 running", "6 serving instead of 4". Empty if none serves, and there is nothing to report. */
export function lineCount(context: WorkloadContext, dated: (count: string) => string = String): string {
  const { phrases, census } = context
  if (isUnusual(context)) return countText(phrases.words, census, dated)
  if (census.hasUnreported) return countText(phrases.words, { ...census, groups: [] }, dated)
  const { serving: running, wanted } = census
  return running > 0 ? dated(phrases.t('remark.running', { running, wanted })) : ''
}

/** A finished chapter stays on the screen beside newer counts, so an unusual count in its result says when it held. */
export function resultCount(context: WorkloadContext, count = lineCount(context)): string {
  const { phrases, census, isChapterOver } = context
  if (!isChapterOver || !isUnusual(context)) return count
  return phrases.t('brief.countAt', { counts: count, at: phrases.timestamp(census.moment.atMs) })
}

/** Adds "at 105 s" to a count. */
export function atMoment({ phrases, moment }: WorkloadContext): (count: string) => string {
  return (all) => censusTranslator(phrases.words)('census.at', { all, at: phrases.timestamp(moment.atMs) })
}

/** For a caption: "1 of 3 serving (the master still counts 3)." Empty in the ordinary case. */
export function countSentence(context: WorkloadContext): string {
  if (!isUnusual(context)) return ''
  const { scan, phrases, census, workload } = context
  const belief = workload.history && beliefAt(scan.traceMomentAt(census.moment), workload.history, census.rows)
  const count = lineCount(context)
  if (!belief) return phrases.sentence(count)
  return phrases.sentence(phrases.t('tell.belief', { count, belief: beliefText(phrases.words, belief) }))
}

export function lineClauses(context: WorkloadContext, cause?: Diagnosis): readonly string[] {
  const { phrases, census } = context
  if (!isUnusual(context)) return []
  const isInTitle = ({ kind, count, old }: CensusGroup): boolean =>
    kind === 'stranded' && !old && cause?.facts.how === 'launching' && count === cause.facts.count
  return censusClauses(phrases.words, { ...census, groups: census.groups.filter((one) => !isInTitle(one)) }, cause)
}

/** "2 new instances are running, but not healthy yet." The count leaves them out, although the cluster shows them. */
export function pendingCheckClause(context: WorkloadContext): string {
  const { phrases, census } = context
  if (!isUnusual(context) || phrases.words.hidesCauses) return ''
  const groups = census.groups.filter(({ kind, old }) => kind === 'old' || (kind === 'unready' && !old))
  return censusClauses(phrases.words, { ...census, groups })[0] ?? ''
}

export function causeSentence({ phrases, workload }: WorkloadContext, { why, facts }: Diagnosis) {
  return why && whyText(phrases.words, why, facts, workload.framework)
}
