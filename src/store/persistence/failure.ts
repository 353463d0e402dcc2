/** Reason why storing failed: the quota is exceeded, or the browser denies storage to this page. */
export type StorageFailure = 'full' | 'refused'

export function failureOf(error: unknown): StorageFailure {
  const name = error instanceof Error ? error.name : ''
  return /quota/i.test(name) ? 'full' : 'refused'
}

/** Accesses the browser's storage for something that the page can do without. Undefined if it is full or denied. */
export function tryStorage<T>(access: () => T): T | undefined {
  try {
    return access()
  } catch {
    return undefined
  }
}
