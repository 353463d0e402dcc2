// @module-tag long
import { runToCompletion } from '#base/steps.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import { played, traceOf } from '#features/lessons/content/lessons/runs.fixture.ts'
import { findPartPositions } from '#features/lessons/views/lessonProgress.ts'
import { repliesAt } from '#features/lessons/worker/replies.ts'
import { unknownPatternsOf } from '#store/links/lessonSecrets.ts'
import { decodeFragment } from '#store/links/link.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { describe, expect, it } from 'vitest'
import { readLessonInput } from './lessonLink.ts'

const MARKER = 'lavender'

/** The lesson that the recipient of its link gets. */
async function received(lesson) {
  const link = await decodeFragment(await linkOfLesson(lesson, false))
  return (await readLessonInput(link.lesson.source)).value
}

describe.each(LESSONS)('the built-in lesson $id', ({ load }) => {
  it('plays the same from the link of a copy, and in the link of a learner’s run', async () => {
    const lesson = await load()
    const { id: _id, ...copy } = lesson
    const { document, trace, partPositions } = await played(lesson)
    expect((await played(await received(copy))).partPositions).toEqual(partPositions)

    const shared = redactForSharing(document).document
    if (shared === document) return
    const sharedTrace = traceOf({ ...shared, untilMs: trace.at[trace.count - 1] })
    expect(findPartPositions(lesson, sharedTrace)).toEqual(partPositions)
  })
})

describe('a lesson of one’s own', () => {
  const app = { id: '/web', cmd: `./serve ${MARKER}`, cpus: 0.1, labels: { app: '/web', owner: 'marathon' } }
  const scenario = { ...PLAYGROUND, actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }] }
  const update = (env) => ({ do: 'updateApp', framework: 'marathon', app: { id: '/web', env } })
  const lessonOf = (...parts) => ({ version: 1, kind: 'lesson', title: 'Mine', scenario, parts })
  const taskOf = (text, env, event) => ({ moment: { atMs: 9000 }, task: { text, solution: update(env), event } })
  const SECRET = { [`PIN_${MARKER}`]: `${MARKER}-1` }

  it.each([
    { type: 'action', where: { [`app.env.PIN_${MARKER}`]: '*' } },
    { type: 'action', where: { framework: 'marathon', 'app.id': '/web', [`app.env.PIN_${MARKER}`]: `${MARKER}-1` } },
    { type: 'action', where: { [`app.env.PIN_${MARKER}`]: `${MARKER}*` } },
    { type: 'sent', where: { to: 'marathon', [`body.body.env.PIN_${MARKER}`]: `${MARKER}-1` } },
  ])('can be finished without the secret that its task waits for: %j', async (event) => {
    const lesson = lessonOf(taskOf('Change the PIN.', SECRET, event), { moment: { afterMs: 1000 } })
    const shared = await received(lesson)
    expect(JSON.stringify(shared)).not.toContain(MARKER)
    expect((await played(shared)).partPositions).toEqual((await played(lesson)).partPositions)
  })

  it('has no secret in its requests or their replies', async () => {
    const read = { path: '/v2/apps/web', query: { embed: 'app.counts' }, fields: [`app.env.PIN_${MARKER}`, 'app.cmd'] }
    const change = { method: 'PUT', path: '/v2/apps/web', query: { [MARKER]: MARKER }, body: { env: SECRET } }
    const unknown = { path: `/v2/${MARKER}`, fields: [`app.labels.${MARKER}-2`, MARKER] }
    const question = { text: 'Why?', answers: [{ text: 'So', request: { ...change }, actions: [update(SECRET)] }] }
    const lesson = {
      ...lessonOf({ moment: { atMs: 9000 }, requests: [read, change, unknown], question }),
      scenario: { ...scenario, actions: [{ ...scenario.actions[0], app: { ...app, env: SECRET } }] },
      review: [structuredClone(question)],
      runbook: [{ symptom: 'Down', request: { ...unknown }, fix: 'Ask' }],
    }
    const shared = await received(lesson)
    const replies = runToCompletion(repliesAt(shared.scenario, 9000, shared.parts[0].requests))
    expect(JSON.stringify([shared, replies])).not.toContain(MARKER)
    expect(replies.map(({ status }) => status)).toEqual([200, 200, 500])
    expect(replies[0].json.app.env).toEqual(shared.scenario.actions[0].app.env)
    expect(shared.parts[0].requests[0].query).toEqual(read.query)
    expect(unknownPatternsOf(lesson)).toEqual([...unknown.fields, ...unknown.fields])
  })

  it('has the replacements in every kind of pattern', async () => {
    const match = { type: 'action', where: { 'app.cmd': app.cmd, 'app.labels.app': '/web' } }
    const stop = { moment: match, subject: { kind: 'row', match }, subjects: [{ kind: 'row', match }] }
    const question = { text: 'Why?', answers: [{ text: 'So', ...stop }, { text: 'No' }] }
    const lesson = { ...lessonOf({ ...stop, question }), review: [{ text: 'Why?' }] }
    const shared = await received(lesson)
    expect(JSON.stringify(shared)).not.toContain(MARKER)
    expect((await played(shared)).partPositions).toEqual((await played(lesson)).partPositions)
  })

  it.each([
    { type: 'delivered', where: { name: `POST /v2/${MARKER}` } },
    { type: 'sent', where: { name: `POST /v2/${MARKER}*` } },
    'recorded by the editor',
  ])('finds a request to an unknown route without its name: %j', async (pattern) => {
    const request = { atMs: 3000, do: 'request', framework: 'marathon', method: 'POST', path: `/v2/${MARKER}/` }
    const withRequest = { ...scenario, actions: [request] }
    const trace = traceOf({ ...withRequest, untilMs: 4000 })
    const ordinal = trace.at.findIndex((_, i) => trace.nameAt(i).includes(MARKER))
    const moment = pattern.type ? pattern : { ordinal, atMs: trace.at[ordinal], name: trace.nameAt(ordinal) }
    const lesson = { ...lessonOf({ moment }), scenario: withRequest }
    const shared = await received(lesson)
    expect(JSON.stringify(shared)).not.toContain(MARKER)
    expect((await played(shared)).partPositions).toEqual((await played(lesson)).partPositions)
  })

  it('keeps the values that a task tells the learner to type, and no others', async () => {
    const event = { type: 'action', where: { 'app.env.MODE': 'quick' } }
    const lesson = lessonOf(taskOf('Set MODE to quick.', { MODE: 'quick', MOD: 'uic' }, event))
    const { task } = (await received(lesson)).parts[0]
    expect(task.event).toEqual(event)
    expect(Object.entries(task.solution.app.env).flat()).toEqual([
      'MODE',
      'quick',
      expect.stringMatching(/^redacted/),
      expect.stringMatching(/^redacted/),
    ])
  })
})
