/**
 * The card of a decline. It has a line for each agent, or for each reason if there are many agents. A bar is what one
 * instance needs of the resource that fell short.
 *
 *     agent-1  [////][    ]  1 CPU short
 *     agent-2                blocked by disk:IS:ssd
 *     filtered for 120 s
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import { insufficientResource } from '#model/shortages.ts'
import { greatest } from 'd3'
import type { DeclineReason } from '#narration/refusals/declineReason.ts'
import { groupBy, unique } from '#base/collections.ts'
import { filterSpanText } from '#narration/text/filterText.ts'
import { misfitText } from '#narration/text/misfitText.ts'
import { frameworkName } from '#narration/text/names.ts'
import { type Card, type CardWords, type Line, MAX_AGENTS, type Piece, sentence } from './card.ts'
import { linesText, offerCard, onOffer } from './offerCards.ts'
import type { DeclineContents, Declined } from './types.ts'

/** The offered fraction of the amount that is needed; null if no amount falls short. */
function offeredPart(reason: DeclineReason | null): number | null {
  if (reason?.kind !== 'misfit' || !insufficientResource(reason.reason)) return null
  const part = Number(reason.offered) / Number(reason.needed)
  return part < 1 ? part : null
}

/** An offer has a line for each app that has declined it. */
const perApp = (offers: readonly Declined[]): readonly Declined[] =>
  offers.flatMap((offer) => [offer, ...offer.otherReasons.map((reason) => ({ ...offer, reason }))])

function groupsOf(offers: readonly Declined[]): readonly (readonly Declined[])[] {
  if (offers.length <= MAX_AGENTS) return offers.toSorted((a, b) => naturalOrder(a.agent, b.agent)).map((one) => [one])
  return groupsByReason(offers)
}

function groupsByReason(offers: readonly Declined[]): readonly (readonly Declined[])[] {
  const keyOf = ({ reason }: Declined): string =>
    reason?.kind === 'misfit'
      ? [reason.reason, reason.subject, reason.needed].join()
      : Object.values(reason ?? {}).join()
  return [...groupBy(offers, keyOf).values()].sort(
    (a, b) => b.length - a.length || naturalOrder(keyOf(a[0]), keyOf(b[0])),
  )
}

/** Neither the row's label nor its caption says which agent has which reason. */
export function needsSeveralLines({ offers, unread }: DeclineContents): boolean {
  return offers.some(({ reason }) => reason) && (unread > 0 || groupsByReason(perApp(offers)).length > 1)
}

/** Of several agents, the line shows the one that comes closest. */
function lineOf(words: CardWords, decline: DeclineContents, group: readonly Declined[]): Line {
  const { agent, amounts, reason, hasChanged } = greatest(group, (one) => offeredPart(one.reason) ?? 0) as Declined
  const name = group.length === 1 ? agent : words.t('agents', { count: group.length })
  if (reason?.kind !== 'misfit') {
    const key = reason?.kind === 'idle' ? 'placed' : (reason?.kind ?? 'other')
    let note: string = words.sentencesOf('chapterRows')[`lack.${key}`]
    if (reason?.kind === 'backoff' && decline.namesApps) note = words.t('forApp', { note, name: reason.subject })
    return { name, pieces: onOffer(decline.framework, 0, 1), cpus: amounts.cpus, note }
  }
  const part = offeredPart(reason)
  const pieces: Piece[] =
    part === null
      ? []
      : [...onOffer(decline.framework, 0, part), { from: part, size: 1 - part, look: 'pending', color: 'trouble' }]
  let note = misfitText(words, reason)
  if (group.some((one) => offeredPart(one.reason) !== part)) note = words.t('atLeast', { note })
  if (reason.isOldVersion) note = words.t('forOldVersion', { note, name: reason.subject })
  else if (decline.namesApps) note = words.t('forApp', { note, name: reason.subject })
  if (hasChanged) note = words.t('now', { note })
  const cpus = reason.reason === 'InsufficientCpus' ? Number(reason.needed) : undefined
  return { name, pieces, cpus, note, noteColor: 'trouble' }
}

function reasonsCard(words: CardWords, decline: DeclineContents): Card {
  const { offers, unread } = decline
  if (!offers.some(({ reason }) => reason)) return offerCard(words, decline, unread)
  const lines = groupsOf(perApp(offers)).map((group) => lineOf(words, decline, group))
  if (unread > 0) lines.push({ name: words.t('more', { count: unread }), style: 'quiet' })
  const brief = needsSeveralLines(decline) ? null : lineOf(words, decline, offers)
  return { lines, brief, text: linesText(words, lines) }
}

function takenText(words: CardWords, { taken }: DeclineContents): string {
  if (!taken[0]) return ''
  const names = unique(taken.flatMap(({ groups }) => groups.map(({ name }) => name)))
  const apps = names.length > 2 ? words.t('otherApps') : words.list(names)
  return words.t(taken.length === 1 ? 'offerTaken' : 'offersTaken', {
    count: taken.length,
    agent: taken[0].agent,
    apps,
  })
}

function filterTexts(words: CardWords, decline: DeclineContents): string[] {
  const { filterDurationsMs, statesRule, framework, revivesAtMs } = decline
  const name = frameworkName(framework)
  const span = filterSpanText(words, filterDurationsMs)
  if (!span) return []
  if (revivesAtMs) return [words.t('filter.untilRevived', { name, at: words.number(revivesAtMs / 1000, 1) })]
  if (!statesRule) return [words.with('arrows').t('filter', { span })]
  return [words.t('filter.unlessFreed', { span }), words.t('filter.orRevived', { name })]
}

export function declineCard(words: CardWords, decline: DeclineContents): Card {
  const { lines, brief, text } = reasonsCard(words, decline)
  const [taken, filter] = [takenText(words, decline), filterTexts(words, decline)]
  const remarks = [taken, ...filter].filter(Boolean).map((name): Line => ({ name, style: 'quiet' }))
  return { lines: [...lines, ...remarks], brief, text: sentence(words, [text, taken, filter.join(words.gap)]) }
}
