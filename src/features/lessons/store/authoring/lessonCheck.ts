/** Plays a draft off screen with its recorded solutions, to find out whether a learner can finish it. */
import { findPartPositions } from '#features/lessons/views/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { judgeSolution } from '../learning/goalResult.ts'
import { type RunScenario, simulateLesson } from '../learning/lessonRun.ts'
import { solvedRun } from '../learning/sampleSolution.ts'

export interface LessonFailure {
  /** The index of the part. */
  readonly part: number
  /**
   * `unreached`: its moment never comes. `task`: the solution does not complete its task. `solution`: the recorded
   * solution does not reach its goal. `noSolution`: its goal is not reached, and has no recorded solution.
   */
  readonly problem: 'unreached' | 'task' | 'solution' | 'noSolution'
}

/** Plays the parts up to `last`, solving their tasks. A simulation that fails blames no part. */
async function playParts(lesson: Lesson, last: number, run: RunScenario) {
  // The empty part at the end comes once the last task is done.
  const played = { ...lesson, parts: [...lesson.parts.slice(0, last + 1), {}] }
  const endMs = lesson.scenario.untilMs ?? Infinity
  let lastTrace = null as TraceStore | null // -- TypeScript misses the callback's assignment.
  const finished = await simulateLesson(played, async (document) => {
    lastTrace = await run({ ...document, untilMs: Math.min(document.untilMs ?? endMs, endMs) })
    return lastTrace
  })
  const positions = finished || !lastTrace ? [] : findPartPositions(played, lastTrace)
  const part = positions.findIndex(({ stop, done }, n) => !stop || (played.parts[n]?.task && done === null))
  const failure: LessonFailure | null =
    part < 0 ? null : { part, problem: positions[part]?.stop ? 'task' : 'unreached' }
  return { document: finished?.document ?? lesson.scenario, positions: finished?.partPositions ?? [], failure }
}

/** The first part or goal that fails, or null. */
export async function findLessonFailure(app: App, lesson: Lesson, run: RunScenario): Promise<LessonFailure | null> {
  let played = lesson
  let firstOfRun = 0
  for (const [part, { goal }] of lesson.parts.entries()) {
    if (!goal && part < lesson.parts.length - 1) continue
    const { document, positions, failure } = await playParts(played, part, run)
    // If a solution removes the moment of an earlier part, the learner is stuck at the part after its goal.
    if (failure) return failure.part < firstOfRun ? { part: firstOfRun, problem: 'unreached' } : failure
    if (!goal) break
    const scenario = goal.solution ? solvedRun(lesson, part, positions) : document
    const { fitted, hasJudgeFailed } = await judgeSolution(
      app,
      { ...played, scenario: lesson.scenario },
      part,
      scenario,
    )
    if (hasJudgeFailed) return null // Like a simulation that fails, it blames no part.
    if (!fitted || !scenario) return { part, problem: goal.solution ? 'solution' : 'noSolution' }
    played = { ...fitted, scenario }
    firstOfRun = part + 1
  }
  return null
}
