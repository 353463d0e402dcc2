/** A function that computes its result at the first call. */
export function once<T>(compute: () => T): () => T {
  let known: { readonly value: T } | undefined
  return () => (known ??= { value: compute() }).value
}

/** Adds fields to an object, each of which is computed when it is first read. */
export function withLazyFields<T extends object, F extends Record<string, () => unknown>>(target: T, fields: F) {
  for (const [key, compute] of Object.entries(fields))
    Object.defineProperty(target, key, { enumerable: true, get: once(compute) })
  return target as Omit<T, keyof F> & { readonly [Key in keyof F]: ReturnType<F[Key]> }
}

/** Like React's `useMemo`: computes a value again only if its inputs differ from those of the last call. */
export function lastValueCache<T>() {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | undefined
  return (inputs: readonly unknown[], compute: () => T): T => {
    if (last?.inputs.length !== inputs.length || last.inputs.some((input, index) => input !== inputs[index]))
      last = { inputs, value: compute() }
    return last.value
  }
}
