/** The line of a large round. Each of many frameworks comes first for some agents, so it is nobody's turn. */
import { acceptedTasks, type LineContext } from '../context.ts'
import type { OfferRound } from '../scan/offers.ts'
import { frameworkParams } from './idleLine.ts'
import type { ChapterLine } from './line.ts'

export function largeRoundLine({ phrases, chapter, cursor }: LineContext, rounds: readonly OfferRound[]): ChapterLine {
  const tasks = acceptedTasks(chapter, cursor)
  const sent = rounds.filter(({ sentOrdinal }) => sentOrdinal <= cursor)
  const offers = phrases.t('offers', { count: sent.reduce((sum, { offerCount }) => sum + offerCount, 0) })
  const label = phrases.t('label.round')
  const offered = sent.length > 0 ? phrases.t('line.round.offered', { ...frameworkParams(phrases, sent), offers }) : ''
  const launch = { ...frameworkParams(phrases, tasks), tasks: phrases.t('tasks', { count: tasks.length }) }
  const launched = tasks.length > 0 ? phrases.t('line.round.launched', launch) : ''
  const result = launched || offered
  return {
    label,
    result,
    title: phrases.paragraph([offered || label, launched]),
    caption: () => phrases.caption(result || label, phrases.t('tell.round.offer')),
  }
}
