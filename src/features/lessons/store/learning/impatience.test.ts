// @module-tag long
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import type { LessonAction } from '#model/lesson/document.ts'
import type { Action, AgentDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it, vi } from 'vitest'
import { askJudge } from './goalLesson.fixture.ts'
import { ImpatientUser } from './impatience.fixture.ts'
import { returnToLesson } from './lessonUndo.ts'

const all = await loadLessons()
/** Between them, these have parts that share a stop, several tasks in a row, an experiment, and Flow. */
const sample = all.filter(({ id }) => ['twelve-steps', 'two-acknowledgements', 'upgrade'].includes(id))

/** Number of frames to watch after an action. */
const FRAMES = 60

const upTo = (last: number): readonly number[] => Array.from({ length: last + 1 }, (_, step) => step)

/** The action with the default values of the page's forms instead of the solution's. */
function byHand(solution: LessonAction, { agents }: ScenarioDocument): LessonAction {
  switch (solution.do) {
    case 'submitApp':
      return { ...solution, app: { id: '/hello', cmd: 'sleep infinity', cpus: 0.5, mem: 64, instances: 1 } }
    case 'addAgent': {
      const { count: _, ...last } = agents.at(-1) as AgentDocument
      return { ...solution, agent: { ...last, id: 'agent-new-1' } }
    }
    default:
      return solution
  }
}

describe.each(sample)('lesson $id', (lesson) => {
  const last = lesson.parts.length - 1

  it('shows each step once when Next is pressed at every moment', async () => {
    const user = new ImpatientUser(lesson)
    const ends: string[] = []
    for (let presses = 0; user.progress.part < last; presses += 1) {
      expect(presses).toBeLessThan(8 * lesson.parts.length)
      // Two presses within one frame, before the simulator has answered.
      void user.press().then((end) => ends.push(end))
      void user.press().then((end) => ends.push(end))
      await user.watch(presses % 3)
    }
    expect(user.shownParts).toEqual(upTo(last))
    expect(ends).not.toContain('missing')
    expect(user.progress.strayActions).toEqual([])
  })

  it('shows one step for each press with reduced motion', async () => {
    const user = new ImpatientUser(lesson, true)
    for (const step of upTo(last)) {
      await user.watch()
      expect(user.progress.part).toBe(step)
      void user.press()
    }
  })
})

describe.each(all)('lesson $id', (lesson) => {
  const last = lesson.parts.length - 1

  it('pauses at each step for a user who presses Play, and at a task until it is done by hand', async () => {
    const user = new ImpatientUser(lesson)
    for (const step of upTo(last - 1)) {
      await user.watch()
      expect(user.progress.part).toBe(step)
      const { task, goal } = lesson.parts[step] ?? {}
      if (goal) {
        // Play has no limit at a goal, so this user skips to its solution.
        vi.spyOn(user.app.workers, 'ask').mockImplementation(askJudge)
        void user.press()
        for (let n = 0; n < 10; n += 1) await user.breathe()
      } else if (task) {
        const [{ cursor }, held] = [user.app.store.getState(), user.held]
        user.app.intents.setPlaying(true)
        await user.watch()
        expect([user.app.store.getState().cursor, user.held]).toEqual([cursor, held + 1])
        expect(user.progress).toMatchObject({ part: step, task: 'open' })
        user.act(byHand(task.solution, user.document) as Omit<Action, 'atMs'>, step % 2 === 0)
      } else user.app.intents.setPlaying(true)
    }
    await user.watch()
    expect(user.shownParts).toEqual(upTo(last))
  })
})

describe.each(sample)('a task done too early: $id', (lesson) => {
  const first = lesson.parts.findIndex(({ task }) => task !== undefined)
  const task = lesson.parts[first]?.task

  it('is reported next to the text and can be undone, after which the lesson continues to its end', async () => {
    const user = new ImpatientUser(lesson)
    await user.breathe()
    // The first two parts may stop within the same millisecond.
    user.app.playback.jumpToRecord(-1)
    user.act(task?.solution as Omit<Action, 'atMs'>, true)
    // Playing pauses while the simulator searches for the next stop.
    for (let n = 0; n < 3; n += 1) await user.breathe()
    await user.watch(FRAMES)
    expect(user.progress.strayActions).toHaveLength(1)
    returnToLesson(user.app, lesson, 'back to the lesson')
    await user.watch()
    expect(user.progress).toMatchObject({ part: 0, strayActions: [] })
    for (let presses = 0; user.progress.part < lesson.parts.length - 1; presses += 1) {
      expect(presses).toBeLessThan(3 * lesson.parts.length)
      void user.press()
      await user.watch()
    }
  })
})
