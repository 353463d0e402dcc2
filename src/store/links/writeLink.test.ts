import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { compressInThisThread } from '../tab.fixture.ts'
import { openLink } from './openLink.ts'
import { linkOf } from './writeLink.ts'

const FIX = { is: 'fix', does: 'correctValue', facts: { key: 'args', value: '["--token=x"]' } }
const REQUEST = { is: 'action', action: { do: 'request', method: 'GET', path: '/v2/apps?token=x' } }

it.each([
  ['Set args to ["--token=x"]', FIX, 'Set args to …'],
  ['把 args 设为 ["--token=', FIX, '把 args 设为 …'],
  ['Set cpus to 5', FIX, 'Set cpus to 5'],
  ['GET /v2/apps?token=x', REQUEST, 'GET /v2/apps?…'],
])('a comparison’s link masks the name %s, which 1.9.0 has stored', async (text, from, expected) => {
  compressInThisThread()
  const [sender, recipient] = [nearApp().app, nearApp().app]
  await openLink(sender.opener, '#/s/playground?v=1', { restore: false })
  const { current, branches } = sender.store.getState()
  const other = { ...branches[current], id: 'b9', parent: current, name: text, made: { lang: 'en', from } }
  other.document = { ...other.document, seed: 99 }
  const session = { ...sender.store.getState(), branches: { ...branches, b9: other }, branchIds: [current, 'b9'] }
  await openLink(recipient.opener, await linkOf({ ...session, comparedWith: 'b9' }), { restore: false })
  expect(Object.values(recipient.store.getState().branches).at(-1).name).toBe(expected)
})
