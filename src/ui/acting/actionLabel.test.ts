import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { expect, it } from 'vitest'
import { actionLabel } from './actionLabel.ts'

it.each([
  ['Submit /shop', { do: 'submitGroup', framework: 'marathon', group: { id: '/shop' } }],
  ['PATCH /v2/apps/web', { do: 'request', framework: 'marathon', method: 'PATCH', path: '/v2/apps/web' }],
  ['Add agent-4', { do: 'addAgent', agent: { id: 'agent-4' } }],
])('names the subject in “%s”', (label, action) => {
  expect(actionLabel(makeWords('en', en), action)).toBe(label)
})

it('tells BCS processes of one name apart', () => {
  const actions = ['prod', 'test'].map((namespace, atMs) => ({
    atMs,
    do: 'submitProcess',
    framework: 'bcs',
    process: { metadata: { name: 'game', namespace } },
  }))
  expect(actions.map((action) => actionLabel(makeWords('en', en), action, { actions }))).toEqual([
    'Submit game',
    'Submit game.test',
  ])
})
