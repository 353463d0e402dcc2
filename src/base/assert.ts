/** Throws if an assumption of the code is false: a bug of ours, never an error in the user's data. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(`Broken assumption: ${message}`)
}

/** Closes an exhaustive `switch`: a missing case becomes a type error. */
export function assertNever(value: never): never {
  throw new Error(`Broken assumption: unreachable: ${JSON.stringify(value)}`)
}

/** Returns the value, or throws if it is null or undefined. */
export function must<T>(value: T | undefined | null, message: string): T {
  assert(value !== undefined && value !== null, message)
  return value
}
