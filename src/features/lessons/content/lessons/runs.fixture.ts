/** Simulates the built-in lessons for their tests. */
import { getOrAdd } from '#base/collections.ts'
import { searchMoment } from '#views/subjects/momentSearch.ts'
import { type LessonRun, simulateLesson } from '#features/lessons/store/learning/lessonRun.ts'
import type { Answer, Lesson } from '#model/lesson/document.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction, withoutActionsAfter } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'

/** Virtual times in which an answer's outcome is searched, tried in order. */
const PATIENCE_MS = [12_000, 200_000]

export function scenarioOf(document: ScenarioDocument) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

const TRACES = new Map<string, TraceStore>()

/** The tests of a worker share each trace, also between a lesson and its copies. */
export const traceOf = (document: ScenarioDocument): TraceStore =>
  getOrAdd(TRACES, JSON.stringify(document), () => simulate(scenarioOf(document)).trace)

async function play(lesson: Lesson): Promise<LessonRun> {
  const run = await simulateLesson(lesson, (document) => Promise.resolve(traceOf(document)))
  if (!run) throw new Error(`a part of ${lesson.id} is never reached`)
  return run
}

const RUNS = new Map<Lesson, Promise<LessonRun>>()

/** A lesson's run to its last part. */
export const played = (lesson: Lesson): Promise<LessonRun> => getOrAdd(RUNS, lesson, () => play(lesson))

/** The run that an answer to the last part's question plays, and where it stops. */
export function outcomeOf(run: LessonRun, { actions = [], delayMs = 0, moment, skipsLaterActions }: Answer) {
  const { stop: asked } = run.partPositions.at(-1)
  let document = skipsLaterActions ? withoutActionsAfter(run.document, asked.at) : run.document
  for (const action of actions) document = withAction(document, { ...action, atMs: asked.at + 1 + delayMs } as Action)
  for (const ms of PATIENCE_MS) {
    const trace = traceOf({ ...document, untilMs: asked.at + (moment.afterMs ?? delayMs) + ms })
    const stop = searchMoment(trace, moment, asked)()
    if (stop) return { document, trace, stop }
  }
  return null
}
