import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { expect, it, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { openBranch } from './openBranch.ts'
import { revise } from './revise.ts'

const ACTION = { do: 'crashAgent', agent: 'nobody' }
const INVALID = { ...PLAYGROUND, actions: [{ ...ACTION, atMs: 1 }] }

function open() {
  const { app } = nearApp()
  app.intents.openDocument(PLAYGROUND, { name: '', base: null })
  return app
}

it.each([
  ['act', ({ intents }) => intents.act(ACTION, 'name')],
  ['applyAction', ({ intents }) => intents.applyAction(INVALID, 'name')],
  ['edit', ({ intents }) => intents.edit(INVALID, 'name')],
  ['editFrom', ({ intents }) => intents.editFrom(INVALID, 0, 'name')],
  ['revise', ({ opener }) => revise(opener.writer, INVALID)],
  ['openBranch', (app) => openBranch(app, INVALID, 'name', { pausedAtMs: 0 })],
])('shows a refusal of %s without help from the caller', (_, edit) => {
  const app = open()
  expect(edit(app)).toBe(false)
  expect(app.store.getState().notices).toMatchObject([
    { key: 'notice.refused', details: [{ path: '/actions/0/agent' }] },
  ])
})

it('leaves a refusal to a caller that asks for it', () => {
  const app = open()
  const onRefused = vi.fn()
  app.intents.act(ACTION, 'name', { onRefused })
  expect(onRefused).toHaveBeenCalledOnce()
  expect(app.store.getState().notices).toEqual([])
})
