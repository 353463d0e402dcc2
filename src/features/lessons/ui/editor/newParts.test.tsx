// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { subjectsOf } from '#model/lesson/document.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { Machine } from '#ui/panels/inspect/machine/Machine.tsx'
import { renderInApp } from '#ui/render.fixture.tsx'
import { LessonEditor } from './LessonEditor.tsx'
import { addPartHere } from './newParts.ts'

const LANE = { kind: 'lane', id: 'agent-1' } as const
const CHART = { kind: 'chart', id: 'master' }

it.each([
  ['the open state machines', 'board', null, [{ kind: 'machines', id: '*' }]],
  ['the open chart', 'chart', null, [CHART]],
  ['the open chart beside the selected lane', 'chart', LANE, [LANE, CHART]],
  ['no chart if none is open', null, LANE, [LANE]],
])('a new part shows learners %s', async (_, panel, picked, subjects) => {
  const { app } = await renderInApp(panel ? <Machine /> : null)
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: '', scenario: FIRST_APP, parts: [] }, {}))
  const editor = lessonEditorStore(app)
  act(() => app.intents.select(picked && { kind: 'component', id: picked.id }))
  if (panel === 'chart') act(() => openStateChart(CHART.id))
  act(() => addPartHere(app, WORDS))
  expect(subjectsOf(editor.getState().draft.lesson.parts.at(-1))).toEqual(subjects)
})

it('gives every new part a headline of its own, also before the first event', async () => {
  const { app } = await renderInApp(null)
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: '', scenario: FIRST_APP, parts: [] }, {}))
  act(() => app.playback.toStart())
  for (let n = 0; n < 3; n += 1) act(() => addPartHere(app, WORDS))
  const titles = lessonEditorStore(app)
    .getState()
    .draft.lesson.parts.map(({ title }) => title)
  expect(titles).toEqual(['Before the run starts', 'Before the run starts (2)', 'Before the run starts (3)'])
})

it('adds the twelve steps at once, each with its headline', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<LessonEditor>{null}</LessonEditor>)
  await act(() => editLesson(app, { version: 1, kind: 'lesson', title: '', scenario: FIRST_APP, parts: [] }, {}))
  await act(() => Promise.all([waitForRecords(app.opener.writer, { ordinal: 300 }), work()]))
  // happy-dom has no popovers, so the test sends the browser's event.
  const menu = (await screen.findByRole('button', { name: 'More lesson actions' })).nextElementSibling
  menu.hidePopover = () => undefined
  fireEvent(menu, Object.assign(new Event('beforetoggle'), { newState: 'open' }))
  fireEvent.click(await screen.findByText('Add the 12 steps of the launch'))
  const parts = [...document.querySelectorAll('[data-part]')].map((part) => part.textContent)
  expect(parts).toHaveLength(12)
  for (const n of [1, 6, 12] as const) expect(parts[n - 1]).toContain(WORDS.t(`step.${n}.headline`))
  expect(app.store.getState().cursor.ordinal).toBe(-1)
})
