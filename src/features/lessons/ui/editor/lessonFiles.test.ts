// @vitest-environment happy-dom
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { withPart } from '#features/lessons/store/authoring/lessonEdits.ts'
import { GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { readLessonInput } from '#features/lessons/store/lessonLink.ts'
import { openLink } from '#store/links/openLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import * as files from '#ui/panels/share/dialog/files.ts'
import * as chooser from '#ui/widgets/askForFiles.ts'
import { afterEach, expect, it, vi } from 'vitest'
import { chooseLessonFile, saveDraftAsFile } from './lessonFiles.ts'

afterEach(() => vi.restoreAllMocks())

const withCondition = (condition) => withPart(GOAL_LESSON, 1, { goal: { conditions: [condition] } })

async function page() {
  const { app } = nearApp()
  await openLink(app.opener, '#/s/first-app?v=1', { restore: false })
  return app
}

async function choose(app, text) {
  const askForFiles = vi.spyOn(chooser, 'askForFiles').mockReturnValue()
  chooseLessonFile(app)
  await askForFiles.mock.lastCall[1](new File([text], 'draft.lesson.json'))
}

async function openedInEditor(text) {
  const app = await page()
  await choose(app, text)
  return lessonEditorStore(app).getState().draft?.lesson
}

it.each([
  { kind: 'instances', app: '', count: 1 },
  { kind: 'instances', app: '/web' },
  { kind: 'tasks', framework: '' },
  { kind: 'drained', agent: '' },
  { kind: 'declines', count: 5_000_000 },
  { kind: 'deployed', app: '/web', byMs: 1e20 },
])('a saved draft with the condition %j reopens in the editor, but does not play', async (condition) => {
  const app = await page()
  const saveText = vi.spyOn(files, 'saveText').mockReturnValue()
  await editLesson(app, withCondition(condition), {})
  saveDraftAsFile(app)
  const text = saveText.mock.lastCall[2]
  expect(await openedInEditor(text)).toEqual(withCondition(condition))
  expect((await readLessonInput(text)).ok).toBe(false)
})

it.each([
  withCondition({ kind: 'unknown' }),
  withCondition({ kind: 'deployed', app: {} }),
  { ...withCondition({ kind: 'deployed', app: '' }), scenario: { version: 1 } },
])('the editor refuses a damaged file: %#', async (lesson) => {
  expect(await openedInEditor(JSON.stringify(lesson))).toBeUndefined()
})

it('names the file and its error', async () => {
  const app = await page()
  await choose(app, JSON.stringify({ ...GOAL_LESSON, parts: Array.from({ length: 51 }, () => ({ text: 'One' })) }))
  expect(app.store.getState().notices).toMatchObject([
    {
      key: 'notice.import.lesson',
      params: { name: 'draft.lesson.json' },
      details: [{ path: '/parts', message: expect.stringContaining('50') }],
    },
  ])
})
