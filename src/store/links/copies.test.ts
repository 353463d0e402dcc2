/** The user's own run, beside received copies of it and with full storage. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { runTitle } from '../persistence/runTitle.ts'
import { applyHandover } from '../session/handover.ts'
import { currentBranch } from '../session/session.ts'
import { compressInThisThread, openTab } from '../tab.fixture.ts'
import { linkOf } from './writeLink.ts'

const submit = (id, env = {}) => ({ do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 999', env } })
const SECRET = submit('/db', { KEY: 'swordfish' })

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
  compressInThisThread()
})
afterEach(() => void vi.useRealTimers())

async function tabAt(address, storage) {
  const tab = openTab(address, storage, { reducedMotion: true })
  const session = () => tab.app.store.getState()
  const rest = async () => {
    for (let turn = 0; turn < 5; turn += 1) {
      tab.work()
      await vi.dynamicImportSettled()
      await vi.advanceTimersByTimeAsync(400)
    }
  }
  const act = (action) => {
    tab.app.intents.act(action, action.do)
    return rest()
  }
  await rest()
  const workspaces = await tab.app.opener.persistence.workspaceStore()
  const titles = async () => (await workspaces.list()).map((run) => runTitle(session().words, run))
  const text = () => JSON.stringify(currentBranch(session()).document)
  return { ...tab, session, act, workspaces, titles, text }
}

async function ownRun(storage, action = SECRET) {
  const tab = await tabAt('#/s/playground?v=1', storage)
  await tab.act(action)
  return tab
}

it('continues the own run after its link was opened, and the copy only once it is changed', async () => {
  const storage = memoryStorage()
  const copy = await tabAt(await linkOf((await ownRun(storage)).session()), storage)
  expect(await copy.titles()).toEqual(['Playground: /db', 'Playground: /db (redacted copy)'])
  const later = await tabAt('#/s/first-app?v=1', storage)
  await applyHandover(later.app, { resumes: 'latestRun' })
  expect(later.text()).toContain('swordfish')
  await copy.act(submit('/web'))
  expect((await copy.titles())[0]).toBe('Playground: /db, /web (redacted copy)')
})

it('marks a received run until the user changes it', async () => {
  const storage = memoryStorage()
  await ownRun(storage)
  const received = await tabAt(await linkOf((await ownRun(memoryStorage(), submit('/web'))).session()), storage)
  expect(await received.titles()).toEqual(['Playground: /db', 'Playground: /web (from a link)'])
  await received.act({ do: 'crashMaster' })
  expect(await received.titles()).toEqual(['Playground: /web', 'Playground: /db'])
})

it('tells the versions of two tabs apart, also after further changes', async () => {
  const storage = memoryStorage()
  const first = await ownRun(storage)
  const second = await tabAt(first.visited(), storage)
  await first.act({ do: 'crashMaster' })
  for (const agent of ['agent-1', 'agent-2']) await second.act({ do: 'crashAgent', agent })
  expect(await second.titles()).toEqual(['Playground: /db (second tab’s version)', 'Playground: /db'])
})

describe('with full storage', () => {
  function fillableStorage() {
    const entries = new Map()
    const storage = memoryStorage(entries)
    const quota = { isFull: false }
    const change = (keys, update) =>
      storage.change(keys, (values) => {
        const puts = update(values)
        if (quota.isFull && Object.values(puts).some(Boolean)) throw new DOMException('', 'QuotaExceededError')
        return puts
      })
    return { entries, quota, storage: { ...storage, change } }
  }

  it('deletes a run with its passwords, and does not store it again', async () => {
    const { entries, quota, storage } = fillableStorage()
    const { workspaces, session } = await ownRun(storage)
    const deleted = session()
    quota.isFull = true
    await workspaces.forget(deleted.workspace)
    quota.isFull = false
    await workspaces.save(deleted)
    expect(JSON.stringify([...entries])).not.toContain('swordfish')
  })

  it('says that a reload has replaced the values of an unsaved run', async () => {
    const { quota, storage } = fillableStorage()
    quota.isFull = true
    const reloaded = await tabAt((await ownRun(storage)).visited(), storage)
    expect(reloaded.text()).toContain('redacted-1')
    expect(reloaded.session().notices.map(({ key }) => key)).toContain('notice.link.redacted')
  })
})
