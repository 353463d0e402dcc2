/** Plays a draft off screen, solving its exercises, to find out whether a learner can finish it. */
import { findPartPositions } from '#features/lessons/derive/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type RunScenario, simulateLesson } from '../learning/lessonRun.ts'

/**
 * The index of the first part whose moment never comes. Null if there is none, or if the simulation fails. The parts
 * after a goal are not checked, because their run depends on the learner's solution.
 */
export async function findUnreachedPart(lesson: Lesson, run: RunScenario): Promise<number | null> {
  const firstGoal = lesson.parts.findIndex(({ goal }) => goal)
  const checked = firstGoal < 0 ? lesson : { ...lesson, parts: lesson.parts.slice(0, firstGoal + 1) }
  const endMs = lesson.scenario.untilMs ?? Infinity
  let lastTrace = null as TraceStore | null // -- TypeScript misses the callback's assignment.
  const finished = await simulateLesson(checked, async (document) => {
    lastTrace = await run({ ...document, untilMs: Math.min(document.untilMs ?? endMs, endMs) })
    return lastTrace
  })
  if (finished || !lastTrace) return null
  const index = findPartPositions(checked, lastTrace).findIndex(({ stop }) => !stop)
  return index < 0 ? null : index
}
