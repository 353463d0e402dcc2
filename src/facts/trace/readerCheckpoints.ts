/**
 * Lets a reader of a trace go back to an earlier record, so that an edit need not read the run again. The reader's state
 * is a graph of objects, arrays, maps and sets. We keep a shallow copy of each. A checkpoint renews the copies that are
 * out of date, and keeps the ones that it replaces:
 *
 *     checkpoint at record    1024     2048       3072
 *     copies                  a b c    a b' c d   a b' c' d
 *     replaced                         b          c
 *
 * To go back to 2048, we put `c` back among the copies, and write every copy into its object. Objects keep their
 * identity, so what was computed from an unchanged one stays valid. State must be in fields, not in closures.
 */
import { TraceStore } from '#model/trace/store.ts'

/** Checkpoints are taken at multiples of this number of records. */
export const CHECKPOINT_RECORDS = 1024
/** A checkpoint compares every value, so a large state gets fewer of them. */
const VALUES_PER_RECORD = 8
/** Limits the copies to some tens of MB. A later edit resumes from the last checkpoint before this limit. */
const MAX_VALUES = 500_000

type Fields = Record<string, unknown>

interface Copy {
  readonly object: object
  readonly values: readonly unknown[]
}

interface Checkpoint {
  readonly recordCount: number
  readonly copyCount: number
  readonly valueCount: number
  /** By index in `copies`. */
  readonly replaced: ReadonlyMap<number, Copy>
}

export class ReaderCheckpoints {
  private readonly copies: Copy[] = []
  private readonly known = new Set<object>()
  private readonly list: Checkpoint[] = []
  private readonly isConstant: (object: object) => boolean

  /** `isConstant`: whether the reader never changes an object, nor anything that can be reached only through it. */
  constructor(reader: object, isConstant: (object: object) => boolean) {
    this.isConstant = isConstant
    this.known.add(this).add(reader)
    this.copies.push({ object: reader, values: [] })
  }

  has(recordCount: number): boolean {
    return this.list.some((checkpoint) => checkpoint.recordCount === recordCount)
  }

  /** The reader has read exactly this many records. */
  takeIfDue(recordCount: number): void {
    const { copies, list } = this
    const last = list.at(-1) ?? { recordCount: 0, valueCount: 0, copyCount: 0 }
    if (last.valueCount > MAX_VALUES || (recordCount - last.recordCount) * VALUES_PER_RECORD <= last.valueCount) return
    const replaced = new Map<number, Copy>()
    let valueCount = 0
    // The list grows as we find new objects.
    for (let index = 0; index < copies.length; index += 1) {
      const copy = copies[index] as Copy
      const values = valuesOf(copy.object)
      valueCount += values.length
      if (areEqual(values, copy.values)) continue
      if (index < last.copyCount) replaced.set(index, copy)
      copies[index] = { object: copy.object, values: values === copy.object ? values.slice() : values }
      for (let k = 0; k < values.length; k += 1) if (values[k] !== copy.values[k]) this.discover(values[k])
    }
    list.push({ recordCount, copyCount: copies.length, valueCount, replaced })
  }

  /** Restores the last checkpoint within `keptCount` records, to read on in `trace`. False if there is none. */
  restore(trace: TraceStore, keptCount: number): boolean {
    const { copies, list } = this
    const checkpoint = list.findLast(({ recordCount }) => recordCount <= keptCount)
    if (!checkpoint) return false
    for (const { replaced } of list.splice(list.indexOf(checkpoint) + 1).reverse())
      for (const [index, copy] of replaced) copies[index] = copy
    for (const { object } of copies.splice(checkpoint.copyCount)) this.known.delete(object)
    for (const { object, values } of copies) {
      if (!areEqual(valuesOf(object), values)) setValues(object, values)
      if ('trace' in object) object.trace = trace
    }
    return true
  }

  private discover(value: unknown): void {
    if (typeof value !== 'object' || value === null || this.known.has(value)) return
    if (value instanceof TraceStore || ArrayBuffer.isView(value) || this.isConstant(value)) return
    this.known.add(value)
    this.copies.push({ object: value, values: [] })
  }
}

/** A map gives its keys, and then its values. */
function valuesOf(object: object): readonly unknown[] {
  if (Array.isArray(object)) return object
  if (object instanceof Map) return [...object.keys(), ...object.values()]
  return object instanceof Set ? [...object] : Object.values(object)
}

/** An object may have gained fields, but must not have lost any. */
function setValues(object: object, values: readonly unknown[]): void {
  if (Array.isArray(object)) {
    object.length = 0
    for (const value of values) object.push(value)
  } else if (object instanceof Map) {
    object.clear()
    const size = values.length / 2
    for (let k = 0; k < size; k += 1) object.set(values[k], values[size + k])
  } else if (object instanceof Set) {
    object.clear()
    for (const value of values) object.add(value)
  } else for (const [k, key] of Object.keys(object).entries()) (object as Fields)[key] = values[k]
}

function areEqual(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let k = 0; k < a.length; k += 1) if (!Object.is(a[k], b[k])) return false
  return true
}
