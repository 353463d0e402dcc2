import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fits } from '../scenario/schema.fixture.ts'
import { documentSchema } from '../scenario/schema.ts'
import { aLesson } from './lesson.fixture.ts'
import { parseLesson } from './parse.ts'
import { LESSON, SHARED_SHAPES } from './shape.ts'
import { lessonText } from './text.ts'

const RUNS = { seed: 32, numRuns: 200 }
const BASE = { version: 1, kind: 'lesson', title: 'T', scenario: 'playground', parts: [{}] }
const TASK = { text: 'Crash it.', event: { type: 'action' }, solution: { do: 'crashMaster' } }
const GOAL = { conditions: [{ kind: 'drained', agent: 'agent-1' }] }
const withPart = (part: object) => ({ ...BASE, parts: [part] })
const docs = (name: string) => readFileSync(new URL(`../../../docs/${name}`, import.meta.url), 'utf8')

/** The published docs/lesson.schema.json. */
function lessonSchema() {
  const shared = new Map(Object.entries(SHARED_SHAPES).map(([name, shape]) => [shape, name]))
  return documentSchema('Mesoscope lesson', LESSON, shared, 'lesson')
}

/** Replaces the value at a path that `turns` selects. */
function damaged(value: unknown, [turn, ...turns]: readonly number[], other: unknown): unknown {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : []
  if (turn === undefined || keys.length === 0) return other
  const key = keys[turn % keys.length]
  const inner = damaged(value[key], turns, other)
  return Array.isArray(value) ? value.with(Number(key), inner) : { ...(value as object), [key]: inner }
}

describe('parseLesson', () => {
  it('returns a valid lesson unchanged, from text too, and the schema accepts it', { tags: 'long' }, async () => {
    const schema = lessonSchema()
    await fc.assert(
      fc.property(aLesson, (lesson) => {
        expect(parseLesson(lesson)).toEqual({ ok: true, value: lesson })
        expect(parseLesson(`\ufeff${JSON.stringify(lesson, null, 1)}`)).toEqual({ ok: true, value: lesson })
        expect(fits(schema, lesson)).toBe(true)
      }),
      RUNS,
    )
  })

  it('answers a damaged lesson with coded errors, or accepts it as the schema does', { tags: 'long' }, async () => {
    const schema = lessonSchema()
    await fc.assert(
      fc.property(aLesson, fc.array(fc.nat(), { minLength: 1 }), fc.jsonValue(), (lesson, turns, other) => {
        const parsed = parseLesson(damaged(lesson, turns, other))
        const isAnswered = parsed.ok
          ? fits(schema, parsed.value)
          : parsed.error.length > 0 && parsed.error.every(({ path, cause }) => path.startsWith('/') && cause)
        expect(isAnswered).toBe(true)
      }),
      { ...RUNS, numRuns: 1000 },
    )
  })

  it('refuses a text that is cut off', async () => {
    await fc.assert(
      fc.property(aLesson, fc.nat(), (lesson, n) => {
        const text = JSON.stringify(lesson)
        expect(parseLesson(text.slice(0, n % text.length)).ok).toBe(false)
      }),
      RUNS,
    )
  })

  it.each([
    ['/', 'notLesson', { version: 1, agents: [], frameworks: [] }],
    ['/version', 'newerVersion', { ...BASE, version: 2, slides: [] }],
    ['/parts', 'tooFewEntries', { ...BASE, parts: [] }],
    ['/parts', 'tooManyEntries', { ...BASE, parts: Array.from({ length: 51 }, () => ({})) }],
    ['/parts/0/text/zh', 'tooLong', withPart({ text: { en: '', zh: '长'.repeat(2001) } })],
    ['/parts/0/subjekt', 'didYouMean', withPart({ subjekt: {} })],
    ['/parts/0/moment', 'badMoment', withPart({ moment: {} })],
    ['/parts/0/moment', 'badMoment', withPart({ moment: { atMs: 1, afterMs: 1 } })],
    ['/parts/0/moment/where/to', 'notScalar', withPart({ moment: { type: 'sent', where: { to: [] } } })],
    ['/parts/0/subjects', 'tooManyEntries', withPart({ subjects: Array.from({ length: 9 }, () => ({ kind: 'row' })) })],
    [
      '/parts/0/subjects/0/match/where/to',
      'notScalar',
      withPart({ subjects: [{ kind: 'row', match: { type: 'sent', where: { to: [] } } }] }),
    ],
    ['/next/part', 'noSuchPart', { ...BASE, next: { setting: 'cpus', part: 2 } }],
    ['/parts/0/question/judgedAt', 'noSuchPart', withPart({ question: { text: '?', predicts: true, judgedAt: 2 } })],
    ...['/state', '/v2/events', '/v2/queue?embed=x', '/v2/../live/reset'].map((path) => [
      '/parts/0/requests/0/path',
      'badRequestPath',
      { ...BASE, parts: [{ requests: [{ path }] }] },
    ]),
    ...['app.tasks.0.state', 'app.tasks[].state', '.app.id', 'app.tasks.*.state'].map((field) => [
      '/parts/0/requests/0/fields/0',
      'badReplyField',
      { ...BASE, parts: [{ requests: [{ path: '/v2/apps/web', fields: [field] }] }] },
    ]),
    [
      '/runbook/0/request/body',
      'bodyWithoutMethod',
      { ...BASE, runbook: [{ symptom: 'S', request: { path: '/v2/apps', body: {} }, fix: 'F' }] },
    ],
    ['/parts/0/question/judgedAt', 'badJudgedAt', { ...BASE, parts: [{ question: { text: '?', judgedAt: 2 } }, {}] }],
    [
      '/parts/1/question/judgedAt',
      'badJudgedAt',
      { ...BASE, parts: [{}, { question: { text: '?', predicts: true, judgedAt: 2 } }] },
    ],
    ['/parts/0/goal', 'taskAndGoal', withPart({ task: TASK, goal: GOAL })],
    ['/parts/0/task/solution/agent', 'missingKey', withPart({ task: { ...TASK, solution: { do: 'crashAgent' } } })],
    ['/scenario/agents', 'missingKey', { ...BASE, scenario: { version: 1, frameworks: [] } }],
  ])('reports %s as %s', (path, code, document) => {
    expect(parseLesson(document)).toMatchObject({ ok: false, error: [{ path, cause: { code } }] })
  })

  it('takes a setting with its subject, and refuses an unknown one', () => {
    expect(parseLesson({ ...BASE, next: { setting: 'perHost:/shop' } }).ok).toBe(true)
    expect(parseLesson({ ...BASE, next: { setting: 'pings' } })).toMatchObject({ error: [{ path: '/next/setting' }] })
  })

  it('refuses an oversized text without reading it', () => {
    const error = [{ message: 'the text is longer than 16 MB' }]
    expect(parseLesson('['.repeat(2 ** 24 + 1))).toMatchObject({ error })
  })
})

it('shows a text without invisible characters, but with its lines', () => {
  expect(lessonText('a\u202Eb\u0000\nc', 'zh')).toBe('ab\nc')
})

it('has its schema and a valid example in the docs', async () => {
  await expect(`${JSON.stringify(lessonSchema(), null, 2)}\n`).toMatchFileSnapshot('../../../docs/lesson.schema.json')
  expect(parseLesson(/```json\n(.*?)```/s.exec(docs('lesson-format.md'))?.[1])).toMatchObject({ ok: true })
})
