/**
 * The card of an offer among rivals. A bar is a dominant share divided by its weight, so the shortest one wins:
 *
 *     builds    [14 %]· · · · · ·    ✓ gets agent-2
 *               5 tasks: 42 % of the CPUs ÷ weight 3
 *     reports   [38 %      ////]
 *               38 % of the memory, 9 % in open offers
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import { max } from 'd3'
import { amountText } from '#narration/text/amounts.ts'
import { frameworkName } from '#narration/text/names.ts'
import * as card from './card.ts'
import type { Card, CardWords, Line, Piece } from './card.ts'
import type { Rival, SharesContents } from './types.ts'
import { SCALARS } from '#model/shortages.ts'

/** The bars do not grow to full length while all shares are small. */
const MIN_FULL_SHARE = 0.5
const SKIP_REASONS = ['Filtered', 'UnusedRest', 'QuotaLimit', 'Served', 'NoGuarantee'] as const

const percent = (words: CardWords, share: number): string =>
  words.t('percent', { n: words.number(share * 100, share > 0 && share < 0.1 ? 1 : 0) })

const rivalName = ({ t }: CardWords, { role, framework }: Rival): string =>
  role === null ? frameworkName(framework) : t('role', { name: role })

function resourceName({ t }: CardWords, resource: string): string {
  const known = SCALARS.find((one) => one === resource)
  return known ? t(`of.${known}`) : resource
}

function holdingText(words: CardWords, { share, weight, dominant, offeredShare, taskCount }: Rival): string {
  if (dominant === null) return words.t('holds.nothing')
  const part = words.t('holds', { share: percent(words, share), resource: resourceName(words, dominant) })
  const weighted = weight === 1 ? part : words.t('holds.weighted', { part, weight })
  if (!offeredShare) {
    const count = offeredShare === 0 && taskCount()
    return count ? words.t('holds.tasks', { count, part: weighted }) : weighted
  }
  const isAllOffered = share - offeredShare < 1e-9
  return isAllOffered
    ? words.t('holds.allOffered', { part: weighted })
    : words.t('holds.offered', { part: weighted, share: percent(words, offeredShare) })
}

function limitText(words: CardWords, rival: Rival): string | null {
  if (!rival.limit) return null
  const { resource, amount, isExceeded } = rival.limit
  const params = { name: rivalName(words, rival), limit: amountText(words, resource, amount) }
  return words.t(isExceeded ? 'limit.over' : 'limit.at', params)
}

function skipText(words: CardWords, rival: Rival): string | null {
  const { skipReason } = rival
  const reason = limitText(words, rival)
  if (reason) return words.t('skip.limit', { reason })
  return skipReason === null ? null : words.t(`skip.${SKIP_REASONS.find((reason) => reason === skipReason) ?? 'other'}`)
}

function piecesOf({ framework, share, weight, offeredShare, skipReason }: Rival, full: number): Piece[] {
  const color = skipReason === null ? { framework, app: null } : null
  const [size, offered] = [share / weight / full, (offeredShare ?? 0) / weight / full]
  const pieces: Piece[] = [
    { from: 0, size: weight > 1 ? share / full : 0, look: 'outline', color },
    { from: 0, size: size - offered, look: skipReason === null ? 'solid' : 'faded', color },
    { from: size - offered, size: offered, look: 'hatched', color },
  ]
  // A share of nothing is a sliver, so that it is seen to be the shortest bar.
  return size > 0 ? pieces.filter((piece) => piece.size > 1e-9) : [{ from: 0, size: 0.01, look: 'solid', color }]
}

function ruleOf({ by, rivals }: SharesContents): 'quota' | 'skipped' | 'dominant' | 'weighted' {
  if (by === 'quota') return 'quota'
  if (!rivals[0]?.isWinner) return 'skipped'
  return rivals.every(({ weight }) => weight === 1) ? 'dominant' : 'weighted'
}

export function sharesCard(words: CardWords, contents: SharesContents): Card {
  const { agent, by, rivals, others, statesRule } = contents
  const full = Math.max(MIN_FULL_SHARE, max(rivals, ({ share, weight }) => Math.max(share, share / weight)) ?? 0)
  const valueOf = ({ share, weight }: Rival): string => percent(words, share / weight)
  const barOf = (rival: Rival): Line => {
    const bar = { name: rivalName(words, rival), pieces: piecesOf(rival, full), note: valueOf(rival) }
    if (rival.skipReason !== null) return { ...bar, note: holdingText(words, rival), style: 'quiet' }
    const verdict = `${bar.note} ✓ ${words.t(`wins.${by}`, { agent })}`
    return rival.isWinner ? { ...bar, note: verdict, noteColor: { framework: rival.framework, app: null } } : bar
  }
  const detailOf = (rival: Rival): string => skipText(words, rival) ?? holdingText(words, rival)
  // The rivals keep their places from one decision to the next, so that only the bars change.
  const byName = rivals.toSorted((a, b) => naturalOrder(rivalName(words, a), rivalName(words, b)))
  const more = others > 0 ? words.t('more', { count: others }) : ''
  const lines = byName.flatMap((rival, index): Line[] => [
    barOf(rival),
    { name: detailOf(rival), note: index === byName.length - 1 ? more : '', style: 'detail' },
  ])
  const standings = rivals.map((rival) => `${rival.isWinner ? '✓ ' : ''}${rivalName(words, rival)} ${valueOf(rival)}`)
  const told = rivals.map(
    (rival) => rivalName(words, rival) + words.colon + words.series([barOf(rival).note ?? '', detailOf(rival)]),
  )
  const winner = rivals.find(({ isWinner }) => isWinner)
  const pieces = winner ? piecesOf(winner, full) : []
  const text = card.sentence(words, [...told, more])
  const note = standings.join(' · ')
  if (!statesRule) return { lines, brief: { pieces, note }, text }
  const rule = ruleOf(contents)
  const isPlain = rule === 'dominant' || rule === 'weighted'
  // One line has space for the winner and the runner-up. A weighted share is no longer a part of one resource.
  const leaders = rivals.slice(0, 2).map(({ dominant }, k) => {
    return dominant && rule === 'dominant' ? `${standings[k]} ${resourceName(words, dominant)}` : standings[k]
  })
  const brief = {
    note: isPlain ? words.t(`brief.${rule}`, { standings: leaders.join(' · ') }) : offerReason(words, contents),
  }
  return { lines: [{ name: words.t(`order.${rule}`) }, ...lines], brief, text }
}

/** The card's verdict in a few words, for the offer's arrow. */
export function offerReason(words: CardWords, { by, rivals }: SharesContents): string {
  const place = rivals.findIndex(({ isWinner }) => isWinner)
  const [skipped, winner, next] = [rivals[place - 1], rivals[place], rivals[place + 1]]
  if (by === 'quota') return words.t('reason.quota')
  if (skipped) {
    const reason = SKIP_REASONS.find((one) => one === skipped.skipReason) ?? 'other'
    return limitText(words, skipped) ?? words.t(`reason.${reason}`, { name: rivalName(words, skipped) })
  }
  if (!winner || !next) return ''
  const valueOf = ({ share, weight }: Rival): string => percent(words, share / weight)
  const [own, other] = [valueOf(winner), valueOf(next)]
  const kind = winner.weight === 1 && next.weight === 1 ? 'dominant' : 'weighted'
  const outcome = by === 'tie' ? 'tie' : own === other ? 'close' : 'share'
  const reason = words.t(`reason.${outcome}.${kind}`, { own, other })
  if (!winner.offeredShare && !next.offeredShare) return reason
  const isPlain = outcome === 'share' && kind === 'dominant'
  return isPlain ? words.t('reason.share.offered', { own, other }) : words.t('reason.offered', { reason })
}
