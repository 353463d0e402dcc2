import { BCS_LAUNCH } from '#content/scenarios/bcs.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { isInUserMap, isRecordField } from '#model/secrets/kept/records.ts'
import { recordAt } from '#model/trace/decode.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { leavesOf } from './lessonPatterns.ts'
import { lessonOf, submit } from './lessons.fixture.ts'
import { redactLesson, unknownPatternsOf } from './lessonSecrets.ts'
import { staysOutOfAddress } from './writeLink.ts'

const web = (app = {}) => ({ atMs: 2000, ...submit({ id: '/web', cmd: 'sleep 99', ...app }) })
const highlighting = (actions, type, where) => lessonOf(actions, { subject: { kind: 'row', match: { type, where } } })
const sharedWhere = (...args) => redactLesson(highlighting(...args), []).lesson.parts[0].subject.match.where

it.each(['/v2/lavender?force=true', '/v2/lavender/?a=b', '/v2/other'])(
  'keeps a route out of a moment, for %s',
  (path) => {
    const actions = [{ atMs: 3000, do: 'request', framework: 'marathon', method: 'POST', path }]
    const { lesson } = redactLesson(lessonOf(actions, { moment: { ordinal: 9, name: 'POST /v2/lavender' } }), [])
    expect(lesson.parts[0].moment.name).toBe(path.includes('lavender') ? 'POST /v2/redacted-1' : 'redacted-0')
  },
)

it.each([
  ['action', { 'app.env.PIN': 'lavender' }],
  ['action', { 'app.env.lavender': '*' }],
  ['action', { 'app.env.id': 'lavender' }],
  ['action', { 'app.cmd': 'lavender*' }],
  ['action', { 'app.id': 'https://ann:lavender@files.example' }],
  ['sent', { 'app.env.PIN': 'lavender' }],
  ['sent', { 'body.body.details.*.path': '/env/PIN_lavender' }],
  ['sent', { 'body.lavender.cmd': 'sleep 99' }],
  ['sent', { name: 'POST /v2/lavender*' }],
  ['state', { event: 'POST /v2/lavender' }],
])('replaces a pattern that matches no value, whether or not the scenario has secrets: %s %j', (type, where) => {
  for (const app of [{}, { env: { PIN: 'new', PIN_lavender: 5 } }])
    expect(JSON.stringify(sharedWhere([web(app)], type, where))).not.toContain('lavender')
})

it('replaces an old PIN, and an old password that equals an image', () => {
  const actions = [web({ container: { docker: { image: 'postgres' } } })]
  for (const wanted of [1234, 'postgres'])
    expect(Object.values(sharedWhere(actions, 'sent', { 'body.body.env.port': wanted }))).toEqual(['redacted-0'])
})

it('gives a value the placeholder that it has in the scenario, also in a field that usually stays', () => {
  const where = sharedWhere([web({ type: 'lavender' })], 'sent', { 'body.body.type': 'lavender' })
  expect(where).toEqual({ 'body.body.type': 'redacted-1' })
})

it.each([
  ['action', { do: 'scaleApp', app: '/other', instances: 3 }],
  ['sent', { name: 'PUT /v2/apps/{id}', 'body.offers.*.resources': 'cpus:2*', 'body.status': 201 }],
  ['sent', { 'body.update.status.state': 'TASK_FAILED', 'body.body.appId': '/web' }],
  ['timer', { of: 'allocator', name: 'filter/marathon*', what: 'armed' }],
])('keeps ids, fixed words and amounts: %s %j', (type, where) => {
  expect(sharedWhere([web({ labels: { owner: '/web' } })], type, where)).toEqual(where)
})

it('keeps a lesson with a replaced pattern out of the address, where a reload would lose the original', () => {
  const { app } = nearApp()
  const source = highlighting([web()], 'action', { 'app.env.PIN': 'lavender' })
  app.intents.openDocument(source.scenario, { name: '', base: null })
  expect(unknownPatternsOf(source)).toEqual(['app.env.PIN'])
  expect(staysOutOfAddress(app.store.getState(), { source, part: 0 })).toBe(true)
})

it('knows the patterns of the built-in lessons', async () => {
  for (const { id, load } of LESSONS) expect(unknownPatternsOf(await load()), id).toEqual([])
})

it.each([
  ['an app', FIRST_APP],
  ['a BCS process', BCS_LAUNCH],
])('knows the fields of all records of the launch of %s', (_, document) => {
  const { trace } = simulate(parseScenario({ ...document, untilMs: 15_000 }).value)
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  const fields = leavesOf(records, records)
    .filter(({ keys }) => !isInUserMap(keys))
    .flatMap(({ keys }) => keys.slice(1))
  expect([...new Set(fields)].filter((key) => !isRecordField(key))).toEqual([])
})
