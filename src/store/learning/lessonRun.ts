/** Simulates a lesson off screen, solving each part's exercise (`task`) as soon as that part begins. */
import { findPartPositions, type PartPosition } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface LessonRun {
  readonly document: ScenarioDocument
  readonly trace: TraceStore
  readonly places: readonly PartPosition[]
}

export type RunScenario = (document: ScenarioDocument) => Promise<TraceStore | null>

/** Virtual ms to simulate ahead in search of a part, tried in order. Replacing a lost agent takes 90 s. */
const LOOKAHEADS_MS = [12_000, 45_000, 100_000, 200_000, 1_200_000]

/** Returns a run that is long enough for a part to begin, or null if the part never begins. */
async function simulateToPart(
  lesson: Lesson,
  document: ScenarioDocument,
  { part, fromMs }: { readonly part: number; readonly fromMs: number },
  run: RunScenario,
): Promise<LessonRun | null> {
  const fixedMs = lesson.parts.slice(0, part + 1).map(({ moment }) => (moment && 'atMs' in moment ? moment.atMs : 0))
  for (const lookaheadMs of LOOKAHEADS_MS) {
    const untilMs = Math.max(fromMs, ...fixedMs) + lookaheadMs
    const trace = await run({ ...document, untilMs })
    const places = trace ? findPartPositions(lesson, trace) : []
    const stop = places[part]?.stop
    if (trace && stop && stop.at < untilMs) return { document, trace, places }
  }
  return null
}

/** Simulates a lesson up to the start of the part `last`, whose task stays open. Null if that part is not reachable. */
export async function simulateLesson(
  lesson: Lesson,
  run: RunScenario,
  last = lesson.parts.length - 1,
): Promise<LessonRun | null> {
  let document = lesson.scenario
  let fromMs = 0
  for (const [part, { task }] of lesson.parts.entries()) {
    if (!task && part !== last) continue
    const reached = await simulateToPart(lesson, document, { part, fromMs }, run)
    if (!reached || !task || part === last) return reached
    fromMs = reached.places[part]?.stop?.at ?? 0
    document = withAction(document, { ...task.solution, atMs: fromMs + 1 } as Action)
  }
  return null
}
