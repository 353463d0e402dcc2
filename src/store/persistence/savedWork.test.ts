import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { expect, it, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { startAutosave } from './autosave.ts'

it('asks for persistent storage once, when there is work to keep', async () => {
  const { app } = nearApp()
  const persist = vi.fn(async () => true)
  const events = { addEventListener: () => undefined, removeEventListener: () => undefined }
  const page = { ...events, document: events, navigator: { storage: { persist } } }
  app.intents.openDocument(FIRST_APP, { name: '', base: 'first-app' })
  const persistence = startAutosave(app.store, await app.opener.persistence.workspaceStore(), page)
  app.intents.seek({ ordinal: 5, at: 0 })
  expect(persist).not.toHaveBeenCalled()
  for (const name of ['one', 'two']) app.intents.renameBranch('b0', name)
  expect(persist).toHaveBeenCalledOnce()
  persistence.stop()
})
