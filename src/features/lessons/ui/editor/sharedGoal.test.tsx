// @vitest-environment happy-dom
// @module-tag long
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { withPart } from '#features/lessons/store/authoring/lessonEdits.ts'
import { askJudge, GOAL, GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '#ui/render.fixture.tsx'
import { ShareLesson } from './ShareLesson.tsx'
import { useEditor } from './useEditor.ts'

const ShareOfDraft = () => (useEditor(({ draft }) => draft?.lesson) ? <ShareLesson /> : null)

it('does not share a goal that its recorded solution does not reach', async () => {
  const { app } = await renderInApp(<ShareOfDraft />)
  const run = async (document) => simulate(parseScenario(document).value, {}).trace
  const spy = vi.spyOn(OffscreenRuns.prototype, 'run').mockImplementation(run)
  onTestFinished(() => spy.mockRestore())
  vi.spyOn(app.workers, 'ask').mockImplementation(askJudge)
  const goal = { ...GOAL, conditions: [{ kind: 'instances', app: '/wbe', count: 1 }] }
  await act(() => editLesson(app, withPart(GOAL_LESSON, 1, { goal }), {}))
  expect((await screen.findByRole('alert')).textContent).toMatch(/^Part 2: the recorded solution no longer reaches/)
})
