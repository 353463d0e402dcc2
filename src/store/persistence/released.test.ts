/** `released.fixture.json` is the storage of a browser after a user used the build of dd6b857. */
import { expect, it } from 'vitest'
import { openLink } from '../links/openLink.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { createLearningStore } from '../learning/learning.ts'
import RELEASED from './released.fixture.json' with { type: 'json' }
import { memoryStorage } from './storage.fixture.ts'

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
  expect({ ...settings, lang }).toMatchObject({ theme: 'dark', lang: 'zh', invited: true })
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
