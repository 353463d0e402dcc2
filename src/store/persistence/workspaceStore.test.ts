import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { WorkspaceStore } from './workspaceStore.ts'
import { memoryStorage } from './memoryStorage.ts'

const DOCUMENT = { version: 1, agents: [{ id: 'a' }], frameworks: [] } as const

/** A stored branch in the format of dd6b857. */
function branch(id: string, document: unknown) {
  const marker = { ordinal: 2, at: 4, name: 'here' }
  return { id, name: id, parent: null, forkedAtMs: null, document, cursor: { ordinal: 3, at: 5 }, markers: [marker] }
}

function storeWith(released: string, entries = new Map<string, unknown>()) {
  let ids = 0
  const quick = new Map([['mesoscope.branches', released]])
  const troubles: string[] = []
  const workspaceStore = new WorkspaceStore({
    entryStorage: memoryStorage(entries),
    storage: {
      getItem: (key) => quick.get(key) ?? null,
      setItem: (key, text) => void quick.set(key, text),
      removeItem: (key) => void quick.delete(key),
    },
    nowMs: () => 1,
    freshId: () => `fresh${(ids += 1)}`,
    reportProblem: (trouble) => void troubles.push(trouble),
  })
  return { workspaceStore, quick, troubles }
}

it('keeps the backup of a closing page when an older write finishes', async () => {
  const { app } = nearApp()
  const { workspaceStore, quick } = storeWith('')
  app.intents.openDocument(DOCUMENT, { name: 'main', base: null })
  const olderWrite = workspaceStore.save(app.store.getState())
  app.intents.setDraft('form', 'typed last')
  workspaceStore.backUpOnUnload(app.store.getState())
  await olderWrite
  expect(quick.get('mesoscope.leaving')).toContain('typed last')
  await workspaceStore.save(app.store.getState())
  expect(quick.has('mesoscope.leaving')).toBe(false)
})

it('adds the apps to a summary of an earlier release', async () => {
  const actions = [{ atMs: 1, do: 'submitApp', framework: 'm', app: { id: 'web', cmd: 'sleep 9' } }]
  const document = { ...DOCUMENT, frameworks: [{ id: 'm', kind: 'marathon' }], actions }
  const entries = new Map<string, unknown>([
    ['workspace/old', { version: 1, savedAtMs: 5, branches: [branch('b0', document)] }],
    ['summary/old', { id: 'old', title: null, base: null, savedAtMs: 5, branches: 1, markers: 1, hashes: [] }],
  ])
  const runs = await storeWith('', entries).workspaceStore.list()
  expect(runs).toMatchObject([{ id: 'old', savedAtMs: 5, apps: ['/web'], actions: 1 }])
  expect(entries.get('summary/old')).toEqual(runs[0])
})

describe('branches stored by the released version', () => {
  it('are opened completely, and their storage entry stays unchanged', async () => {
    const branches = [branch('b0', DOCUMENT), branch('b1', { ...DOCUMENT, seed: 7 })]
    const text = JSON.stringify({ version: 1, base: null, current: 'b1', branches })
    const { workspaceStore, quick } = storeWith(text)
    const found = await workspaceStore.find(DOCUMENT, null)
    expect(found).toMatchObject({ current: 'b0', branches })
    expect(quick.get('mesoscope.branches')).toBe(text)
  })

  it('are stored except unreadable ones, which are preserved and reported', async () => {
    const bad = branch('b1', { version: 1, agents: 3 })
    const text = JSON.stringify({ version: 1, base: null, current: 'b1', branches: [branch('b0', DOCUMENT), bad] })
    const { workspaceStore, troubles } = storeWith(text)
    expect(await workspaceStore.find(DOCUMENT, null)).toMatchObject({ branches: [{ id: 'b0' }], unread: [bad] })
    expect(troubles).toEqual(['unread'])
  })

  it('are backed up if the stored text is truncated', async () => {
    const { workspaceStore, quick, troubles } = storeWith('{"version":1,"bran')
    expect(await workspaceStore.list()).toEqual([])
    expect([...quick.values()]).toEqual(['{"version":1,"bran', '{"version":1,"bran'])
    expect(troubles).toEqual(['aside'])
  })
})

it('finds a workspace by its first id after two conflicts with other tabs', async () => {
  const entries = new Map<string, unknown>()
  const { workspaceStore } = storeWith('', entries)
  const { app } = nearApp()
  app.intents.openDocument(DOCUMENT, { name: '', base: null })
  const session = app.store.getState()
  const key = () => `workspace/${workspaceStore.currentIdOf(session.workspace)}`
  for (const form of ['first', 'second']) {
    entries.set(key(), { edition: 9 })
    await workspaceStore.save({ ...session, drafts: { form } })
  }
  expect(entries.get(key())).toMatchObject({ drafts: { form: 'second' } })
})
