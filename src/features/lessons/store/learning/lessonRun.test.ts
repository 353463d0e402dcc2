import { describe, expect, it } from 'vitest'
import { CRASHES } from '#features/lessons/content/lessons/crashes.ts'
import { SAYING_NO } from '#features/lessons/content/lessons/saying-no.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import { simulateLesson } from './lessonRun.ts'

function run(document: ScenarioDocument): Promise<TraceStore | null> {
  const parsed = parseScenario(document)
  return Promise.resolve(parsed.ok ? simulate(parsed.value, {}).trace : null)
}

describe('a lesson simulated in the background', () => {
  it.each([SAYING_NO, CRASHES])('reaches every step and completes every task: $id', async (lesson) => {
    const played = await simulateLesson(lesson, run)
    expect(played?.partPositions.map(({ stop }) => stop)).not.toContain(null)
    const tasks = lesson.parts.flatMap(({ task }, step) => (task ? [played?.partPositions[step]?.done ?? null] : []))
    expect(tasks.length).toBeGreaterThan(1)
    expect(tasks).not.toContain(null)
    expect(played?.document.actions).toHaveLength((lesson.scenario.actions?.length ?? 0) + tasks.length)
  })

  it('stops at a given step with its task open, so that the user can continue there', async () => {
    const step = SAYING_NO.parts.findLastIndex(({ task }) => task)
    const played = await simulateLesson(SAYING_NO, run, step)
    expect(played?.partPositions[step]).toMatchObject({ stop: expect.any(Object), done: null })
    expect(played?.partPositions[step - 1]?.stop).not.toBeNull()
  })

  it('is null if a step never begins', async () => {
    const [first, second] = SAYING_NO.parts
    const never = { type: 'broken' } as const
    const lesson = { ...SAYING_NO, parts: [first, { ...second, moment: never }] } as typeof SAYING_NO
    expect(await simulateLesson(lesson, run)).toBe(null)
  })
})
