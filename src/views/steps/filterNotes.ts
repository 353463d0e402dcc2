/** What a step's caption says about decline filters. */
import { filterDurations, filterRoles } from '#facts/history/filters.ts'
import { repeatedOffersIn } from '#facts/history/repeatedOffers.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { cargoOf, frameworkOf } from '#facts/records/cargo.ts'
import { filterRoleSentence, filterSentence, repeatedOfferSentences } from '#narration/text/filterText.ts'
import { frameworkName } from '#narration/text/names.ts'
import type { StepContext } from './explainRow.ts'

/** Adds to a row's explanation why its offers have come back, or which filter its DECLINE has installed. */
export function withFilterNotes({ run, words, cursor }: StepContext, row: DiagramRow, why: string): string {
  if (row.hops.length === 0 || row.fold || row.events?.isLargeRound) return why
  const messages = (row.events?.records ?? row.records).filter((record) => run.isSent(record))
  const [first] = messages
  if (first === undefined) return why
  const withNotes = (notes: readonly string[]): string => {
    const roles = notes.some(Boolean) && filterRoleSentence(words, filterRoles(run.trace, messages))
    return [why, ...notes, roles].filter(Boolean).join(words.gap)
  }
  // A decline in the Overview has this sentence among its own texts.
  if (!row.events && run.trace.nameAt(first) === 'DECLINE') {
    const scheduler = frameworkName(frameworkOf(run, first) ?? '')
    return withNotes([filterSentence(words, scheduler, filterDurations(run, messages, cursor))])
  }
  if (cargoOf(run, first) !== 'offer') return why
  const shown = row.events && new Set(row.agents)
  const offers = messages
    .flatMap((sent) => repeatedOffersIn(run.trace, sent))
    .filter(({ agent }) => shown?.has(agent) ?? true)
  return withNotes(repeatedOfferSentences(words, offers))
}
