// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import * as check from '#features/lessons/store/authoring/lessonCheck.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '#ui/render.fixture.tsx'
import { ShareLesson } from '../editor/ShareLesson.tsx'
import { useEditor } from '../editor/useEditor.ts'
import { Handout } from './Handout.tsx'
import * as shots from './partShots.ts'

const SECRET = 'lavender'
const submit = { do: 'submitApp', framework: 'marathon', app: { id: '/db', cmd: 'sleep 9', env: { [SECRET]: 'a' } } }
const LESSON = {
  version: 1,
  kind: 'lesson',
  title: 'Draft',
  scenario: { ...FIRST_APP, actions: [{ ...submit, atMs: 500 }] },
  parts: [{ text: 'Look.', moment: { atMs: 1000 }, picture: { z: 'storedPicture', width: 1, height: 1 } }],
  next: { choices: [{ text: 'Again', actions: [submit] }] },
}

const WithDraft = ({ children }) => (useEditor(({ draft }) => draft?.lesson) ? children : null)

/** Returns a function that gives the lesson whose pictures were drawn last, as JSON. */
async function open(dialog) {
  vi.spyOn(check, 'findLessonFailure').mockResolvedValue(null)
  const simulate = vi.spyOn(shots, 'simulateParts').mockReturnValue(Promise.withResolvers().promise)
  onTestFinished(() => void vi.restoreAllMocks())
  const { app } = await renderInApp(<WithDraft>{dialog}</WithDraft>)
  await act(() => editLesson(app, LESSON, {}))
  return () => JSON.stringify(simulate.mock.lastCall[1])
}

const includeOriginals = () => fireEvent.click(screen.getByRole('checkbox', { name: 'Include the original values' }))

it('draws the picture of a lesson from its redacted run', async () => {
  const drawn = await open(<ShareLesson />)
  fireEvent.click(await screen.findByRole('button', { name: /SVG/ }))
  expect(drawn()).not.toContain(SECRET)
  expect(drawn()).not.toContain('storedPicture')
  includeOriginals()
  expect(drawn()).toContain(SECRET)
})

it('prints the original values in a handout only while they are included', async () => {
  const drawn = await open(<Handout about={null} />)
  expect(drawn()).not.toContain(SECRET)
  includeOriginals()
  expect(drawn()).toContain(SECRET)
  expect(drawn()).toContain('storedPicture')
  includeOriginals()
  expect(drawn()).not.toContain(SECRET)
})
