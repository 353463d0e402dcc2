// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { WORDS } from '#derive/diagram/diagram.fixture.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { subjectsOf } from '#model/lesson/document.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import { act } from '@testing-library/react'
import { expect, it } from 'vitest'
import { Machine } from '#ui/panels/inspect/machine/Machine.tsx'
import { renderInApp } from '#ui/render.fixture.tsx'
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
