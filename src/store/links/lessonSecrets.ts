/**
 * Replaces the secrets in a lesson by placeholders before it is shared. Apps with secrets can be in its scenario, and
 * in five other holders:
 * - an `Answer` to a quiz question, in one of the `parts` (pages) or in the closing `review`, may have actions;
 * - a `Task` (an exercise, not a Mesos task) has one action as its solution;
 * - a `Goal` (an open-ended exercise) may have a patch of the scenario as its solution;
 * - an `EndingChoice` has actions;
 * - a `LessonRequest` has a path, a query and a body, like an action (`lessonRequests.ts`).
 *
 * The redactor accepts only whole scenarios. So we build a variant of the scenario for each holder, redact all
 * variants together, and read the actions or the patch back from each redacted variant.
 */
import { getOrAdd } from '#base/collections.ts'
import { builtInValues, redactForSharing, redactTogether } from '#content/scenarios/redaction.ts'
import type {
  Answer,
  EndingChoice,
  Lesson,
  LessonAction,
  LessonRequest,
  Part,
  Question,
  Task,
} from '#model/lesson/document.ts'
import type { Goal } from '#model/lesson/goal.ts'
import { applyPatch, makePatch } from '#model/patch.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { replaceableValues } from '#model/secrets/redact.ts'
import { type Leaf, leavesMatching, leavesOf, redactPatterns } from './lessonPatterns.ts'
import { actionOfRequest, mapRequests, redactRequest } from './lessonRequests.ts'

type SecretHolder = Answer | Task | Goal | EndingChoice | LessonRequest
type Variants = ReadonlyMap<SecretHolder, ScenarioDocument>

interface RedactedScenarios {
  readonly scenario: ScenarioDocument
  readonly variants: Variants
  readonly hadSecrets: boolean
}

/** Redacts a lesson and the scenarios of further `runs` that are shared with it, all with the same placeholders. */
export function redactLesson(lesson: Lesson, otherScenarios: readonly ScenarioDocument[]) {
  const documents = [...otherScenarios, ...lessonDocuments(lesson)]
  const results = redactTogether(documents, publicValuesOf(lesson))
  const resultFor = (document: ScenarioDocument) => results[documents.indexOf(document)] as ScenarioDocument
  const redacted: RedactedScenarios = {
    scenario: resultFor(lesson.scenario),
    variants: new Map([...variantsOf(lesson)].map(([holder, variant]) => [holder, resultFor(variant)])),
    hadSecrets: results !== documents, // The redactor returns its input if it finds nothing.
  }
  const leaves = documents.flatMap((document, index) => leavesOf(document, results[index]))
  const { lesson: rebuilt, unknownPaths } = redactPatterns(rebuildLesson(lesson, redacted), leaves)
  const shared = mapRequests(rebuilt, (original) => {
    const result = redactRequest(original, redactedActionsOf(original, redacted)[0] as LessonAction, leaves)
    unknownPaths.push(...result.unknownPaths)
    return result.request
  })
  return { lesson: shared, unknownPaths, runs: otherScenarios.map(resultFor) }
}

/** Whether `value` occurs in `text`, and not just within a longer word. */
function spellsOut(text: string, value: string): boolean {
  const pieces = text.split(value)
  return pieces.slice(1).some((after, index) => !/\w$/.test(pieces[index] ?? '') && !/^\w/.test(after))
}

const placeInAction = ({ keys }: Leaf): string => keys.slice(2).join('.')

/**
 * The keys and values that a task's text spells out, and that its event waits for. A weak password can be in a text by
 * chance, as in "Submit the image postgres". So a value does not count if it is replaced at any other place.
 */
function valuesToType({ text, hint = '', solution, event }: Task, replaced: readonly Leaf[]): readonly string[] {
  const texts = [text, hint].flatMap((one) => (typeof one === 'string' ? one : Object.values(one)))
  const document = withActions({ version: 1, agents: [], frameworks: [] }, [solution])
  const leaves = leavesOf(document, document)
  const isAwaited = (value: string): boolean =>
    Object.entries(event.where ?? {}).some((entry) => {
      const [path, wanted] = entry
      const awaited = leavesMatching(event.type, entry, leaves)
      const places = awaited.map(placeInAction)
      if (replaced.some((leaf) => leaf.value === value && !places.includes(placeInAction(leaf)))) return false
      if (path.split('.').includes(value)) return awaited.length > 0
      return wanted !== '*' && awaited.some((leaf) => spellsOut(String(leaf.value), value))
    })
  return [...replaceableValues([document])]
    .filter((value) => texts.some((one) => spellsOut(one, value)))
    .filter(isAwaited)
}

/** The learner types what a task's text asks for, as in "Set MODE to fast". Those values stay, as the text does. */
export function publicValuesOf(lesson: Lesson): ReadonlySet<string> {
  return getOrAdd(PUBLIC_VALUES, lesson, () => {
    const replaced = lessonDocuments(lesson)
      .flatMap((document) => leavesOf(document, redactForSharing(document).document))
      .filter(({ value, redactedValue }) => value !== redactedValue)
    const typed = lesson.parts.flatMap(({ task }) => (task ? valuesToType(task, replaced) : []))
    return new Set([...builtInValues(), ...typed])
  })
}

/** The paths of the patterns and reply fields that sharing replaces besides the values of `lessonDocuments`. */
export function unknownPatternsOf(lesson: Lesson): readonly string[] {
  return getOrAdd(UNKNOWN_PATTERNS, lesson, () => redactLesson(lesson, []).unknownPaths)
}

// Caches, because `lessonDocuments` is called again at each step of playback.
const DOCUMENTS = new WeakMap<Lesson, readonly ScenarioDocument[]>()
const PUBLIC_VALUES = new WeakMap<Lesson, ReadonlySet<string>>()
const UNKNOWN_PATTERNS = new WeakMap<Lesson, readonly string[]>()
const VARIANTS = new WeakMap<Lesson, Variants>()

/** The lesson's scenario, followed by its variants. */
export function lessonDocuments(lesson: Lesson): readonly ScenarioDocument[] {
  return getOrAdd(DOCUMENTS, lesson, () => [lesson.scenario, ...variantsOf(lesson).values()])
}

const variantsOf = (lesson: Lesson): Variants => getOrAdd(VARIANTS, lesson, () => buildVariants(lesson))

function buildVariants(lesson: Lesson): Variants {
  const { scenario, parts, review = [], next } = lesson
  const variants = new Map<SecretHolder, ScenarioDocument>()
  const addAnswers = ({ answers = [] }: Question): void => {
    for (const answer of answers) if (answer.actions) variants.set(answer, withActions(scenario, answer.actions))
  }
  for (const { question, task, goal } of parts) {
    if (question) addAnswers(question)
    if (task) variants.set(task, withActions(scenario, [task.solution]))
    if (!goal?.solution) continue
    const solved = applyPatch(scenario, goal.solution.change)
    if (solved.ok && parseScenario(solved.value).ok) variants.set(goal, solved.value as ScenarioDocument)
  }
  for (const question of review) addAnswers(question)
  for (const choice of next?.choices ?? []) variants.set(choice, withActions(scenario, choice.actions))
  mapRequests(lesson, (request) => {
    variants.set(request, withActions(scenario, [actionOfRequest(request)]))
    return request
  })
  return variants
}

/** A scenario's actions need a time, unlike a lesson's. `redactedActionsOf` removes this dummy time again. */
function withActions(scenario: ScenarioDocument, actions: readonly LessonAction[]): ScenarioDocument {
  return { ...scenario, actions: actions.map((action) => ({ ...action, atMs: 0 }) as Action) }
}

function redactedActionsOf(holder: SecretHolder, { variants }: RedactedScenarios): readonly LessonAction[] {
  return (variants.get(holder)?.actions ?? []).map(({ atMs: _atMs, ...action }) => action as LessonAction)
}

function rebuildLesson(lesson: Lesson, redacted: RedactedScenarios): Lesson {
  const parts = lesson.parts.map((part): Part => ({
    ...part,
    ...(part.question && { question: rebuildQuestion(part.question, redacted) }),
    ...(part.task && { task: { ...part.task, solution: redactedActionsOf(part.task, redacted)[0] as LessonAction } }),
    ...(part.goal && { goal: rebuildGoal(part.goal, redacted) }),
  }))
  const review = lesson.review?.map((question) => rebuildQuestion(question, redacted))
  const choices = lesson.next?.choices?.map((choice) => ({ ...choice, actions: redactedActionsOf(choice, redacted) }))
  const next = choices && { ...lesson.next, choices }
  return { ...lesson, scenario: redacted.scenario, parts, ...(review && { review }), ...(next && { next }) }
}

function rebuildQuestion(question: Question, redacted: RedactedScenarios): Question {
  const rebuild = (answer: Answer) =>
    answer.actions ? { ...answer, actions: redactedActionsOf(answer, redacted) } : answer
  return question.answers ? { ...question, answers: question.answers.map(rebuild) } : question
}

function rebuildGoal(goal: Goal, { scenario, variants, hadSecrets }: RedactedScenarios): Goal {
  const { solution, ...withoutSolution } = goal
  const solved = variants.get(goal)
  // A patch that no longer fits the scenario has no variant. We drop it, because it was not searched for secrets.
  if (!solution || !solved) return withoutSolution
  return hadSecrets ? { ...goal, solution: { ...solution, change: makePatch(scenario, solved) } } : goal
}
