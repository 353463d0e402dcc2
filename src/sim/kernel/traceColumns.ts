/**
 * Buffers for the part of the trace that is being written: one typed array per field, for records (events) and for
 * points (samples of time series). `model/trace/chunk.ts` has the meaning of the fields, which does not matter here.
 * A row may also have a JSON body. That of row `i` is in `arena`, from `bodyStart[i]` to `bodyStart[i + 1]`.
 */
import { ByteText } from '#base/byteText.ts'
import { getOrAdd, growColumns, enlargedCopy } from '#base/collections.ts'
import { POINT_COLUMNS, RECORD_COLUMNS } from '#model/trace/chunk.ts'

const INITIAL_CAPACITY = 4096

export class RecordColumns {
  count = 0
  at = new Float64Array(INITIAL_CAPACITY)
  type = new Uint8Array(INITIAL_CAPACITY)
  from = new Int32Array(INITIAL_CAPACITY)
  to = new Int32Array(INITIAL_CAPACITY)
  name = new Int32Array(INITIAL_CAPACITY)
  cause = new Int32Array(INITIAL_CAPACITY)
  link = new Int32Array(INITIAL_CAPACITY)
  due = new Float64Array(INITIAL_CAPACITY)
  flags = new Uint16Array(INITIAL_CAPACITY)
  bodyStart = new Uint32Array(INITIAL_CAPACITY + 1)
  arena = new ByteText(4 * INITIAL_CAPACITY)

  grow(): void {
    const capacity = this.at.length * 2
    growColumns(this, RECORD_COLUMNS, capacity)
    this.bodyStart = enlargedCopy(this.bodyStart, capacity + 1)
  }
}

export class PointColumns {
  count = 0
  series = new Int32Array(INITIAL_CAPACITY)
  ordinal = new Int32Array(INITIAL_CAPACITY)
  at = new Float64Array(INITIAL_CAPACITY)
  value = new Float64Array(INITIAL_CAPACITY)
  bodyStart = new Uint32Array(INITIAL_CAPACITY + 1)
  arena = new ByteText(4 * INITIAL_CAPACITY)

  grow(): void {
    const capacity = this.at.length * 2
    growColumns(this, POINT_COLUMNS, capacity)
    this.bodyStart = enlargedCopy(this.bodyStart, capacity + 1)
  }
}

/** Copies of the used part of some columns, with their bodies. The columns are empty afterwards. */
export function drainColumns<C extends RecordColumns | PointColumns, K extends keyof C>(
  columns: C,
  keys: readonly K[],
) {
  const { count, bodyStart, arena } = columns
  const copies = keys.map((key) => [key, (columns[key] as Int32Array).slice(0, count)]) // -- all typed arrays slice alike
  const bodies = { bodyStart: bodyStart.slice(0, count + 1), arena: arena.bytes.slice(0, arena.used) }
  columns.count = 0
  arena.used = 0
  return { count, ...(Object.fromEntries(copies) as Pick<C, K>), ...bodies }
}

/** Minimum length of a list of offers whose JSON text is cached. */
const MANY_OFFERS = 8
const offersText = new WeakMap<object, string>()

/** `JSON.stringify` for a row's body. A long list of offers is cached, because a scheduler's driver sends it again. */
export function bodyText(body: unknown): string {
  const offers = (body as { readonly offers?: unknown } | null)?.offers
  if (!Array.isArray(offers) || offers.length < MANY_OFFERS) return JSON.stringify(body)
  const offersJson = getOrAdd(offersText, offers, () => JSON.stringify(offers))
  const members = Object.entries(body as object)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${JSON.stringify(key)}:${value === offers ? offersJson : JSON.stringify(value)}`)
  return `{${members.join(',')}}`
}
