import { expect, it } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { memoryStorage } from './memoryStorage.ts'
import { UnloadBackups } from './unloadBackups.ts'
import { entriesOf, savedWork } from './workspace.ts'

it.each([
  ['into its workspace', 1, 1],
  ['beside a workspace that another tab has changed', 5, 2],
])('two tabs that start together recover a backup once, %s', async (_, edition, count) => {
  const { app } = nearApp()
  await openBuiltIn(app.opener, 'playground')
  const workspace = { id: 'w', edition: 1, savedAtMs: 1, unread: [], ...savedWork(app.store.getState()) }
  const database = memoryStorage(new Map(Object.entries(entriesOf({ ...workspace, edition, tab: 'other' }))))
  let text = null
  const storage = { getItem: () => text, setItem: (_key, value) => (text = value), removeItem: () => (text = null) }
  new UnloadBackups(storage, 'closed').add({ ...workspace, savedAtMs: 2, drafts: { form: 'unsaved' } })
  await Promise.all(['a', 'b'].map((tab) => new UnloadBackups(storage, tab).recoverInto(database)))
  const stored = await database.list('workspace/')
  expect(stored).toHaveLength(count)
  expect(stored.filter(({ drafts }) => drafts.form === 'unsaved')).toHaveLength(1)
})
