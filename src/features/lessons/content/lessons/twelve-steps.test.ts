import { expect, it, vi } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { historyOf } from '#facts/history/history.ts'
import { isStaleTaskBelief } from '#facts/history/staleBeliefs.ts'
import { chainOfTask } from '#views/charts/chain.ts'
import { stripAt } from '#views/charts/strips.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { findPartPositions } from '#features/lessons/views/lessonProgress.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { restartLesson, restoreLessonAfterReload } from '#features/lessons/store/learning/lessonOpening.ts'
import { currentLessonProgress } from '#features/lessons/store/learning/lessonPlay.ts'
import { playLinkedLesson } from '#features/lessons/store/lessonLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { sent, taskStateSeenBy } from './events.ts'
import { played, scenarioOf, traceOf } from './runs.fixture.ts'
import { TWELVE_STEPS } from './twelve-steps.ts'

const { solution } = TWELVE_STEPS.parts[3].task

it.each(['/my-app', '/web', '/a', '/b'])('offers within a second, and follows the TASK_RUNNING of %s', (id) => {
  const submit = { ...solution, app: { ...solution.app, id }, atMs: 8001 }
  const trace = traceOf({ ...TWELVE_STEPS.scenario, actions: [submit], untilMs: 10_000 })
  const stops = findPartPositions(TWELVE_STEPS, trace).map(({ stop }) => stop)
  const hasHappened = ({ ordinal }, pattern) =>
    [...Array(ordinal + 1).keys()].some((i) => matchesRecord(trace, i, pattern))
  const informedAt = (stop) =>
    ['agent', 'master', 'scheduler'].filter((who) => hasHappened(stop, taskStateSeenBy('TASK_RUNNING', who))).join()
  expect(stops[5].at - stops[4].at).toBeCloseTo(1000, -2)
  expect(hasHappened(stops[13], sent('REVIVE'))).toBe(false)
  expect(stops.slice(9, 12).map(informedAt)).toEqual(['agent', 'agent,master', 'agent,master,scheduler'])
})

it('marks the state machines that lag behind the process in steps 8 to 11', async () => {
  const { trace, document, partPositions } = await played(TWELVE_STEPS)
  const staleAt = ({ stop }) => {
    const now = { trace, scenario: scenarioOf(document), ...stop }
    const [task] = historyOf(now).tasks
    const strips = chainOfTask(now, task).machines.map((machine) => stripAt(now, machine))
    const stateOf = ({ stops }) => stops.find(({ phase }) => phase === 'current').state
    const stale = strips.filter((strip) => isStaleTaskBelief(now, task, strip.kind, stateOf(strip)))
    return stale.map(({ keeper }) => keeper.role).join()
  }
  expect(partPositions.slice(8, 12).map(staleAt)).toEqual(['', 'scheduler,master', 'scheduler', ''])
})

it('continues a run of release 1.5 after a reload and from a link, and starts over on the new scenario', async () => {
  const { app, work } = nearApp()
  const title = { en: 'Lesson 1: the 12 steps', zh: '第 1 课：十二个步骤' }
  const released = { ...TWELVE_STEPS.scenario, title, seed: FIRST_APP.seed, actions: [{ ...solution, atMs: 638 }] }
  app.intents.openDocument(released, { name: 'Lesson 1', base: null })
  learnerProgressStore(app).setState({ current: 'twelve-steps' })
  await restoreLessonAfterReload(app)
  const { lesson } = app.panels.getState()
  await playLinkedLesson(app, { lesson: { source: 'twelve-steps', part: 13 } }, null)
  await vi.waitFor(
    () => {
      work()
      expect(app.panels.getState()).toMatchObject({ lesson, isSeekingPart: false })
    },
    { timeout: 60_000 },
  )
  expect(app.store.getState().cursor.at).toBe(11_279)
  expect(currentLessonProgress(app, lesson)).toMatchObject({ part: 13, strayActions: [] })
  await restartLesson(app, lesson)
  expect(currentBranch(app.store.getState()).document).toEqual(TWELVE_STEPS.scenario)
})
