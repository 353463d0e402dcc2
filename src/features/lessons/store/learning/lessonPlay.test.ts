import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { SAYING_NO } from '#features/lessons/content/lessons/saying-no.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { describe, expect, it } from 'vitest'
import { playLessonOnOpenRun } from '../lessonLink.ts'
import { dockStore, openDockTab } from '#store/session/dock.ts'
import { failedNextCount } from '#store/session/lessonStores.ts'
import { currentBranch } from '#store/session/session.ts'
import { ImpatientUser } from './impatience.fixture.ts'
import { learnerProgressStore } from './learning.ts'
import { chooseAnswer } from './lessonAnswer.ts'
import { beginLesson, withScenarioLoaded } from './lessonOpening.ts'
import { pressBack, goToPart } from './lessonPlay.ts'

const lessonOf = (...parts: Part[]): Lesson => ({ version: 1, kind: 'lesson', title: 'T', scenario: FIRST_APP, parts })
const OFFER = { type: 'delivered', where: { name: 'ResourceOffersMessage' } } as const

async function opened(lesson: Lesson, isStill = true): Promise<ImpatientUser> {
  const user = new ImpatientUser(lesson, isStill)
  await user.watch()
  return user
}

function position({ app }: ImpatientUser) {
  return { part: app.panels.getState().part, ...app.store.getState().cursor }
}

async function next(user: ImpatientUser) {
  void user.press()
  await user.watch()
  return position(user)
}

describe.each([true, false])('a lesson of any author, reduced motion %s', (isStill) => {
  it('stops at each form of moment, and shows each part at the same moment', async () => {
    const moments = [{ ordinal: 5 }, OFFER, undefined, { afterMs: 300 }, { atMs: 3500 }, { ...OFFER, fromMs: 4000 }]
    const user = await opened(lessonOf(...moments.map((moment) => ({ moment }))), isStill)
    expect(position(user)).toMatchObject({ part: 0, ordinal: 5 })
    const offer = await next(user)
    expect(await next(user)).toEqual({ ...offer, part: 2 })
    expect(await next(user)).toMatchObject({ part: 3, at: offer.at + 300 })
    expect(await next(user)).toMatchObject({ part: 4, at: 3500 })
    expect((await next(user)).at).toBeGreaterThan(4000)
    for (const part of [4, 3, 2, 1, 0]) {
      pressBack(user.app)
      await user.watch()
      expect(position(user).part).toBe(part)
    }
  })

  it('follows a Next that is pressed while the first part is sought', async () => {
    const user = new ImpatientUser(lessonOf({ moment: OFFER }, { moment: { atMs: 3500 } }, {}), isStill)
    expect(user.app.panels.getState().isSeekingPart).toBe(true)
    expect(await next(user)).toMatchObject({ part: 1, at: 3500 })
  })

  it('keeps the order of parts that are not in the order of time', async () => {
    const user = await opened(lessonOf(...[30, 90, 10, 60].map((ordinal) => ({ moment: { ordinal } }))), isStill)
    for (const [n, ordinal] of [90, 10, 60].entries()) expect(await next(user)).toMatchObject({ part: n + 1, ordinal })
  })
})

it('changes the view only where a part does', async () => {
  const parts = [{ view: { figure: 'overview' } }, {}, { view: { figure: 'sequence', depth: 3 } }] as const
  const user = await opened(lessonOf(...parts))
  const view = () => user.app.store.getState().view
  expect(view().figure).toBe('overview')
  user.app.intents.setView({ depth: 2 })
  await next(user)
  expect(view()).toMatchObject({ figure: 'sequence', depth: 2 })
  await next(user)
  expect(view().depth).toBe(3)
})

it('continues by itself after a task at a part that stops at a time', async () => {
  const task = { text: 'Crash it.', event: { type: 'action' }, solution: { do: 'crashMaster' } } as const
  const user = await opened(lessonOf({}, { moment: { atMs: 1500 }, task }, { moment: { afterMs: 2000 } }))
  await next(user)
  expect(await next(user)).toMatchObject({ part: 2, at: 3501 })
  expect(user.shownParts).toEqual([0, 1, 2])
})

it('says so if the run lacks the next moment', async () => {
  const user = await opened(lessonOf({}, { moment: { type: 'broken' } }))
  const before = failedNextCount.getState()
  const result = user.press()
  await user.watch()
  expect(await result).toBe('missing')
  expect(failedNextCount.getState()).toBe(before + 1)
})

it('stays at a part with a goal when the learner goes back in time', async () => {
  const goal = { conditions: [{ kind: 'drained', agent: 'agent-1' }] } as const
  const user = await opened(lessonOf({}, { moment: OFFER, goal }))
  await next(user)
  user.app.playback.jumpToRecord(-1)
  expect(user.progress.part).toBe(1)
})

it("tries an answer's actions on a branch, and continues on the lesson's run", async () => {
  const answers = [{ text: 'Crash it', actions: [{ do: 'crashMaster' }], moment: { afterMs: 2000 } }] as const
  const user = await opened(lessonOf({ moment: OFFER, question: { text: '?', answers } }, { moment: { afterMs: 9 } }))
  const { at } = position(user)
  void chooseAnswer(user.app, 0)
  expect(user.app.panels.getState().answer?.index).toBe(0)
  await user.watch()
  expect(position(user)).toMatchObject({ part: 0, at: at + 2000 })
  expect(JSON.stringify(user.document)).toContain('crashMaster')
  expect(await next(user)).toMatchObject({ part: 1, at: at + 9 })
  expect(JSON.stringify(user.document)).not.toContain('crashMaster')
})

it('names the run of a prediction by the question, not by the guess', async () => {
  const answers = ['All tasks die', 'Nothing'].map((text) => ({ text, actions: [{ do: 'crashMaster' }] }) as const)
  const { app } = await opened(
    lessonOf({ moment: OFFER, question: { text: 'The master crashes. And then?', answers } }),
  )
  await chooseAnswer(app, 0)
  expect(currentBranch(app.store.getState()).name).toBe('The master crashes')
})

it('clears the selection for the next part, and closes the transcript only if it hides a subject', async () => {
  const user = await opened(lessonOf({ moment: OFFER }, {}, { subject: { kind: 'agent', id: 'agent-1' } }))
  user.app.intents.select({ kind: 'record', ordinal: 5 })
  openDockTab('transcript')
  await next(user)
  expect([user.app.store.getState().selection, dockStore.getState().tab]).toEqual([null, 'transcript'])
  await next(user)
  expect(dockStore.getState().tab).toBeNull()
})

it.each([
  [28, 30],
  [35, 35],
])('keeps the part of a link whose cursor is at record %i, and opens at %i', async (linked, ordinal) => {
  const user = await opened(lessonOf({ moment: { ordinal: 5 } }, { moment: { ordinal: 30 } }))
  user.app.playback.jumpToRecord(linked)
  await playLessonOnOpenRun(user.app, user.lesson, 1)
  expect(position(user)).toMatchObject({ part: 1, ordinal })
})

it('opens at a later part by performing the tasks before it, once', async () => {
  const user = await opened(SAYING_NO)
  const last = SAYING_NO.parts.length - 1
  beginLesson(user.app, SAYING_NO, { part: last })
  for (let n = 0; n < 4; n += 1) await user.watch()
  expect(position(user)).toMatchObject({ part: last, ...user.progress.partPositions[last].stop })
  await goToPart(user.app, 0)
  await goToPart(user.app, last)
  expect(user.document.actions).toHaveLength(SAYING_NO.parts.filter(({ task }) => task).length)
})

it.each(['workspace', 'link'])(
  'keeps a run from a %s whose input fails a task, and goes on beside it',
  { tags: 'long' },
  async (source) => {
    const user = await opened(SAYING_NO)
    const settle = async () => {
      for (let n = 0; n < 6; n += 1) await user.watch()
    }
    const last = SAYING_NO.parts.length - 1
    beginLesson(user.app, SAYING_NO, { part: last })
    await settle()
    const solved = user.document
    const app = { id: '/mine', cmd: 'sleep 1' }
    const actions = user.document.actions.map((action) => (action.do === 'submitApp' ? { ...action, app } : action))
    const stored = { ...user.document, actions }
    user.app.intents.openDocument(stored, { name: 'stored', base: null })
    if (source === 'link') void playLessonOnOpenRun(user.app, SAYING_NO, last)
    else beginLesson(user.app, SAYING_NO, { part: last, keepWorkspace: true })
    await settle()
    expect(user.progress.partPositions[last].stop).not.toBeNull()
    expect(position(user)).toMatchObject({ part: last, ...user.progress.partPositions[last].stop })
    expect(Object.values(user.app.store.getState().branches).map(({ document }) => document)).toEqual([stored, solved])
  },
)

it('plays a document with a built-in scenario, saves no progress for a copy, and ends with another run', async () => {
  const { app } = await opened(SAYING_NO)
  expect(await withScenarioLoaded({ ...lessonOf({}), scenario: 'nope' })).toBeNull()
  expect(beginLesson(app, await withScenarioLoaded({ ...lessonOf({}), scenario: 'first-app' }))).toBe(true)
  expect(app.panels.getState().lesson?.scenario).toBe(FIRST_APP)
  beginLesson(app, await withScenarioLoaded({ ...SAYING_NO, title: 'Mine' }))
  expect([app.panels.getState().lesson?.title, learnerProgressStore(app).getState().current]).toEqual(['Mine', null])
  app.intents.openDocument(FIRST_APP, { name: 'other', base: null })
  expect(app.panels.getState().lesson).toBeNull()
})
