/** Chooses how the status of an answer begins, for `explain` and the Why? dialog. */
import type { Findings } from '#model/explanation.ts'
import { oldServingCount } from '#model/headcount.ts'
import { censusClauses, censusTranslator, statusIn } from './censusText.ts'
import type { NamingFormats } from './whyText.ts'

/** Whether "is waiting" or "is not waiting" would mislead, so that the status is a `countStatement` instead. */
export function leadsWithCount(findings: Findings): boolean {
  const status = statusIn(findings)
  const { serving, wanted } = status
  if (findings.facts.how === 'disconnected') return true
  if (findings.waiting) return findings.since !== null && serving > 0 && serving >= wanted
  return serving > wanted || status.groups.length > 0
}

/** The sentences between the count and the cause. */
export function statusDetails(words: NamingFormats, findings: Findings): readonly string[] {
  const status = statusIn(findings)
  const clauses = censusClauses(words, status, findings)
  const lacksNewVersion = status.serving - oldServingCount(status) < status.wanted
  if (!findings.waiting || !lacksNewVersion || !leadsWithCount(findings)) return clauses
  return [...clauses, censusTranslator(words)('census.newWaits')]
}
