// @module-tag long
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { openLink } from '#store/links/openLink.ts'
import { lessonForAddressBar, lessonForSharedLink } from '#store/links/playingLesson.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { editLesson, editPlayingLesson, previewLesson } from '../authoring/editorOpening.ts'
import { lessonEditorStore } from '../authoring/editorState.ts'
import { playLinkedLesson } from '../lessonLink.ts'
import { continueAfterGoal } from './goalResult.ts'
import { beginLesson } from './lessonOpening.ts'

const solution = { text: 'Wait.', change: [{ op: 'add', path: '/seed', value: 2 }] }
const parts = [
  { text: 'Fix it.', goal: { conditions: [{ kind: 'instances', app: '/web', count: 1 }], solution } },
  { text: 'Done.', moment: { atMs: 1000 }, title: 'It waits', generated: ['title'] },
]
const LESSON = { version: 1, kind: 'lesson', title: 'Mine', scenario: FIRST_APP, parts }

async function presentedPastGoal(open) {
  const { app, work } = nearApp()
  const works = setInterval(work, 1)
  onTestFinished(() => clearInterval(works))
  await openLink(app.opener, '#/s/first-app?v=1', { restore: false })
  await open(app)
  vi.spyOn(app.workers, 'ask').mockResolvedValue({ ok: true, answer: { solved: true, items: [] } })
  await continueAfterGoal(app, app.panels.getState().lesson, 0)
  expect(app.panels.getState().lesson.parts[1].title).toBeUndefined()
  return app
}

it('shares and edits the lesson as it was written, after a presentation has passed its goal', async () => {
  const app = await presentedPastGoal((page) => beginLesson(page, LESSON))
  expect(lessonForSharedLink(app.panels.getState()).source.parts).toEqual(parts)
  expect(lessonForAddressBar(app.panels.getState()).source.parts).toEqual(parts)
  await editPlayingLesson(app)
  expect(lessonEditorStore(app).getState().draft.lesson.parts[1].title).toBe('It waits')
})

it('keeps the presented lesson when Back opens its address again', async () => {
  const app = await presentedPastGoal((page) => beginLesson(page, LESSON))
  const presented = app.panels.getState().lesson
  await playLinkedLesson(app, { lesson: lessonForAddressBar(app.panels.getState()) }, Promise.resolve())
  expect(app.store.getState().notices).toEqual([])
  expect(app.panels.getState().lesson).toBe(presented)
})

it('keeps the editor open while its draft is presented past a goal', async () => {
  const app = await presentedPastGoal(async (page) => {
    await editLesson(page, LESSON, {})
    previewLesson(page, LESSON, 0)
  })
  expect(app.panels.getState().editor).toBe('preview')
})
