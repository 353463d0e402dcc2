/** A key-value store in the browser's IndexedDB, for the user's scenarios and lessons. */
import { tryStorage } from './failure.ts'
import type { Puts, KeyValueStorage } from './storage.ts'

const DATABASE = 'mesoscope'
const OBJECT_STORE = 'kept'

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error ?? new Error('IndexedDB failed'))
  })
}

/** Connects anew for each use, so that a connection closed by the browser or cleared storage does no harm. */
async function openDatabase(page: Window): Promise<IDBDatabase> {
  const request = page.indexedDB.open(DATABASE, 1)
  request.onupgradeneeded = () => request.result.createObjectStore(OBJECT_STORE)
  return resultOf(request)
}

/** Resolves once the transaction is committed: a request that succeeded may still be rolled back. */
function waitForCommit(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error ?? new Error('IndexedDB took a change back'))
  })
}

function write(store: IDBObjectStore, puts: Puts): void {
  for (const [key, value] of Object.entries(puts)) {
    if (value === undefined) store.delete(key)
    else store.put(value, key)
  }
}

type Transact = <T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => Promise<T>) => Promise<T>

/**
 * Runs transactions, but none while the page is frozen in the back/forward cache: Safari keeps the lock of a frozen
 * transaction, and every later page would wait for it forever. An aborted transaction runs again if the page returns.
 */
function createTransact(page: Window): Transact {
  const running = new Set<IDBTransaction>()
  let untilUnfrozen: Promise<unknown> | null = null
  page.addEventListener('pagehide', ({ persisted }) => {
    if (!persisted) return
    const shown = new Promise((resolve) => page.addEventListener('pageshow', resolve, { once: true }))
    untilUnfrozen = shown.then(() => (untilUnfrozen = null))
    for (const transaction of running)
      tryStorage(() => {
        // If the commit has begun, `abort` throws and `tryStorage` catches. Staying in `running` prevents a retry.
        transaction.abort()
        running.delete(transaction)
      })
  })
  const transact: Transact = async (mode, work) => {
    const database = await openDatabase(page)
    await untilUnfrozen
    const transaction = database.transaction(OBJECT_STORE, mode)
    running.add(transaction)
    try {
      const [, result] = await Promise.all([waitForCommit(transaction), work(transaction.objectStore(OBJECT_STORE))])
      return result
    } catch (error) {
      tryStorage(() => transaction.abort()) // Otherwise the writes before the error would be committed.
      const wasAbortedByFreeze = !running.has(transaction)
      if (!wasAbortedByFreeze) throw error
    } finally {
      running.delete(transaction)
      database.close()
    }
    return transact(mode, work) // Reached only after a freeze.
  }
  return transact
}

export function indexedDbStorage(page: Window): KeyValueStorage {
  const transact = createTransact(page)
  return {
    get: (key) => transact('readonly', (store) => resultOf<unknown>(store.get(key))),
    list: (prefix) =>
      transact('readonly', (store) => resultOf<unknown[]>(store.getAll(IDBKeyRange.bound(prefix, `${prefix}\uffff`)))),
    change: (keys, update) =>
      transact('readwrite', async (store) => {
        const values = await Promise.all(keys.map((key) => resultOf<unknown>(store.get(key))))
        write(store, update(values))
      }),
  }
}
