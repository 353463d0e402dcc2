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
