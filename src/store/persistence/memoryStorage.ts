/** Storage of workspaces in memory, for the standalone page and for tests. */
import type { KeyValueStorage } from './storage.ts'

export function memoryStorage(entries = new Map<string, unknown>()): KeyValueStorage {
  return {
    get: async (key) => entries.get(key),
    list: async (prefix) => {
      const keys = [...entries.keys()].filter((key) => key.startsWith(prefix)).toSorted()
      return keys.map((key) => entries.get(key))
    },
    change: async (keys, change) => {
      for (const [key, value] of Object.entries(change(keys.map((one) => entries.get(one))))) {
        if (value === undefined) entries.delete(key)
        else entries.set(key, value)
      }
    },
  }
}
