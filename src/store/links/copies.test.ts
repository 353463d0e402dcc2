/** The user's own run, beside received copies of it and with full storage. */
import { beginLesson, loadBuiltInLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { runTitle } from '../persistence/runTitle.ts'
import { applyHandover } from '../session/handover.ts'
import { noteOf, setNote } from '../session/note.ts'
import { currentBranch } from '../session/session.ts'
import { startAgain } from '../session/startAgain.ts'
import { markShared, typeTitle } from '../session/title.ts'
import { markImported } from '../session/branches.ts'
import { compressInThisThread, openTab } from '../tab.fixture.ts'
import { sharedLinkOf } from './sharedLink.ts'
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
  return { ...tab, session, rest, act, workspaces, titles, text }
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

it('stores the preview of a redacted run only once it is changed', async () => {
  const storage = memoryStorage()
  const link = await sharedLinkOf((await ownRun(storage)).session(), { lesson: null })
  const preview = await tabAt(`${link}&preview=1`, storage)
  expect(preview.session()).toMatchObject({ arrival: { isReading: true }, notices: [] })
  expect(preview.text()).not.toContain('swordfish')
  expect(await preview.titles()).toEqual(['Playground: /db'])
  await preview.act(submit('/web'))
  expect(await preview.titles()).toHaveLength(2)
})

it('keeps a title that was typed while a web page was being saved, and gives none to the next run', async () => {
  const { app, session } = await ownRun(memoryStorage())
  const shared = session()
  typeTitle(app.opener.writer, 'Tuesday')
  markShared(app.opener.writer, { title: 'The proposal' }, shared)
  expect(session().title.text).toBe('Tuesday')
  startAgain(app)
  markShared(app.opener.writer, { title: 'The proposal' }, shared)
  expect(session().title).toBeNull()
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

describe('after Start again', () => {
  it('a shared run stays under its title, and the new one has neither its title nor its note', async () => {
    const tab = await ownRun(memoryStorage(), submit('/web'))
    const { app, session } = tab
    markImported(app.opener.writer)
    setNote(app.intents, session(), 'Look')
    markShared(app.opener.writer, { title: 'Tuesday' })
    const shared = session().workspace
    startAgain(app)
    await tab.act(submit('/api'))
    expect(session()).toMatchObject({ title: null, drafts: {}, isImported: true })
    expect(await tab.titles()).toEqual(['Playground: /api', 'Tuesday'])
    await applyHandover(app, { workspace: shared })
    await tab.rest()
    expect([session().title.text, noteOf(session())]).toEqual(['Tuesday', 'Look'])
  })

  it('a note does not go to another app of the same size, and Undo brings it back', async () => {
    const tab = await ownRun(memoryStorage(), submit('/web'))
    const { app, session } = tab
    const noteAt15s = async () => {
      app.playback.seekTime(15_000)
      await tab.rest()
      return noteOf(session())
    }
    await noteAt15s()
    setNote(app.intents, session(), 'Look')
    startAgain(app)
    await tab.act(submit('/api'))
    expect(await noteAt15s()).toBe('')
    app.intents.undo()
    app.intents.undo()
    expect(await noteAt15s()).toBe('Look')
  })
})

it('opens the notes that earlier releases stored under a branch, or for the whole run', async () => {
  const entries = new Map()
  const first = await ownRun(memoryStorage(entries), submit('/web'))
  const { workspace, cursor } = first.session()
  const stored = entries.get(`workspace/${workspace}`)
  for (const key of [`shareNote b0 ${cursor.ordinal}`, 'shareNote']) {
    const old = new Map([[`workspace/${workspace}`, { ...stored, drafts: { [key]: 'Look' } }]])
    expect(noteOf((await tabAt(`#/kept/${workspace}`, memoryStorage(old))).session())).toBe('Look')
  }
})

it('opens a built-in scenario without the title under which it was shared', async () => {
  const tab = await tabAt('#/s/first-app?v=1', memoryStorage())
  typeTitle(tab.app.opener.writer, 'Tuesday')
  expect(await tab.titles()).toEqual(['Tuesday'])
  expect(await tab.workspaces.find(currentBranch(tab.session()).document, 'first-app')).toBeNull()
})

it('lists a lesson’s run only once it is changed, and never as the latest run', async () => {
  const entries = new Map()
  const tab = await ownRun(memoryStorage(entries), submit('/web'))
  const lesson = await loadBuiltInLesson('upgrade')
  for (let visit = 0; visit < 3; visit += 1) {
    beginLesson(tab.app, lesson)
    await tab.rest()
  }
  expect(await tab.titles()).toEqual(['Playground: /web'])
  expect([...entries.keys()].filter((key) => key.startsWith('workspace/'))).toHaveLength(2)
  await tab.act({ do: 'crashMaster' })
  expect(await tab.titles()).toEqual(['Playground: /web', expect.stringContaining('Lesson')])
})

it('warns of blocked storage at the first change of a received run, and not before', async () => {
  const refuse = () => Promise.reject(new DOMException('', 'SecurityError'))
  const link = await linkOf((await ownRun(memoryStorage(), submit('/web'))).session())
  const blocked = { get: refuse, list: refuse, change: refuse }
  const tab = await tabAt((await tabAt(link, blocked)).visited(), blocked)
  const notices = () => tab.session().notices.map(({ key }) => key)
  expect(notices()).toEqual([])
  await tab.act({ do: 'crashMaster' })
  expect(notices()).toContain('notice.keep.refused')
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
