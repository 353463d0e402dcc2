/**
 * Redacts a lesson. Beside its scenario, its answers and solutions can contain apps with secrets. The redactor accepts
 * only scenarios, so we wrap each of those as a variant of the scenario, redact all together, and unwrap them again.
 */
import { getOrAdd } from '#base/collections.ts'
import { redactTogether } from '#content/scenarios/redaction.ts'
import type { Answer, Lesson, LessonAction, Part, Question } from '#model/lesson/document.ts'
import { applyPatch, makePatch } from '#model/patch.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'

/** Returns the same object if it changes nothing. */
type Replace = (document: ScenarioDocument) => ScenarioDocument

/** Applies `replace` to a lesson's scenario, and to each solution and answer, wrapped as a variant of that scenario. */
function mapDocuments(lesson: Lesson, replace: Replace): Lesson {
  const scenario = replace(lesson.scenario)
  const mapActions = (actions: readonly LessonAction[]): readonly LessonAction[] => {
    // A scenario's actions need a time, which a lesson's lack: add a dummy one and remove it afterwards.
    const timed = actions.map((action) => ({ ...action, atMs: 0 }) as Action)
    const replaced = replace({ ...lesson.scenario, actions: timed }).actions ?? []
    return replaced.map(({ atMs: _atMs, ...action }) => action as LessonAction)
  }
  const mapAnswer = (answer: Answer) => (answer.actions ? { ...answer, actions: mapActions(answer.actions) } : answer)
  const mapQuestion = (question: Question) =>
    question.answers ? { ...question, answers: question.answers.map(mapAnswer) } : question
  // A goal's solution is a patch: apply it, replace the result, and compute the patch again.
  const mapGoal = ({ goal }: Part): Pick<Part, 'goal'> => {
    if (!goal?.solution) return {}
    const patched = applyPatch(lesson.scenario, goal.solution.change)
    const { solution, ...unsolved } = goal
    // A solution that no longer applies cannot be played, and cannot be searched for secrets either.
    if (!patched.ok || !parseScenario(patched.value).ok) return { goal: unsolved }
    const solved = replace(patched.value as ScenarioDocument)
    const isSame = solved === patched.value && scenario === lesson.scenario
    return isSame ? {} : { goal: { ...goal, solution: { ...solution, change: makePatch(scenario, solved) } } }
  }
  const parts = lesson.parts.map((part) => ({
    ...part,
    ...(part.question ? { question: mapQuestion(part.question) } : {}),
    ...(part.task ? { task: { ...part.task, solution: mapActions([part.task.solution])[0] as LessonAction } } : {}),
    ...mapGoal(part),
  }))
  return { ...lesson, scenario, parts, ...(lesson.review ? { review: lesson.review.map(mapQuestion) } : {}) }
}

/** Cache for `lessonDocuments`, which is called again whenever the cursor moves. */
const DOCUMENTS = new WeakMap<Lesson, readonly ScenarioDocument[]>()

/** Every document whose values a lesson contains, its scenario first. */
export function lessonDocuments(lesson: Lesson): readonly ScenarioDocument[] {
  return getOrAdd(DOCUMENTS, lesson, () => {
    const documents: ScenarioDocument[] = []
    mapDocuments(lesson, (document) => {
      documents.push(document)
      return document
    })
    return documents
  })
}

/** Redacts a lesson and the runs that are shared with it, all with the same placeholders. */
export function redactLesson(lesson: Lesson, runs: readonly ScenarioDocument[]) {
  const documents = [...runs, ...lessonDocuments(lesson)]
  const redacted = redactTogether(documents)
  const isUnchanged = redacted === documents
  // `mapDocuments` visits the documents in the order of `lessonDocuments`, so each visit takes the next redacted one.
  const queue = redacted.slice(runs.length)
  const replace: Replace = (document) => (isUnchanged ? document : (queue.shift() as ScenarioDocument))
  return { lesson: mapDocuments(lesson, replace), runs: redacted.slice(0, runs.length) }
}
