/**
 * A deep copy of plain data (objects, arrays, maps, sets, typed arrays) in which the values of maps are copied at their
 * first use. Shared references and cycles are kept; symbol keys are left out. The original must not change while the
 * copy is in use. Objects for which `isImmutable` holds are shared with the original.
 */
export function lazyCopy<T>(root: T, isImmutable: (object: object) => boolean = () => false): T {
  return new Copier(isImmutable).copy(root)
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

function hasObjectKeys(map: ReadonlyMap<unknown, unknown>): boolean {
  for (const key of map.keys()) if (isObject(key)) return true
  return false
}

class Copier {
  readonly #copies = new Map<object, object>()
  /** Copies that have no members yet. A list instead of recursion, because linked data is deep. */
  readonly #unfilled: (readonly [original: object, copy: object])[] = []
  readonly #isImmutable: (object: object) => boolean

  constructor(isImmutable: (object: object) => boolean) {
    this.#isImmutable = isImmutable
  }

  copy<T>(value: T): T {
    const result = this.#startCopy(value)
    for (let next = this.#unfilled.pop(); next; next = this.#unfilled.pop()) this.#fill(...next)
    return result
  }

  /** Returns the value's copy. A new copy is still empty, and is queued to be filled. */
  #startCopy<T>(value: T): T {
    if (!isObject(value) || this.#isImmutable(value)) return value
    let copy = this.#copies.get(value)
    if (copy === undefined) {
      copy = this.#emptyLike(value)
      this.#copies.set(value, copy)
      if (!ArrayBuffer.isView(copy)) this.#unfilled.push([value, copy])
    }
    return copy as T
  }

  #emptyLike(value: object): object {
    if (Array.isArray(value)) return []
    if (value instanceof Map) return value.size === 0 ? new Map() : new LazyMap(this)
    if (value instanceof Set) return new Set()
    return ArrayBuffer.isView(value) ? (value as Uint8Array).slice() : {}
  }

  #fill(original: object, copy: object): void {
    if (Array.isArray(original)) for (const item of original) (copy as unknown[]).push(this.#startCopy(item))
    else if (original instanceof Set) for (const item of original) (copy as Set<unknown>).add(this.#startCopy(item))
    else if (original instanceof Map) this.#fillMap(original, copy)
    else this.#fillObject(original as Record<string, unknown>, copy as Record<string, unknown>)
  }

  #fillMap(original: ReadonlyMap<unknown, unknown>, copy: object): void {
    if (!(copy instanceof LazyMap)) return // The original is empty.
    if (hasObjectKeys(original)) for (const [key, value] of original) copy.setUncopied(this.#startCopy(key), value)
    else copy.overlay(original)
  }

  #fillObject(original: Record<string, unknown>, copy: Record<string, unknown>): void {
    for (const key of Object.keys(original)) {
      const value = this.#startCopy(original[key])
      // Assigning to this key would set the prototype instead of creating a property.
      if (key === '__proto__')
        Object.defineProperty(copy, key, { value, enumerable: true, writable: true, configurable: true })
      else copy[key] = value
    }
  }
}

/**
 * A copy of a map whose values are copied when they are first read. It is in one of two modes:
 *
 * - Overlay (`#original` is set): it stores only the entries that were read or written, and looks up the others in the
 *   original. Creating it therefore copies no entry.
 * - Flat (`#original` is null): it stores every key, and `#uncopiedKeys` tells which values are not copied yet.
 *
 * Iteration needs all keys in order, so it makes an overlay flat for good. A map with object keys is flat from the
 * start: its keys are copies, which a lookup in the original would not find.
 */
class LazyMap extends Map<unknown, unknown> {
  readonly #copier: Copier
  #original: ReadonlyMap<unknown, unknown> | null = null
  /** Overlay mode: deleted keys of the original. One that is set again stays here, so that it moves to the end. */
  readonly #deleted = new Set<unknown>()
  /** Overlay mode: the number of entries, including those that only the original stores. */
  #size = 0
  /** Flat mode: keys whose values are still the original's objects. */
  readonly #uncopiedKeys = new Set<unknown>()

  constructor(copier: Copier) {
    super()
    this.#copier = copier
  }

  /** Makes lookups fall through to `original`, whose keys must all be primitives. */
  overlay(original: ReadonlyMap<unknown, unknown>): void {
    this.#original = original
    this.#size = original.size
  }

  /** Stores a value of the original without copying it; the first `get` copies it. */
  setUncopied(key: unknown, value: unknown): void {
    super.set(key, value)
    if (isObject(value)) this.#uncopiedKeys.add(key)
  }

  #isInherited(key: unknown): boolean {
    return this.#original !== null && this.#original.has(key) && !this.#deleted.has(key)
  }

  /** Copies all keys from the original, in order, and detaches from it. Values are still copied on first use. */
  #flatten(): void {
    if (this.#original === null) return
    const stored = new Map(super.entries())
    super.clear()
    for (const [key, value] of this.#original) if (!this.#deleted.has(key)) this.setUncopied(key, value)
    this.#original = null
    for (const [key, value] of stored) this.set(key, value)
  }

  #copyAllValues(): void {
    this.#flatten()
    for (const key of this.#uncopiedKeys) this.get(key)
  }

  override get size(): number {
    return this.#original === null ? super.size : this.#size
  }

  override has(key: unknown): boolean {
    return super.has(key) || this.#isInherited(key)
  }

  override get(key: unknown): unknown {
    if (this.#uncopiedKeys.delete(key)) super.set(key, this.#copier.copy(super.get(key)))
    else if (!super.has(key) && this.#isInherited(key)) super.set(key, this.#copier.copy(this.#original?.get(key)))
    return super.get(key)
  }

  override set(key: unknown, value: unknown): this {
    if (!this.has(key)) this.#size += 1
    this.#uncopiedKeys.delete(key)
    return super.set(key, value)
  }

  override delete(key: unknown): boolean {
    if (!this.has(key)) return false
    this.#size -= 1
    if (this.#isInherited(key)) this.#deleted.add(key)
    this.#uncopiedKeys.delete(key)
    super.delete(key)
    return true
  }

  override clear(): void {
    this.#original = null
    this.#uncopiedKeys.clear()
    super.clear()
  }

  override keys(): MapIterator<unknown> {
    this.#flatten()
    return super.keys()
  }

  override values(): MapIterator<unknown> {
    this.#copyAllValues()
    return super.values()
  }

  override entries(): MapIterator<[unknown, unknown]> {
    this.#copyAllValues()
    return super.entries()
  }

  override [Symbol.iterator](): MapIterator<[unknown, unknown]> {
    return this.entries()
  }

  override forEach(visit: (value: unknown, key: unknown, map: Map<unknown, unknown>) => void): void {
    for (const [key, value] of this) visit(value, key, this)
  }
}
