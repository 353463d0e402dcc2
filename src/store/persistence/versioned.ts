/**
 * JSON entries in `localStorage`, each with a format version. If a newer release wrote an entry, it is left alone and
 * `KEY.vN` is used instead. Unreadable entries are backed up before they are overwritten.
 */
import { hashText } from '#base/rng.ts'
import { asObject, parseOrUndefined } from '#base/json.ts'
import { type StorageFailure, failureOf, tryStorage } from './failure.ts'

export type LocalStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>

type Entry = Readonly<Record<string, unknown>>

const parseEntry = (text: string | null): Entry | undefined => asObject(parseOrUndefined(text ?? ''))

/** The key that this version reads and writes: a separate one if the entry belongs to a newer version. */
function ownKey(store: LocalStorage, key: string, version: number): string {
  const found = parseEntry(store.getItem(key))?.['version']
  return typeof found === 'number' && found > version ? `${key}.v${version}` : key
}

/** The stored entry; null if there is none or it is not readable. */
export function readVersioned(store: LocalStorage, key: string, version: number): Entry | null {
  const value = tryStorage(() => parseEntry(store.getItem(ownKey(store, key, version))))
  return value?.['version'] === version ? value : null
}

/** Copies an unreadable text to a backup key. Returns false if that copy already exists. Throws if storage fails. */
export function backUpUnreadable(store: LocalStorage, key: string, text: string): boolean {
  const backupKey = `${key}.unread-${hashText(text).toString(36)}`
  if (store.getItem(backupKey) !== null) return false
  store.setItem(backupKey, text)
  return true
}

/** Writes an entry. Returns the reason of a failure, `aside` if an unreadable entry was backed up, else null. */
export function writeVersioned(
  store: LocalStorage,
  key: string,
  version: number,
  value: object,
): StorageFailure | 'aside' | null {
  try {
    const own = ownKey(store, key, version)
    const before = store.getItem(own)
    const isUnreadable = before !== null && parseEntry(before)?.['version'] !== version
    const isBackedUp = isUnreadable && backUpUnreadable(store, key, before)
    store.setItem(own, JSON.stringify({ version, ...value }))
    return isBackedUp ? 'aside' : null
  } catch (error) {
    return failureOf(error)
  }
}
