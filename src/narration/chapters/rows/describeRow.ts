/**
 * Finds the function that writes the texts for a row of the Overview's sequence diagram, and caches its result: the
 * page asks at every playback position (`cursor`), and one row may cover the offers of a thousand agents.
 * A row's `plan` lists its events up to the cursor.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import type { Phrases } from '../../text/phrases.ts'
import { type EventKind, isClusterKind, isKind } from '../scan/eventKinds.ts'
import { clusterRow } from './clusterRows.ts'
import { killAgainRow, killRow } from './killRows.ts'
import { largeRoundRow } from './largeRound.ts'
import { OFFER_ROW_DESCRIBERS, offerRows } from './offerRows.ts'
import { OPENING_ROWS } from './openingRows.ts'
import { pullRow } from './pullRows.ts'
import { resendRow } from './repeatedUpdates.ts'
import type { RowContext, RowTexts } from './rowTexts.ts'
import { confirmRow, statusRow, unheardRow } from './statusRows.ts'
import { plainTaskRow, TASK_ROWS } from './taskRows.ts'

const DESCRIBERS = {
  ...TASK_ROWS,
  ...OFFER_ROW_DESCRIBERS,
  ...OPENING_ROWS,
  status: statusRow,
  confirm: confirmRow,
  resend: resendRow,
  unheard: unheardRow,
  kill: killRow,
  killAgain: killAgainRow,
  pull: pullRow,
  fetch: pullRow,
}
const hasDescriber = (kind: EventKind): kind is keyof typeof DESCRIBERS => kind in DESCRIBERS

/** By `Phrases` (the translator for one run and language), and then by chapter and row. */
const CACHE = new WeakMap<Phrases, Map<string, CachedTexts>>()

interface CachedTexts {
  readonly stamp: string
  /** The cursor at which the texts were written. They depend on no later record. */
  readonly cursor: number
  readonly texts: readonly RowTexts[]
}

/** An edit has replaced all but the first `keptCount` records. */
export function forgetRowTexts(phrases: Phrases, keptCount: number): void {
  const cache = CACHE.get(phrases)
  for (const [key, { cursor }] of cache ?? []) if (cursor >= keptCount) cache?.delete(key)
}

/** Returns one entry, except for an offer among competing frameworks, which may be split into a row per agent. */
export function describeRow(context: RowContext): readonly RowTexts[] {
  const cache = getOrAdd(CACHE, context.phrases, () => new Map())
  const key = `${context.chapter.id}/${context.plan.id}`
  const stamp = cacheStampOf(context)
  const cached = cache.get(key)
  if (cached?.stamp === stamp) return cached.texts
  const texts = describeUncached(context)
  if (!texts.some(({ dependsOnLaterEvents }) => dependsOnLaterEvents))
    cache.set(key, { stamp, cursor: context.cursor, texts })
  return texts
}

/** Encodes how many events and messages the row has so far. Cached texts are valid while this string is unchanged. */
function cacheStampOf({ scan, plan: { kind, events, folded }, cursor }: RowContext): string {
  const arrivalsOf = (messages: readonly number[]) => messages.map((sent) => scan.arrivalOrLoss(sent))
  const growingMessageLists = events.flatMap(({ round, update, messages }) => {
    // A `round`, one message with offers, gains an entry with each answer. A decline sets its filter on arrival.
    if (round && isKind(kind, 'decline', 'offerTimeout'))
      return [round.declines, round.accepts, round.rescinds, arrivalsOf(messages)]
    // A status update and a kill gain a message with each hop, and their texts depend on whether it has arrived.
    return update || isKind(kind, 'kill', 'killAgain') ? [messages, arrivalsOf(messages)] : []
  })
  // The lists hold indexes of trace records and may reach past the cursor, so only the entries up to it count.
  return [
    events.length,
    kind === 'kill' && folded.length,
    ...growingMessageLists.map((ordinals) => lastAtMost(ordinals, cursor)),
  ].join()
}

function describeUncached(context: RowContext): readonly RowTexts[] {
  const { kind } = context
  if (context.chapter.isLargeRound && (kind === 'offer' || kind === 'accept' || kind === 'decline'))
    return [largeRoundRow({ ...context, kind })]
  if (kind === 'offer') return offerRows(context)
  if (isClusterKind(kind)) return [clusterRow({ ...context, kind })]
  if (!hasDescriber(kind)) return [plainTaskRow({ ...context, kind })]
  // TypeScript cannot see that the function and the context are of the same kind.
  return [(DESCRIBERS[kind] as (context: RowContext) => RowTexts)(context)]
}
