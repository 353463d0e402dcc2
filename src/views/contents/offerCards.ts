/** The cards that show amounts: of an offer and an accept. All bars of a card have one scale. */
import { naturalOrder } from '#base/naturalOrder.ts'
import { max, range, sum } from 'd3'
import { type Amounts, type Measure, MEASURES, sumAmounts } from '#narration/cluster/amounts.ts'
import { amountText } from '#narration/text/amounts.ts'
import * as card from './card.ts'
import type { Card, CardWords, Line, Piece } from './card.ts'
import { grouped } from './instances.ts'
import type { AcceptContents, OfferContents, Offered } from './types.ts'

/** A narrower instance is not told apart from its neighbour. */
const MIN_BLOCK_SIZE = 0.025

/** CPUs, as in the cluster, unless there are none. */
const measureOf = (all: readonly Amounts[]): Measure =>
  MEASURES.find((measure) => all.some((amounts) => amounts[measure] > 0)) ?? 'cpus'

/** Sorting thousands of agents to show three would take longer than all the rest. */
const MAX_SORTED = 100

function firstAgents<T extends Offered>(offers: readonly T[]): T[] {
  const sorted = offers.length > MAX_SORTED ? offers : offers.toSorted((a, b) => naturalOrder(a.agent, b.agent))
  return sorted.slice(0, card.MAX_AGENTS)
}

export const onOffer = (framework: string, from: number, size: number): Piece[] =>
  size > 0 ? [{ from, size, look: 'hatched', color: { framework, app: null } }] : []

export const linesText = (words: CardWords, lines: readonly Line[]): string =>
  card.sentence(
    words,
    lines.map(({ name, note }) => [name, note].filter(Boolean).join(words.colon)),
  )

export function offerCard(words: CardWords, { framework, offers }: Omit<OfferContents, 'kind'>, unread = 0): Card {
  const shown = firstAgents(offers)
  const measure = measureOf(shown.map(({ amounts }) => amounts))
  const largest = max(shown, ({ amounts }) => amounts[measure]) || 1
  const bars = shown.map(({ agent, amounts }): Line => ({
    name: agent,
    pieces: onOffer(framework, 0, amounts[measure] / largest),
    cpus: measure === 'cpus' ? largest : undefined,
    note: card.sizeText(words, amounts),
  }))
  const count = offers.length + unread
  const total: Line = {
    name: words.t(unread > 0 ? 'offers' : 'agents', { count }),
    note:
      unread > 0
        ? ''
        : words.t('inAll', { size: card.sizeText(words, sumAmounts(offers.map(({ amounts }) => amounts))) }),
    style: 'quiet',
  }
  const lines = count > shown.length ? [...bars, total] : bars
  const brief =
    count === 1 && bars[0] ? bars[0] : { ...total, pieces: onOffer(framework, 0, 1), style: 'strong' as const }
  return { lines, brief, text: linesText(words, lines) }
}

type Accepted = AcceptContents['offers'][number]

function acceptedPieces(words: CardWords, framework: string, offer: Accepted, measure: Measure, full: number): Piece[] {
  const pieces: Piece[] = []
  const isCountable = sum(offer.groups, ({ count }) => count) <= card.MAX_BLOCKS
  let from = 0
  for (const group of offer.groups) {
    const [size, start] = [group.each[measure] / full, from]
    const block = { look: 'pending', color: group.owner } as const
    const labels = card.labelsOf(words, group)
    if (isCountable && size >= MIN_BLOCK_SIZE)
      pieces.push(...range(group.count).map((n) => ({ ...block, labels, size, from: start + n * size })))
    else pieces.push({ ...block, labels: [card.groupsText(words, [group])], from, size: size * group.count })
    from += size * group.count
  }
  const [rest, offered] = [offer.rest[measure] / full, offer.amounts[measure] / full]
  const executorSize = offered - rest - from
  if (executorSize > 1e-6) pieces.push({ from, size: executorSize, look: 'faded', color: null })
  return [...pieces, ...onOffer(framework, offered - rest, rest)]
}

function restText(words: CardWords, { rest }: Accepted, drawn: Measure): string {
  const measure = [drawn, ...MEASURES].find((one) => rest[one] > 0)
  if (!measure) return words.t('rest.none')
  const count = measure === 'mem' || measure === 'disk' ? 1 : rest[measure]
  return words.say(words.sentencesOf('contents').rest, { amount: amountText(words, measure, rest[measure]), count })
}

export function acceptCard(words: CardWords, { framework, offers, unread }: AcceptContents): Card {
  const shown = firstAgents(offers)
  const measure = measureOf(shown.flatMap(({ groups }) => groups.map(({ each }) => each)))
  const taken = ({ groups }: Accepted): number => sum(groups, ({ each, count }) => each[measure] * count)
  // An outside scheduler may ask for more than it was offered.
  const full = max(shown, (offer) => Math.max(offer.amounts[measure], taken(offer))) || 1
  const bars = shown.map((offer) => ({
    name: offer.agent,
    pieces: acceptedPieces(words, framework, offer, measure, full),
    cpus: measure === 'cpus' ? full : undefined,
    note: restText(words, offer, measure),
  }))
  const count = offers.length + unread
  const total: Line[] = count > shown.length ? [{ name: words.t('accepted', { count }), style: 'quiet' }] : []
  const [first = { name: '', pieces: [], cpus: undefined, note: '' }] = bars
  const told = shown.map((offer, index) =>
    words.t('accept.text', {
      agent: offer.agent,
      what: card.groupsText(words, offer.groups),
      rest: bars[index]?.note ?? '',
    }),
  )
  return {
    lines:
      count === 1
        ? [
            { name: first.name, note: first.note },
            { pieces: first.pieces, cpus: first.cpus },
          ]
        : [...bars, ...total],
    brief: count === 1 ? first : { ...first, note: words.t('more', { count: count - 1 }) },
    legend: card.groupsText(words, grouped(shown.flatMap(({ groups }) => groups))),
    text: card.sentence(words, [...told, total[0]?.name]),
  }
}
