/**
 * Puts contents into words and proportions: a card of lines, without any pixels.
 *
 *     agent-1                    1 CPU goes back      a heading: a name and a note
 *     [ /web ][ /web ][ /web ][///////]               a bar of pieces
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import { type Amounts, MEASURES } from '#narration/cluster/amounts.ts'
import { amountText } from '#narration/text/amounts.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Instances } from './types.ts'

export type CardWords = FeatureWords<'contents'>

export interface Piece {
  /** Its start and its length, as fractions of the bar. */
  readonly from: number
  readonly size: number
  /** As in the cluster: `hatched` is on offer, `pending` does not run yet, and `solid` serves. */
  readonly look: 'track' | 'hatched' | 'pending' | 'solid' | 'faded' | 'outline'
  /** Whose colour it has; null is neutral. */
  readonly color: Owner | 'trouble' | null
  /** Longest first. The first that fits is drawn. */
  readonly labels?: readonly string[]
  readonly isStruck?: boolean
  readonly isTrouble?: boolean
}

export interface Line {
  /** Left of the bar. */
  readonly name?: string
  readonly pieces?: readonly Piece[]
  /** Set if the pieces are things to count and no amounts: the bar is then as long as their labels need. */
  readonly isCounted?: boolean
  /** If the bar shows CPUs: how many it stands for. Offered and missing CPUs are then drawn as cells. */
  readonly cpus?: number | undefined
  /** Right of the bar. */
  readonly note?: string
  readonly noteColor?: Owner | 'trouble'
  /** `detail` explains the bar above it. */
  readonly style?: 'strong' | 'quiet' | 'detail'
}

export interface Card {
  readonly lines: readonly Line[]
  /** The card in one line, for a low diagram. Null if one line would lose its point. */
  readonly brief: Line | null
  /** Says what the labels of the pieces say, if these are too narrow for them. */
  readonly legend?: string
  /** For screen readers. */
  readonly text: string
}

export const MAX_AGENTS = 3
export const MAX_BLOCKS = 8

export const nameOf = ({ t }: CardWords, { name, version }: Pick<Instances, 'name' | 'version'>): string =>
  version === null ? name : t('version', { name, version })

/** `/shop/cart v2`, `cart v2`, `v2`; without a version `/shop/cart`, `cart`. */
export function labelsOf(words: CardWords, instance: Pick<Instances, 'name' | 'version'>, prefix = ''): string[] {
  const last = instance.name.slice(instance.name.lastIndexOf('/') + 1)
  return [instance.name, last, '']
    .map((name) => nameOf(words, { ...instance, name }).trim())
    .flatMap((name) => (name ? prefix + name : []))
}

/** `/web × 3, /api` */
export function groupsText(words: CardWords, groups: readonly Instances[]): string {
  const names = groups
    .slice(0, MAX_AGENTS)
    .map((group) =>
      group.count === 1 ? nameOf(words, group) : `${nameOf(words, group)} × ${words.number(group.count)}`,
    )
  return words.series(groups.length > MAX_AGENTS ? [...names, '…'] : names)
}

/** The CPUs, the memory and the GPUs; without any of them, the other resources. */
export function sizeText(words: CardWords, amounts: Amounts): string {
  const present = MEASURES.filter((measure) => amounts[measure] > 0)
  const main = present.filter((measure) => measure !== 'disk' && measure !== 'ports')
  const shown = main.length > 0 ? main : present
  return words.series((shown.length > 0 ? shown : ['cpus' as const]).map((one) => amountText(words, one, amounts[one])))
}

export function agentsText(words: CardWords, agents: readonly string[]): string {
  return agents.length > 2 ? words.t('agents', { count: agents.length }) : words.list(agents.toSorted(naturalOrder))
}

/** Equal pieces that fill a bar. */
export function evenly(pieces: readonly Omit<Piece, 'from' | 'size'>[]): Piece[] {
  return pieces.map((piece, index) => ({ ...piece, from: index / pieces.length, size: 1 / pieces.length }))
}

export const sentence = (words: CardWords, parts: readonly (string | undefined)[]): string =>
  parts.filter(Boolean).join(words.t('semicolon'))
