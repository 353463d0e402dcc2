// @vitest-environment happy-dom
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { beginLesson, endLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { pressNext } from '#features/lessons/store/learning/lessonNext.ts'
import { goToPart } from '#features/lessons/store/learning/lessonPlay.ts'
import { historyOf } from '#facts/history/history.ts'
import { runCommand } from '#store/commands/commands.ts'
import { flowLessonStore } from '#store/session/lessonStores.ts'
import { playbackMoment } from '#store/session/session.ts'
import { TaskMachines } from '#ui/flow/TaskMachines.tsx'
import { AppContext, WordsContext } from '#ui/widgets/context.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { LessonRunner } from './LessonRunner.tsx'

async function openAt(lesson, part) {
  const page = await renderInApp(<LessonRunner lesson={lesson} />)
  const { app, work } = page
  const until = (check) =>
    waitFor(() => {
      act(work)
      check()
    })
  act(() => {
    app.intents.setSettings({ reducedMotion: true })
    beginLesson(app, lesson, { part })
  })
  await until(() => expect(app.panels.getState().isSeekingPart).toBe(false))
  const { ordinal } = app.store.getState().cursor
  return { ...page, until, ordinal }
}

const withParts = (...parts) => ({
  version: 1,
  kind: 'lesson',
  title: 'T',
  scenario: DEMO.scenario,
  view: DEMO.view,
  parts,
})

it('shows no text of a lesson in Flow beside another run in the Overview', async () => {
  const { app, until } = await openAt(DEMO, 0)
  act(() => {
    app.intents.setView({ figure: 'overview' })
    app.intents.act({ do: 'crashMaster' }, 'by hand')
  })
  await until(() => screen.getByText(/You also did this/))
  expect(screen.queryByText(/This is Apache Mesos/)).toBeNull()
})

it('shows no text of a lesson in Flow at another moment in the Overview', async () => {
  const { app, ordinal } = await openAt(DEMO, 5)
  act(() => app.intents.setView({ figure: 'overview' }))
  await screen.findByText('Marathon replaces /web')
  act(() => app.playback.jumpToRecord(ordinal - 1))
  expect(app.panels.getState().part).toBe(4)
  expect(screen.queryByText('Nobody has noticed')).toBeNull()
})

it('shows the ending in place of a selected row', async () => {
  const { app, ordinal } = await openAt({ ...withParts(...DEMO.parts.slice(0, 2)), takeaways: ['The end'] }, 1)
  act(() => app.playback.selectRow({ ordinal }))
  await screen.findByText('Back to the lesson')
  await act(() => pressNext(app))
  expect(screen.queryByText('The end')).not.toBeNull()
})

it.each([
  ['shares its moment with', 20_000],
  ['lies before', 15_000],
])('keeps the rows of a part that %s the previous one', async (_, atMs) => {
  const moments = [9000, 20_000, atMs].map((ms) => ({ moment: { atMs: ms } }))
  const { branch } = await openAt(withParts(...moments), 2)
  expect(flowLessonStore.getState().earlierUntil).toBe(branch().trace.ordinalAt(9000))
})

it('leaves the rows and the boxes’ buttons to a learner who works on a goal', async () => {
  const goal = { conditions: [{ kind: 'instances', app: '/web', count: 2 }] }
  const part = { moment: { atMs: 20_000 }, goal, callouts: [{ lane: 'master', title: 'Master' }] }
  const { app, ordinal } = await openAt(withParts(part, { moment: { atMs: 61_000 } }), 0)
  expect(flowLessonStore.getState()).toMatchObject({ callouts: [{ title: 'Master' }], next: null })
  act(() => app.playback.jumpToRecord(ordinal - 1))
  expect(flowLessonStore.getState().callouts).toEqual([])
})

it('skips no part after a double click with reduced motion', async () => {
  const { app, user, until } = await openAt(DEMO, 2)
  act(() => void goToPart(app, 0))
  await until(() => expect(app.panels.getState().isSeekingPart).toBe(false))
  await user.dblClick(await screen.findByRole('button', { name: 'Submit /web' }))
  expect(app.panels.getState().part).toBe(1)
})

it.each([
  ['Start again', ['startAgain']],
  ['going to the start and continuing', ['toStart', 'next']],
])('shows the first part after %s', async (_, steps) => {
  const { app, until } = await openAt(DEMO, 2)
  for (const step of steps) await act(async () => (step === 'next' ? pressNext(app) : runCommand(app, step)))
  await act(() => vi.dynamicImportSettled())
  await until(() => expect(app.panels.getState().isSeekingPart).toBe(false))
  expect(screen.queryByText('A cluster with 10 CPUs')).not.toBeNull()
})

it('does not skip the first part of a lesson in Flow that is watched in the Overview', async () => {
  const { app, until } = await openAt(DEMO, 2)
  act(() => app.intents.setView({ figure: 'overview' }))
  await act(async () => runCommand(app, 'toStart'))
  expect(screen.queryByText('A cluster with 10 CPUs')).toBeNull()
  await act(() => pressNext(app))
  await until(() => expect(app.panels.getState().isSeekingPart).toBe(false))
  expect(screen.queryByText('A cluster with 10 CPUs')).not.toBeNull()
})

it('offers no action on a task between exercises', async () => {
  const { app, branch } = await openAt(DEMO, 3)
  const [task] = historyOf(branch()).workload('/web').tasks
  const now = playbackMoment(app.store.getState())
  render(
    <AppContext value={app}>
      <WordsContext value={app.store.getState().words}>
        <TaskMachines task={task} now={now} />
      </WordsContext>
    </AppContext>,
  )
  expect(screen.queryByRole('button', { name: /^Kill/ })).toBeNull()
  act(() => endLesson(app))
  expect(screen.queryByRole('button', { name: /^Kill/ })).not.toBeNull()
})

it('hides the rows that the first part’s callouts stood in for', async () => {
  const { branch } = await openAt(DEMO, 1)
  expect(flowLessonStore.getState().hiddenUntil).toBe(branch().trace.ordinalAt(DEMO.parts[0].moment.atMs))
})

it('fades the rows that set up the first part', async () => {
  const { branch } = await openAt(withParts({ moment: { atMs: 61_000 } }, {}), 0)
  const powerOff = DEMO.scenario.actions.find((action) => action.do === 'powerOff')
  expect(flowLessonStore.getState().earlierUntil).toBe(branch().trace.ordinalAt(powerOff.atMs - 1))
})

const GUESS = { text: 'How long?', predicts: true, answers: [{ text: 'Long', correct: true }, { text: 'Short' }] }
const WITH_GUESS = withParts(
  { moment: { atMs: 20_000 }, title: 'Before', question: GUESS },
  { moment: { atMs: 127_000 }, title: 'After' },
)

it('repeats the question beside its verdict, below the earlier titles', async () => {
  const { user, until } = await openAt(WITH_GUESS, 0)
  await user.click(await screen.findByRole('button', { name: 'Short' }))
  await until(() => expect(document.querySelector('[data-verdict]')?.textContent).toMatch(/^How long\? Not quite/))
  expect(document.querySelector('[data-earlier-titles]').textContent).toBe('Before')
})

it('ignores the second click of a double click on an answer', async () => {
  const { app } = await openAt(WITH_GUESS, 0)
  fireEvent.click(await screen.findByRole('button', { name: 'Short' }), { detail: 2 })
  expect(app.panels.getState().givenAnswers).toEqual({})
})
