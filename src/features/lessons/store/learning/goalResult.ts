/** Finds when a run reaches a goal, and continues the lesson from there in a handout or a presentation. */
import type { Lesson, Part } from '#model/lesson/document.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { App } from '#store/app.ts'
import { markAsCopy } from '#store/links/playingLesson.ts'
import { currentBranch } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { dueMsOf } from './lessonRun.ts'
import { openSampleSolution, solvedScenario } from './sampleSolution.ts'

/** A goal holds as soon as a process runs. Its status updates should arrive too before playback pauses. */
export const REPORT_MS = 200

/** Time by which the goal's conditions are met and the run's events are over. */
export function resultTimeMs({ actions = [] }: ScenarioDocument, { conditions }: Goal, { items }: Verdict): number {
  return [
    ...items.map(({ finding }) => (finding?.is === 'reached' ? finding.atMs + REPORT_MS : 0)),
    ...conditions.map((condition) => ('fromMs' in condition ? (condition.fromMs ?? 0) : 0)),
    ...actions.map(({ atMs = 0 }) => atMs),
  ].reduce((a, b) => Math.max(a, b), 0)
}

/** Drops `untilMs`, which the judge ignores, so that extending the run does not trigger a new verdict. */
export function endlessText(document: ScenarioDocument): string {
  return printScenario({ ...document, untilMs: null })
}

/** The editor takes a part's time, headline and row from the unsolved run. A pattern or `afterMs` fits any run. */
function afterResult(part: Part, atMs: number, followsGoal: boolean): Part {
  const { moment, generated = [], title, subject, subjects, ...rest } = part
  if (moment ? 'type' in moment || 'afterMs' in moment : !followsGoal) return part
  return {
    ...rest,
    moment: { atMs: Math.max(atMs, dueMsOf(0, part)) },
    ...(generated.includes('title') ? { showsResult: true } : title && { title }),
    ...(!generated.includes('subject') && { ...(subject && { subject }), ...(subjects && { subjects }) }),
  }
}

/** The lesson with the parts after a goal fitted to a run that reaches it. Null if `document` does not. */
export async function fitToSolution(app: App, lesson: Lesson, goalPart: number, document: ScenarioDocument | null) {
  const goal = lesson.parts[goalPart]?.goal
  if (!goal || !document) return null
  const question = { kind: 'goal', goal, text: endlessText(document), original: endlessText(lesson.scenario) } as const
  const reply = await app.workers.ask(question, { signal: app.store.getState().lifetime })
  if (!reply.ok || !reply.answer?.solved) return null
  const atMs = lesson.parts.slice(0, goalPart + 1).reduce(dueMsOf, 0)
  const resultMs = Math.ceil(Math.max(atMs, resultTimeMs(document, goal, reply.answer)))
  const parts = lesson.parts.map((part, n) => (n > goalPart ? afterResult(part, resultMs, n === goalPart + 1) : part))
  return { ...lesson, parts }
}

/** Opens a goal's recorded solution, unless the presenter has reached the goal. Returns the lesson to go on with. */
export async function presentSolution(app: App, lesson: Lesson, goalPart: number): Promise<Lesson> {
  const { part } = app.panels.getState()
  const solution = lesson.parts[goalPart]?.goal?.solution
  if (!solution) return lesson
  const own = await fitToSolution(app, lesson, goalPart, currentBranch(app.store.getState()).document)
  const fitted = own ?? (await fitToSolution(app, lesson, goalPart, solvedScenario(lesson.scenario, solution)))
  const latest = app.panels.getState()
  if (!fitted || latest.lesson !== lesson || latest.part !== part) return lesson
  if (!own) openSampleSolution(app, lesson, solution)
  markAsCopy(fitted, lesson)
  app.panels.setState({ lesson: fitted })
  await waitForRecords(app.opener.writer, { atMs: 0 }) // A new branch begins with the records of the unsolved run.
  return fitted
}
