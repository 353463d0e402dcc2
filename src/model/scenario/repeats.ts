/**
 * The compact form of a scheduler's repeated calls: the key `repeats` of the action `call` (src/live/README.md).
 * Example: a DECLINE of offer O7 at 1000 ms with the repeats [[5000, 1], [5000, 2, 1]] also declines O8 at 6000 ms,
 * and O10 and O11 at 11000 ms.
 */
import { asList, type Fields, isPlainObject, listOf } from '#base/json.ts'
import { coded, type CodedError } from '../errors/coded.ts'
import { plainDataError } from './plain.ts'

/**
 * One repetition: the milliseconds since the previous one, then one step for each offer. A step is the difference
 * between the offer's number and the number of the offer named before it.
 */
export type Repeat = readonly number[]

/** Maximum count of numbers in all `repeats` of a document. */
export const MAX_REPEAT_NUMBERS = 1_000_000
/** Maximum length of a repeated call as JSON, without its offer ids. Every repetition writes it to the trace. */
const MAX_REPEATED_CALL = 1000

/** Splits an id such as `MASTER-O7` into the prefix `MASTER-O` and the number. */
const OFFER_ID = /^(.{0,100}-O)(0|[1-9]\d{0,8})$/

interface CallPattern {
  /** Equal for calls that differ only in the numbers of their offers. */
  readonly key: string
  /** Common start of the offer ids; empty if the call names no offer. */
  readonly prefix: string
  readonly offers: readonly number[]
}

/** Name of the call's own member: `decline` for a DECLINE. */
const payloadKeyOf = (call: Fields): string => String(call['type']).toLowerCase()

function withOfferIds(call: Fields, ids: unknown): Fields {
  const member = payloadKeyOf(call)
  return { ...call, [member]: { ...(call[member] as Fields), offer_ids: ids } }
}

function splitOfferId(id: unknown): { prefix: string | undefined; number: number } {
  const isId = isPlainObject(id) && Object.keys(id).length === 1 && typeof id['value'] === 'string'
  const [, prefix, digits] = (isId && OFFER_ID.exec(id['value'] as string)) || []
  return { prefix, number: Number(digits) }
}

/** Splits a call into its constant part and the numbers of its offers. Null if it cannot be repeated. */
export function splitCall(call: Fields): CallPattern | null {
  if (typeof call['type'] !== 'string' || plainDataError(call) !== null) return null
  const ids = listOf(call[payloadKeyOf(call)], 'offer_ids').map(splitOfferId)
  const prefix = ids[0]?.prefix ?? ''
  if (ids.some((id) => id.prefix !== prefix)) return null
  const withoutOfferNumbers = prefix === '' ? call : withOfferIds(call, prefix) // The prefix replaces the ids.
  const key = JSON.stringify(withoutOfferNumbers)
  return key.length > MAX_REPEATED_CALL ? null : { key, prefix, offers: ids.map((id) => id.number) }
}

interface Repeated {
  readonly atMs: number
  readonly call: Fields
}

/** The action itself and each repetition, as separate actions. */
export function repetitions<A extends Repeated>(first: A, repeats: readonly Repeat[]): readonly A[] {
  const { prefix = '', offers = [] } = splitCall(first.call) ?? {}
  let { atMs } = first
  let offerNumber = offers.at(-1) ?? 0
  const later = repeats.map(([afterMs = 0, ...steps]) => {
    atMs += afterMs
    const ids = steps.map((step) => {
      offerNumber += step
      return { value: `${prefix}${offerNumber}` }
    })
    return { ...first, atMs, call: prefix === '' ? first.call : withOfferIds(first.call, ids) }
  })
  return [first, ...later]
}

/** Error in the `repeats` of a call, or null. Wrong types are reported by the shape of the action. */
export function repeatsError(call: Fields, repeats: readonly unknown[]): CodedError | null {
  const pattern = splitCall(call)
  if (!pattern) return coded('notRepeatable', { max: MAX_REPEATED_CALL })
  for (const [i, repeat] of repeats.entries()) {
    if (!Array.isArray(repeat)) continue
    const [afterMs] = repeat
    if (afterMs < 1) return coded('repeatTooEarly', { entry: i })
    if (pattern.prefix === '' && repeat.length > 1) return coded('repeatWithoutOffers', { entry: i })
  }
  return null
}

/** Count of the numbers in the `repeats` of some actions. */
export function countRepeatNumbers(actions: readonly unknown[]): number {
  const repeats = actions.flatMap((action) => listOf(action, 'repeats'))
  return repeats.reduce((count: number, repeat) => count + asList(repeat).length, 0)
}
