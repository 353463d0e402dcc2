/**
 * Lays out the allocator's DRF order as a `Scene`, a list of SVG boxes and labels. `order.entries` are the frameworks
 * from first to last, and `order.winner` is the index of the one that gets the offer. Each framework has a card:
 *
 *     1. spark                 BADGE  33 %     `cardHead`
 *     CPUs  [used][offered]   3 of 9 = 33 %    `resourceRow`, for each resource
 *     Remarks on roles and quota               `cardTextLines`
 */
import type { NamedAmounts, Usage } from '#derive/cluster/agents.ts'
import { isStandardResource } from '#derive/cluster/amounts.ts'
import type { HeldResource, DrfOrder, RankedFramework } from '#derive/drf/order.ts'
import { amountText, partOfTotalText } from '#derive/text/amounts.ts'
import type { QuotaPoint } from '#model/trace/series.ts'
import { scaleLinear } from 'd3'
import { frameworkName } from '../../../widgets/names.ts'
import type { OwnerColor } from '../../../widgets/useOwnerColor.ts'
import {
  type Box,
  type Label,
  CARD_PADDING,
  onCard,
  paragraph,
  shifted,
  type Scene,
  stackVertically,
} from '../cluster/scene.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { decidingShareText, type DrfWords, percent, resourceName, skipText, weightedText } from './drfText.ts'

export interface OrderView {
  readonly order: DrfOrder
  /** The cluster's tasks and open offers. */
  readonly usage: Usage
  /** A role's quota, with amounts in thousandths. */
  readonly quotaOf: (role: string) => QuotaPoint | null
  readonly words: DrfWords
  readonly color: OwnerColor
  readonly width: number
}

/** At most `MAX_CARDS` cards are shown, of which at most `MAX_AHEAD` precede the framework that gets the offer. */
const MAX_AHEAD = 3
export const MAX_CARDS = 5
const BAR_LEFT = 64
const MIN_SHARE_TEXT_WIDTH = 118
const MIN_BAR_WIDTH = 20
const BAR_HEIGHT = 14
const BAR_TEXT_GAP = 6
const CARD = { headHeight: 30, headTextY: 16, rowGap: 4, bottomPadding: 6, badgeGap: 8, gap: 6 }
/** Widths of a card's larger fonts relative to the normal text that `textWidth` measures. */
const WIDTH_FACTOR = { title: 1.2, share: 1.3 }

export function orderScene(view: OrderView): Scene {
  const [firstIndex, shown] = [firstShownIndex(view.order), shownEntries(view.order)]
  const countBehind = view.order.entries.length - firstIndex - shown.length
  const omissionNote = (key: 'more.ahead' | 'more.behind', count: number): Scene[] =>
    count > 0 ? [paragraph({ key, x: 0, text: view.words.t(key, { count }) }, view.width)] : []
  const cards = shown.map((entry, n) => frameworkCard(view, entry, firstIndex + n))
  return stackVertically(
    [...omissionNote('more.ahead', firstIndex), ...cards, ...omissionNote('more.behind', countBehind)],
    CARD.gap,
  )
}

const firstShownIndex = ({ winner }: DrfOrder): number => Math.max(0, winner - MAX_AHEAD)

function shownEntries(order: DrfOrder): readonly RankedFramework[] {
  return order.entries.slice(firstShownIndex(order), firstShownIndex(order) + MAX_CARDS)
}

function frameworkCard(view: OrderView, entry: RankedFramework, index: number): Scene {
  const isWinner = index === view.order.winner
  const [head, body] = [cardHead(view, entry, index), cardBody(view, entry)]
  const content = { ...body, height: body.height + CARD.bottomPadding, labels: [...head.labels, ...body.labels] }
  const ariaLabel = head.title + view.words.colon + [...head.ariaTexts, ...body.ariaTexts].filter(Boolean).join('; ')
  const background = { color: isWinner ? head.color : undefined, isSelected: isWinner }
  return onCard(content, cardKey(entry), view.width, background, { ariaLabel, framework: entry.framework })
}

const cardKey = ({ role, framework }: RankedFramework): string => `${role} ${framework}`

/** A card's first line: rank and name, a badge for the winner, and the share. */
function cardHead(view: OrderView, entry: RankedFramework, index: number) {
  const { words, width, order } = view
  const y = CARD.headTextY
  const key = cardKey(entry)
  const color = view.color({ framework: entry.framework, app: null })
  const title = `${index + 1}. ${frameworkName(entry.framework)}`
  const share = decidingShareText(words, order, entry)
  // An order either explains an offer that was granted, or predicts the next one.
  const isGranted = 'grant' in order
  const badge = index === order.winner ? words.t(isGranted ? 'winner' : 'winner.next') : ''
  // The share and the badge are placed from the right, and the title gets the room that is left.
  const shareLeft = width - CARD_PADDING - textWidth(share) * WIDTH_FACTOR.share
  const badgeRight = shareLeft - CARD.badgeGap
  const titleRoom = badgeRight - textWidth(badge) - 2 * CARD_PADDING
  const labels: Label[] = [
    { key, x: CARD_PADDING, y, text: truncate(title, titleRoom / WIDTH_FACTOR.title), tone: 'title' },
    { key: `${key} badge`, x: badgeRight, y, text: badge, anchor: 'end', color },
    { key: `${key} share`, x: width - CARD_PADDING, y, text: share, anchor: 'end', tone: 'figure', color },
  ]
  return { labels, color, title, ariaTexts: [share, badge] }
}

/** A card's bars and text lines. */
function cardBody(view: OrderView, entry: RankedFramework) {
  const { words, width, order } = view
  const amounts = shownAmounts(order, entry)
  const skipLines = entry.skipReason === null ? [] : [skipText(words, entry.skipReason)]
  const lines = [...cardTextLines(view, entry), ...skipLines]
  const paragraphs = lines.map((text, n) => {
    const tone = skipLines.includes(text) ? 'strong' : undefined
    return paragraph({ key: `${cardKey(entry)} line ${n}`, x: CARD_PADDING, text, tone }, width)
  })
  const rows = amounts.map((amount) => resourceRow(view, entry, amount))
  const heldTexts = amounts.map(
    ({ resource, held, total }) => `${resourceName(words, resource)} ${partOfTotalText(words, resource, held, total)}`,
  )
  const scene = shifted(stackVertically([...rows, stackVertically(paragraphs)], CARD.rowGap), 0, CARD.headHeight)
  return { ...scene, ariaTexts: [...heldTexts, ...lines] }
}

/**
 * The offered part of a bar. The allocator charges a framework for its tasks and its offers together (`held`): with
 * 5 CPUs held and 3 used by tasks, 2 are offered. Because the allocator and the master learn of changes at different
 * moments, we also add up the offers themselves, and take the larger result.
 */
function offeredAmount({ usage }: OrderView, { framework }: RankedFramework, amount: HeldResource): number {
  // The master does not know yet what the current allocation run has offered.
  const { resource, held, granted: justOffered } = amount
  if (!isStandardResource(resource)) return Math.min(held, justOffered) // `usage` has no custom resources.
  const amountIn = (byFramework: NamedAmounts): number => {
    const [, amounts] = byFramework.find(([name]) => name === framework) ?? []
    return amounts?.[resource] ?? 0
  }
  const heldButUnused = Math.round((held - amountIn(usage.usedBy)) * 1000) / 1000 // Rounds off floating-point errors.
  const sumOfOffers = amountIn(usage.offeredTo) + justOffered
  return Math.min(held, Math.max(heldButUnused, sumOfOffers))
}

function shareText(words: DrfWords, { resource, held, total }: HeldResource): string {
  return `${partOfTotalText(words, resource, held, total)} = ${percent(words, held / total)}`
}

/** Bars are drawn for CPUs, memory, every framework's dominant resource, and GPUs if any framework holds one. */
function shownAmounts({ entries }: DrfOrder, { amounts }: RankedFramework): readonly HeldResource[] {
  const shown = new Set(['cpus', 'mem', ...entries.map(({ dominant }) => dominant)])
  const isHeldGpu = ({ resource, held }: HeldResource): boolean => resource === 'gpus' && held > 0
  if (entries.some((entry) => entry.amounts.some(isHeldGpu))) shown.add('gpus')
  return amounts.filter(({ resource }) => shown.has(resource))
}

/** The x at which all bars end, leaving room for the widest share text. */
function barEnd({ order, words, width }: OrderView): number {
  const amounts = shownEntries(order).flatMap((entry) => shownAmounts(order, entry))
  const widest = Math.max(MIN_SHARE_TEXT_WIDTH, ...amounts.map((amount) => textWidth(shareText(words, amount))))
  return Math.max(BAR_LEFT + MIN_BAR_WIDTH, width - CARD_PADDING - widest - BAR_TEXT_GAP)
}

/** `CPUs [used][offered]   3 of 9 = 33 %`, with a tick at the role's quota guarantee and limit. */
function resourceRow(view: OrderView, entry: RankedFramework, amount: HeldResource): Scene {
  const { words, width } = view
  const { resource, held, total } = amount
  const key = `${cardKey(entry)} ${resource}`
  const x = scaleLinear([0, total], [BAR_LEFT, barEnd(view)]).clamp(true)
  const color = view.color({ framework: entry.framework, app: null })
  const isDominant = resource === entry.dominant
  const used = held - offeredAmount(view, entry, amount)
  const span = (from: number, to: number) => ({ x: x(from), y: 0, width: x(to) - x(from), height: BAR_HEIGHT, color })
  const quota = view.quotaOf(entry.role)
  const quotaMarks = (['guarantees', 'limits'] as const).flatMap((quotaKind): Box[] => {
    const milli = quota?.[quotaKind][resource]
    if (milli === undefined) return []
    const mark = { x: x(milli / 1000) - 1, y: -2, width: 2, height: BAR_HEIGHT + 4 }
    const markColor = quotaKind === 'limits' ? 'var(--trouble)' : 'var(--text-1)'
    return [{ key: `${key} ${quotaKind}`, ...mark, variant: 'solid', color: markColor }]
  })
  const labelStyle = { y: BAR_HEIGHT / 2, tone: isDominant ? ('strong' as const) : undefined }
  const labels: Label[] = [
    { key, x: CARD_PADDING, text: truncate(resourceName(words, resource), BAR_LEFT - CARD_PADDING - 2), ...labelStyle },
    { key: `${key} part`, x: width - CARD_PADDING, text: shareText(words, amount), anchor: 'end', ...labelStyle },
  ]
  const boxes: Box[] = [
    { key: `${key} track`, variant: 'track', ...span(0, total) },
    { key: `${key} used`, variant: isDominant ? 'solid' : 'faded', ...span(0, used) },
    { key: `${key} offered`, variant: 'hatched', ...span(used, held) },
  ]
  return { height: BAR_HEIGHT, boxes: [...boxes, ...quotaMarks], labels }
}

function quotaLines({ words, quotaOf }: OrderView, role: string): string[] {
  return (['guarantees', 'limits'] as const).flatMap((quotaKind) => {
    const quota = Object.entries(quotaOf(role)?.[quotaKind] ?? {})
    const amounts = quota.map(([resource, milli]) => amountText(words, resource, milli / 1000))
    return amounts.length === 0 ? [] : [words.t(`quota.${quotaKind}`, { role, amount: words.series(amounts) })]
  })
}

/** A role affects a framework's rank if it is part of a hierarchy, has a weight, or has other frameworks too. */
function rolesAffectingRank({ entries }: DrfOrder, entry: RankedFramework) {
  // `sorterPath` has the nodes of the sorter's tree from the top-level role down to the framework.
  const roles = entry.sorterPath.filter(({ kind }) => kind === 'role')
  if (roles.length > 1) return roles
  const others = entries.filter((other) => other !== entry)
  return roles.filter((role) => role.weight !== 1 || others.some(({ sorterPath }) => sorterPath.includes(role)))
}

/** A card's text lines: the dominant resource, the roles whose shares affect the framework's rank, and the quota. */
function cardTextLines(view: OrderView, entry: RankedFramework): string[] {
  const { words, order } = view
  const { t } = words
  const hasOffers = entry.amounts.some((amount) => offeredAmount(view, entry, amount) > 0)
  const dominant =
    entry.dominant === null ? t('holdsNothing') : t('dominant', { resource: resourceName(words, entry.dominant) })
  const roleLines = rolesAffectingRank(order, entry).map((role) => {
    const params = { role: role.name, weight: role.weight, share: weightedText(words, role) }
    return t(role.weight === 1 ? 'roleShare' : 'roleWeight', params)
  })
  return [dominant, ...(hasOffers ? [t('hatched')] : []), ...roleLines, ...quotaLines(view, entry.role)]
}
