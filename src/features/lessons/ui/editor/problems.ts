/** Validates a draft lesson before it is previewed or shared. */
import { translatedError } from '#content/locales/errorText.ts'
import { findMistypedPlaceholder } from '#features/lessons/views/placeholders.ts'
import { hasRightAnswer } from '#features/lessons/facts/questions.ts'
import { nonBlankText, playableLesson } from '#features/lessons/store/authoring/lessonEdits.ts'
import { solvedScenario } from '#features/lessons/store/learning/sampleSolution.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { isConditionComplete } from './conditions.ts'
import type { EditorWords } from './useEditor.ts'

/** The text key of what is unfinished in a part (page) with a quiz question or a challenge's goal, or null. */
function problemKeyOf(part: Part, { scenario, parts }: Lesson) {
  const { question, goal } = part
  if (question && !nonBlankText(question.text)) return 'problem.question'
  const answers = question?.answers ?? []
  const isOpenQuestion = answers.every(({ text }) => !nonBlankText(text))
  if (!isOpenQuestion && answers.some(({ text, correct }) => correct && !nonBlankText(text))) return 'problem.correct'
  const playsOwnOutcome = answers.some(({ actions, moment }) => actions ?? moment)
  if (question?.predicts && part === parts.at(-1) && !playsOwnOutcome) return 'problem.prediction'
  if (question?.predicts && !isOpenQuestion && !hasRightAnswer(question)) return 'problem.unjudged'
  const isSolutionOutdated = goal?.solution && !solvedScenario(scenario, goal.solution)
  if (isSolutionOutdated) return 'problem.solution'
  return goal && !goal.conditions.every(isConditionComplete) ? 'problem.name' : null
}

/** The texts of a part that may contain placeholders, in both languages. */
function textsOf({ title, text, button, progress, callouts, question, task, goal }: Part): string {
  const ofQuestion = [question, ...(question?.answers ?? [])].flatMap((one) => [one?.text, one?.explanation])
  const ofExercise = [task?.text, task?.hint, goal?.cause, goal?.solution?.text]
  return JSON.stringify([title, text, button, progress, callouts, ...ofQuestion, ...ofExercise])
}

/** Each problem has the index of its `part`, or null if it concerns the lesson as a whole. */
export function findDraftProblems(words: EditorWords, lesson: Lesson) {
  const { t } = words
  const incompleteParts = lesson.parts.flatMap((part, index) => {
    const key = problemKeyOf(part, lesson)
    if (key) return [{ part: index, text: t(key, { n: index + 1 }) }]
    const typo = findMistypedPlaceholder(textsOf(part))
    return typo ? [{ part: index, text: t('problem.placeholder', { n: index + 1, ...typo }) }] : []
  })
  const parsed = parseLesson(playableLesson(lesson))
  if (incompleteParts.length > 0 || parsed.ok) return incompleteParts
  return parsed.error.map((issue) => {
    // A path such as `/parts/2/title` gives the part's index and the path within the part.
    const [, index, path = issue.path] = /^\/parts\/(\d+)\/?(.*)$/.exec(issue.path) ?? []
    const message = `${path} ${translatedError(words, issue)}`
    if (index === undefined) return { part: null, text: message }
    return { part: Number(index), text: t('problem.other', { n: Number(index) + 1, message }) }
  })
}
