// @module-tag long
import { loadLessons } from '#content/lessons/index.ts'
import type { LessonAction } from '#model/lesson/document.ts'
import type { Action, AgentDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { Reader } from './impatience.fixture.ts'
import { takeBack } from './lessonUndo.ts'

const lessons = await loadLessons()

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

describe.each(lessons)('lesson $id', (lesson) => {
  const last = lesson.parts.length - 1

  it('shows each step once when Next is pressed at every moment', async () => {
    const reader = new Reader(lesson)
    const ends: string[] = []
    for (let presses = 0; reader.stand.part < last; presses += 1) {
      expect(presses).toBeLessThan(8 * lesson.parts.length)
      // Two presses within one frame, before the simulator has answered.
      void reader.press().then((end) => ends.push(end))
      void reader.press().then((end) => ends.push(end))
      await reader.watch(presses % 3)
    }
    expect(reader.told).toEqual(upTo(last))
    expect(ends).not.toContain('missing')
    expect(reader.stand.strayActions).toEqual([])
  })

  it('shows one step for each press with reduced motion', async () => {
    const reader = new Reader(lesson, true)
    for (const step of upTo(last)) {
      await reader.watch()
      expect(reader.stand.part).toBe(step)
      void reader.press()
    }
  })

  it('pauses at each step for a user who presses Play, and at a task until it is done by hand', async () => {
    const reader = new Reader(lesson)
    for (const step of upTo(last - 1)) {
      await reader.watch()
      expect(reader.stand.part).toBe(step)
      const { task } = lesson.parts[step] ?? {}
      if (task) {
        const [{ cursor }, held] = [reader.app.store.getState(), reader.held]
        reader.app.intents.setPlaying(true)
        await reader.watch()
        expect([reader.app.store.getState().cursor, reader.held]).toEqual([cursor, held + 1])
        expect(reader.stand).toMatchObject({ part: step, task: 'open' })
        reader.act(byHand(task.solution, reader.document) as Omit<Action, 'atMs'>, step % 2 === 0)
      } else reader.app.intents.setPlaying(true)
    }
    await reader.watch()
    expect(reader.told).toEqual(upTo(last))
  })
})

describe.each(lessons.filter(({ parts }) => parts.some(({ task }) => task)))('a task done too early: $id', (lesson) => {
  const first = lesson.parts.findIndex(({ task }) => task !== undefined)
  const task = lesson.parts[first]?.task

  it('is reported next to the text and can be undone, after which the lesson continues to its end', async () => {
    const reader = new Reader(lesson)
    await reader.breathe()
    // The first two parts may stop within the same millisecond.
    reader.app.playback.land(-1)
    reader.act(task?.solution as Omit<Action, 'atMs'>, true)
    await reader.watch(FRAMES)
    expect(reader.stand.strayActions).toHaveLength(1)
    takeBack(reader.app, lesson, 'back to the lesson')
    await reader.watch()
    expect(reader.stand).toMatchObject({ part: 0, strayActions: [] })
    for (let presses = 0; reader.stand.part < lesson.parts.length - 1; presses += 1) {
      expect(presses).toBeLessThan(3 * lesson.parts.length)
      void reader.press()
      await reader.watch()
    }
  })
})
