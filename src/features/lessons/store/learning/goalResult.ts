/** Finds when a run reaches a goal, and continues the lesson from there. */
import type { Lesson, Part } from '#model/lesson/document.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { App } from '#store/app.ts'
import { switchToDocument } from '#store/links/opening.ts'
import { asWritten, markAsCopy } from '#store/links/playingLesson.ts'
import { currentBranch } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { dueMsOf, type RunScenario, simulateLesson } from './lessonRun.ts'
import { openSampleSolution, sampleTitle, solvedRun, solvedRunOf } from './sampleSolution.ts'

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

/**
 * Fits a part after a goal to any run that reaches the goal at `resultMs`. Its record, and the headline and row that
 * the editor took from it, belong to one solution only. A pattern is searched in the run itself.
 */
export function partAfterResult(part: Part, resultMs: number): Part {
  const { moment, generated = [], title, subject, subjects, ...rest } = part
  if (!moment || 'type' in moment || 'afterMs' in moment) return part
  return {
    ...rest,
    moment: { atMs: Math.max(resultMs, dueMsOf(0, part)) },
    ...(part.generated && { generated }),
    ...(generated.includes('title') ? generated.includes('showsResult') && { showsResult: true } : title && { title }),
    ...(!generated.includes('subject') && { ...(subject && { subject }), ...(subjects && { subjects }) }),
  }
}

/** The lesson with no part after a goal earlier than `resultMs`, the time at which the goal is reached. */
export function fitToResult(lesson: Lesson, goalPart: number, resultMs: number): Lesson {
  const goalMs = lesson.parts.slice(0, goalPart + 1).reduce(dueMsOf, 0)
  const atMs = Math.ceil(Math.max(goalMs, resultMs))
  const parts = lesson.parts.map((part, n) => {
    if (n <= goalPart) return part
    // A delay counts from the goal's own moment, so it may end before the learner has acted.
    const isEarly = !part.moment || ('afterMs' in part.moment && goalMs + part.moment.afterMs < atMs)
    return partAfterResult(n === goalPart + 1 && isEarly ? { ...part, moment: { atMs } } : part, atMs)
  })
  return { ...lesson, parts }
}

/** `fitted`: the lesson with the parts after a goal fitted to `document`, if that is known to reach the goal. */
export async function judgeSolution(app: App, lesson: Lesson, goalPart: number, document: ScenarioDocument | null) {
  const goal = lesson.parts[goalPart]?.goal
  if (!goal || !document) return { fitted: null, hasJudgeFailed: false }
  const question = { kind: 'goal', goal, text: endlessText(document), original: endlessText(lesson.scenario) } as const
  const reply = await app.workers.ask(question, { signal: app.store.getState().lifetime })
  if (!reply.ok || !reply.answer?.solved) return { fitted: null, hasJudgeFailed: !reply.ok }
  return { fitted: fitToResult(lesson, goalPart, resultTimeMs(document, goal, reply.answer)), hasJudgeFailed: false }
}

/** The index of the last part before `partIndex` whose goal has a recorded solution, or -1. */
export function lastSolvedGoal({ parts }: Lesson, partIndex: number): number {
  return parts.slice(0, partIndex).findLastIndex(({ goal }) => goal?.solution)
}

/** The lesson on the run of a goal's recorded solution. Null if there is none that reaches the goal. */
export async function onSolvedRun(
  app: App,
  written: Lesson,
  goalPart: number,
  run: RunScenario,
): Promise<Lesson | null> {
  if (!written.parts[goalPart]?.goal?.solution) return null
  const before = (await onSolvedRun(app, written, lastSolvedGoal(written, goalPart), run)) ?? written
  const followsTask = written.parts.slice(0, goalPart).some(({ task }) => task)
  const reached = followsTask ? await simulateLesson(before, run, goalPart) : null
  const scenario = solvedRun(written, goalPart, reached?.partPositions ?? [])
  const { fitted } = await judgeSolution(app, { ...before, scenario: written.scenario }, goalPart, scenario)
  return fitted && scenario && { ...fitted, scenario }
}

/** Opens a goal's recorded solution, unless the user has reached the goal. Returns the lesson to go on with. */
export async function continueAfterGoal(app: App, lesson: Lesson, goalPart: number): Promise<Lesson> {
  const { part } = app.panels.getState()
  const solution = lesson.parts[goalPart]?.goal?.solution
  const solved = solvedRunOf(app, lesson, goalPart)
  // The later parts may still be fitted to an earlier attempt.
  const parts = asWritten(lesson).parts.map((written, n) => (n > goalPart ? written : (lesson.parts[n] ?? written)))
  const fitTo = async (document: ScenarioDocument | null) =>
    (await judgeSolution(app, { ...lesson, parts }, goalPart, document)).fitted
  const own = await fitTo(currentBranch(app.store.getState()).document)
  const fitted = own ?? (await fitTo(solved))
  const latest = app.panels.getState()
  if (!fitted || latest.lesson !== lesson || latest.part !== part) return lesson
  if (!own && solution && solved && !switchToDocument(app.opener, { ...solved, title: sampleTitle(lesson) }))
    openSampleSolution(app, lesson, solution)
  markAsCopy(fitted, lesson)
  app.panels.setState({ lesson: fitted })
  await waitForRecords(app.opener.writer, { atMs: 0 }) // A new branch begins with the records of the unsolved run.
  return fitted
}
