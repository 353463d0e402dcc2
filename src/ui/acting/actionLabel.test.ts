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

it('adds the framework where two frameworks use an id', () => {
  const pod = { id: '/web', containers: [] }
  const actions = [
    { do: 'submitGroup', framework: 'marathon', group: { id: '/', apps: [{ id: 'web', cmd: 'x' }] } },
    { do: 'restartApp', framework: 'marathon', app: 'web' },
    { do: 'submitApp', framework: 'marathon', app: { id: '/api' } },
    { do: 'request', framework: 'second', method: 'POST', path: '/v2/pods', body: pod },
    { do: 'failLaunches', framework: 'second', app: '/web', step: 'start' },
    { do: 'submitTasks', framework: 'a', tasks: [{ id: 'etl' }] },
    { do: 'submitTasks', framework: 'b', tasks: [{ id: 'etl' }] },
  ]
  expect(actions.map((action) => actionLabel(makeWords('en', en), action, { actions }))).toEqual([
    'Submit / (marathon)',
    'Restart web (marathon)',
    'Submit /api',
    'Submit /web (second)',
    'Fail launches: /web (second)',
    'Submit etl (a)',
    'Submit etl (b)',
  ])
})
