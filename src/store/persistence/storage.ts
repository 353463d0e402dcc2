/** Storage of workspaces: entries by key, changed in transactions that exclude other tabs. */

/** Entries to write; `undefined` deletes an entry. */
export type Puts = Readonly<Record<string, unknown>>

export interface KeyValueStorage {
  readonly get: (key: string) => Promise<unknown>
  /** Entries whose keys have a prefix, ascending by key. */
  readonly list: (prefix: string) => Promise<readonly unknown[]>
  /**
   * Reads entries and writes the result of `change` in one transaction. Rejects if nothing was written. `change` is
   * called again if the transaction is repeated.
   */
  readonly change: (keys: readonly string[], change: (entries: readonly unknown[]) => Puts) => Promise<void>
}
