/** Chooses how the status of an answer begins, for `explain` and the Why? dialog. */
import type { Findings, OutsideScheduler } from '#model/explanation.ts'
import { isLaunchFailure } from '#model/failureKind.ts'
import { oldServingCount, versionsBeforeRollback } from '#model/headcount.ts'
import { censusClauses, statusIn } from './censusText.ts'
import { censusTranslator } from './factText.ts'
import { type NamingFormats, whyText } from './whyText.ts'

/** Whether "is waiting" or "is not waiting" would mislead, so that the status is a `countStatement` instead. */
export function leadsWithCount(findings: Findings): boolean {
  const status = statusIn(findings)
  const { serving, wanted } = status
  if (findings.facts.how === 'disconnected' || findings.census.outside) return true
  if (findings.waiting) return findings.since !== null && serving > 0 && serving >= wanted
  return serving > wanted || status.groups.length > 0
}

/** In a crash loop, each attempt that runs for a moment ends the wait, so `since` is only the time of the last crash. */
export function isRelaunching({ failures }: Findings): boolean {
  return failures !== null && failures.looping && !isLaunchFailure(failures.kind)
}

/** The sentences between the count and the cause. */
export function statusDetails(words: NamingFormats, findings: Findings): readonly string[] {
  const status = statusIn(findings)
  const clauses = censusClauses(words, status, findings)
  const { outside } = findings.census
  if (outside) return [...clauses, ...outsideSentences(words, findings, outside)]
  const lacksNewVersion = status.serving - oldServingCount(status) < status.wanted
  if (!findings.waiting || !lacksNewVersion || !leadsWithCount(findings)) return clauses
  const isRollback = versionsBeforeRollback(status).length > 0
  return [...clauses, censusTranslator(words)(isRollback ? 'census.rollbackWaits' : 'census.newWaits')]
}

function outsideSentences(words: NamingFormats, { scheduler, waiting }: Findings, outside: OutsideScheduler) {
  const say = censusTranslator(words)
  const { outage, tasksByState } = outside
  const framework = scheduler ?? ''
  const states = Object.entries(tasksByState).map(([state, count]) => say('census.inState', { count, state }))
  const connection = outage ? whyText(words, outage.why, outage.facts, framework) : say('census.connected')
  return [
    ...(waiting ? [] : [connection]), // The cause of a wait says the same.
    ...(states.length > 0 ? [say('census.states', { states: words.list(states) })] : []),
    ...unacknowledgedSentences(words, framework, outside),
    say('census.wishesUnknown', { framework }),
  ]
}

export function unacknowledgedSentences(
  words: NamingFormats,
  framework: string,
  { unacknowledged }: OutsideScheduler,
): readonly string[] {
  const params = { framework, count: unacknowledged.length, states: words.list([...new Set(unacknowledged)]) }
  return params.count > 0 ? [censusTranslator(words)('census.unacknowledged', params)] : []
}
