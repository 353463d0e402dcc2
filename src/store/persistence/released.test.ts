/**
 * `released.fixture.json` is the storage of a browser after a user used the build of dd6b857.
 * `released-0.5.fixture.json` has a workspace and a link that version 0.5.0 wrote, and the records that it lost in them.
 */
import { expect, it, vi } from 'vitest'
import { createLearningStore } from '#features/lessons/store/learning/learning.ts'
import { openLink } from '../links/openLink.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { startAgain } from '../session/startAgain.ts'
import V05 from './released-0.5.fixture.json' with { type: 'json' }
import RELEASED from './released.fixture.json' with { type: 'json' }
import { restoreWorkspace } from './restore.ts'
import { memoryStorage } from './memoryStorage.ts'
import { parseWorkspace, savedWork } from './workspace.ts'

function releasedBrowser() {
  const kept = new Map<string, string>(Object.entries(RELEASED))
  const storage = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, text: string) => void kept.set(key, text),
    removeItem: (key: string) => void kept.delete(key),
  }
  return { kept, storage, entryStorage: memoryStorage() }
}

it('branches, markers, the storyboard and settings of the released version are restored', async () => {
  const browser = releasedBrowser()
  const { app } = nearApp(browser)
  await openLink(app.opener, '', { restore: true })
  const { branches, branchIds: order, settings, lang } = app.store.getState()
  expect(order).toEqual(['b0', 'b1'])
  expect(branches['b0']).toMatchObject({ parent: null, markers: [{ ordinal: 150, at: 5000, name: '' }] })
  expect(branches['b1']).toMatchObject({
    name: 'Crash Agent 1',
    parent: 'b0',
    forkedAtMs: 5000,
    cursor: { ordinal: 170, at: 6000 },
    markers: [
      { ordinal: 150, at: 5000, name: '' },
      { ordinal: 170, at: 6000, name: 'After the crash' },
    ],
    frames: [{ caption: 'The agent is gone', ordinal: 170, at: 6000, width: 868, height: 362 }],
  })
  expect(branches['b1']?.document.actions).toContainEqual({ do: 'crashAgent', agent: 'agent-1', atMs: 5001 })
  expect({ ...settings, lang }).toMatchObject({ theme: 'dark', lang: 'zh' })
})

it('progress of the released version is read, and its storage entries stay unchanged', () => {
  const { kept, storage } = releasedBrowser()
  expect(createLearningStore(storage, () => undefined).store.getState()).toMatchObject({
    lessons: { 'saying-no': { reached: 4, done: false } },
    predicted: { framework: { right: 0, wrong: 1 }, answer: { right: 1, wrong: 0 } },
    missed: { '7wt2un': ['framework:88:agent-1'] },
    predicting: true,
  })
  expect(Object.fromEntries(kept)).toEqual(RELEASED)
})

it('a link of 0.5.0 with a split group, a moved arrival and a loss by id opens at its record', async () => {
  const { app, work } = nearApp()
  await openLink(app.opener, V05.link, { restore: false })
  await vi.waitFor(() => {
    work()
    expect(app.store.getState()).toMatchObject({ awaitedLinkOrdinal: null, cursor: { ordinal: 686, at: 30_000 } })
  }, 20_000)
  const { trace, document } = currentBranch(app.store.getState())
  const lost = [...Array(trace.count).keys()].filter((i) => trace.typeOf(i) === 'lost')
  expect(lost.map((i) => [i, trace.at[i], trace.messageId(trace.sentRecordOf(i))])).toEqual(V05.lost)
  expect(document).toEqual(V05.workspace.branches[1].document)
  expect(app.store.getState().notices).toEqual([])
})

it('a workspace of 0.5.0 is saved again unchanged, and starts again as it did', () => {
  const { app } = nearApp()
  restoreWorkspace(app.opener.writer, parseWorkspace(V05.workspace, 'w'))
  expect({ version: 1, id: 'w', edition: 1, savedAtMs: 1, unread: [], ...savedWork(app.store.getState()) }).toEqual(
    V05.workspace,
  )
  startAgain(app)
  const { agents, actions } = currentBranch(app.store.getState()).document
  expect([agents, actions]).toEqual([V05.workspace.branches[1].document.agents, undefined])
})
