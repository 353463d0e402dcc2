/** A learner's repeated attempts at a task or a goal. */
import { DUPLICATE } from '#features/lessons/content/lessons/duplicate.ts'
import { played } from '#features/lessons/content/lessons/runs.fixture.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { expect, it } from 'vitest'
import { fixAt, GOAL, GOAL_LESSON } from './goalLesson.fixture.ts'
import { ImpatientUser } from './impatience.fixture.ts'
import { goToPart } from './lessonPlay.ts'
import { solvedRun } from './sampleSolution.ts'

async function userAt(lesson, part: number, isStill = true) {
  const user = new ImpatientUser(lesson, isStill)
  await user.watch()
  await Promise.all([goToPart(user.app, part), user.watch()])
  return user
}

/** As a form does it. */
async function perform(user: ImpatientUser, action): Promise<void> {
  const atMs = Math.floor(user.app.store.getState().cursor.at) + 1
  user.act(action, false)
  playToOutcome(user.app, { atMs }, { extendsRun: true })
  await user.watch()
}

it('replaces the later attempts at a goal, but not the scenario’s actions', async () => {
  const other = { atMs: 30_000, do: 'submitApp', framework: 'marathon', app: { id: '/other', cmd: 'sleep 99' } }
  const scenario = { ...GOAL_LESSON.scenario, actions: [...GOAL_LESSON.scenario.actions, other] }
  const user = await userAt({ ...GOAL_LESSON, scenario }, 1)
  const { atMs: _atMs, ...fix } = fixAt(0)
  for (const cpus of [7, 6]) {
    user.act({ ...fix, app: { ...fix.app, cpus } }, true)
    await user.watch(10)
  }
  await Promise.all([goToPart(user.app, 1), user.watch()])
  user.act(fix, false)
  expect(user.document.actions.toSorted((a, b) => a.atMs - b.atMs).slice(1)).toEqual([fixAt(6001), other])
})

const TASK_PART = DUPLICATE.parts.findIndex(({ task }) => task)
const { solution } = DUPLICATE.parts[TASK_PART].task

it.each([true, false])('waits at a task after a wrong value, and goes on after the right one: %s', async (isStill) => {
  const user = await userAt(DUPLICATE, TASK_PART, isStill)
  const { cursor } = user.app.store.getState()
  const unreachableStrategy = { inactiveAfterSeconds: 60, expungeAfterSeconds: 60 }
  await perform(user, { ...solution, app: { ...solution.app, unreachableStrategy } })
  expect(user.app.store.getState().cursor).toEqual(cursor)
  expect(user.progress).toMatchObject({ part: TASK_PART, task: 'open', strayActions: [expect.any(Number)] })
  await perform(user, solution)
  expect(user.progress).toMatchObject({ part: TASK_PART + 1, strayActions: [] })
})

it('skips no part if a task is done after the moments of the following parts', async () => {
  const user = await userAt(DUPLICATE, TASK_PART)
  user.app.playback.seekTime(230_000)
  await user.watch()
  expect(user.app.store.getState().cursor.at).toBe(230_000)
  await perform(user, solution)
  await user.watch()
  expect(user.progress).toMatchObject({ part: TASK_PART + 1, strayActions: [] })
})

it('keeps a task in a goal’s solution if the scenario submits another app between the two', async () => {
  const [submit] = GOAL_LESSON.scenario.actions
  const task = {
    text: 'Submit /mine.',
    solution: { do: 'submitApp', framework: 'marathon', app: { id: '/mine', cmd: 'sleep 10000', cpus: 0.1 } },
    event: { type: 'action', where: { do: 'submitApp', 'app.id': '/mine' } },
  }
  const lesson = {
    ...GOAL_LESSON,
    scenario: { ...GOAL_LESSON.scenario, actions: [{ ...submit, atMs: 6000 }] },
    parts: [
      { moment: { atMs: 3000 }, task },
      { moment: { atMs: 8000 }, goal: GOAL },
    ],
  }
  const { partPositions } = await played(lesson)
  expect(solvedRun(lesson, 1, partPositions).actions.map(({ app }) => app.id)).toContain('/mine')
})
