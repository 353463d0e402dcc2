import { expect, it, vi } from 'vitest'
import { indexedDbStorage } from './indexedDb.ts'

it('aborts a change if one of its values cannot be stored', async () => {
  const store = { put: (value) => structuredClone(value) }
  const transaction = { objectStore: () => store, abort: vi.fn(() => transaction.onabort()) }
  const request = { result: { transaction: () => transaction, close: () => {} } }
  const page = { addEventListener: () => {}, indexedDB: { open: () => request } }
  const changed = indexedDbStorage(page).change([], () => ({ first: 1, second: Symbol('not cloneable') }))
  request.onsuccess()
  await expect(changed).rejects.toMatchObject({ name: 'DataCloneError' })
  expect(transaction.abort).toHaveBeenCalledOnce()
})
