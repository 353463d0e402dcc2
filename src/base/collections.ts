/** Helpers for maps and arrays that ES2023 lacks. */

interface MapLike<K, V> {
  get(key: K): V | undefined
  set(key: K, value: V): unknown
}

/** The value of a key. If there is none, `create` makes it and the map keeps it. */
export function getOrAdd<K, V>(map: MapLike<K, V>, key: K, create: () => NoInfer<V>): V {
  let value = map.get(key)
  if (value === undefined) map.set(key, (value = create()))
  return value
}

/** Appends a value to the list of a key. */
export function pushTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key)
  if (list) list.push(value)
  else lists.set(key, [value])
}

/** Combines callbacks, such as unsubscribe functions, into one that calls them in order. */
export function combineCallbacks(...calls: readonly (() => void)[]): () => void {
  return () => calls.forEach((call) => call())
}

type Numbers = Uint8Array | Uint16Array | Uint32Array | Int32Array | Float64Array

/** A longer copy of a typed array, filled with zeros. */
export function enlargedCopy<T extends Numbers>(old: T, length: number): T {
  const make = old.constructor as new (length: number) => T // -- the type of `constructor` is only Function
  const larger = new make(length)
  larger.set(old)
  return larger
}

/** Replaces typed arrays of a table by longer copies. */
export function growColumns<K extends string>(table: Record<K, Numbers>, keys: readonly K[], length: number): void {
  for (const key of keys) table[key] = enlargedCopy(table[key], length)
}

/** The middle value; of an even number of values, the upper one. */
export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN
}

export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): ReadonlyMap<K, readonly [T, ...T[]]> {
  const groups = new Map<K, [T, ...T[]]>()
  for (const item of items) pushTo(groups, keyOf(item), item)
  return groups
}

export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)]
}
