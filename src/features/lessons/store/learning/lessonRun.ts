/** Simulates a lesson off screen. Each part (page) pauses the run at its `stop`, and may set an exercise (`task`). */
import { findPartPositions, type PartPosition } from '#features/lessons/views/lessonProgress.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface LessonRun {
  readonly document: ScenarioDocument
  readonly trace: TraceStore
  readonly partPositions: readonly PartPosition[]
}

export type RunScenario = (document: ScenarioDocument) => Promise<TraceStore | null>

/** Virtual ms to simulate ahead in search of a part, tried in order. Replacing a lost agent takes 90 s. */
const LOOKAHEADS_MS = [12_000, 45_000, 100_000, 200_000, 1_200_000]

/** The time that a part is known to wait for, given that of the part before it. */
export function dueMsOf(previousMs: number, { moment }: Part): number {
  if (!moment) return previousMs
  if ('afterMs' in moment) return previousMs + moment.afterMs
  return Math.max(previousMs, ('type' in moment ? moment.fromMs : moment.atMs) ?? 0)
}

/** Returns a run that is long enough for a part to begin, or null if the part never begins. */
async function simulateToPart(
  lesson: Lesson,
  document: ScenarioDocument,
  { part, fromMs }: { readonly part: number; readonly fromMs: number },
  run: RunScenario,
): Promise<LessonRun | null> {
  const dueMs = lesson.parts.slice(0, part + 1).reduce(dueMsOf, 0)
  for (const lookaheadMs of LOOKAHEADS_MS) {
    const untilMs = Math.max(fromMs, dueMs) + lookaheadMs
    const trace = await run({ ...document, untilMs })
    const partPositions = trace ? findPartPositions(lesson, trace) : []
    const stop = partPositions[part]?.stop
    if (trace && stop && stop.at < untilMs) return { document, trace, partPositions }
  }
  return null
}

/** Simulates up to the part `last`, solving each earlier exercise at once. Null if that part is not reachable. */
export async function simulateLesson(
  lesson: Lesson,
  run: RunScenario,
  last = lesson.parts.length - 1,
): Promise<LessonRun | null> {
  let document = lesson.scenario
  let fromMs = 0
  for (const [part, { task }] of lesson.parts.slice(0, last).entries()) {
    if (!task) continue
    const reached = await simulateToPart(lesson, document, { part, fromMs }, run)
    if (!reached) return null
    fromMs = reached.partPositions[part]?.stop?.at ?? 0
    // A goal's recorded solution may contain the action already.
    if (reached.partPositions[part]?.done === null)
      document = withAction(document, { ...task.solution, atMs: fromMs + 1 } as Action)
  }
  return lesson.parts[last] ? simulateToPart(lesson, document, { part: last, fromMs }, run) : null
}
