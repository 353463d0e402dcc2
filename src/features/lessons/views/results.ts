/** What a learner first answered to each question of a lesson, as a list and as text for a message. */
import type { Words } from '#content/locales/words.ts'
import type { Answer, Lesson, Question } from '#model/lesson/document.ts'
import type { GivenAnswer, GivenAnswers, LessonResult } from '#model/lesson/givenAnswers.ts'
import type { LessonTextFormatter } from './placeholders.ts'
import { hasRightAnswer, scoreOf } from '#features/lessons/facts/questions.ts'

export interface QuestionResult {
  readonly part: number
  readonly question: Question
  readonly answer: Answer | undefined
  /** `late`: given after its outcome was shown. `given`: the question has no right answer. `earlier`: not stored. */
  readonly mark: 'right' | 'wrong' | 'late' | 'given' | 'skipped' | 'earlier'
}

function markOf(question: Question, answer: Answer | undefined, given?: GivenAnswer): QuestionResult['mark'] {
  if (given?.isUnknown) return 'earlier'
  if (!answer) return 'skipped'
  if (!hasRightAnswer(question)) return 'given'
  if (!answer.correct) return 'wrong'
  return given?.isLate ? 'late' : 'right'
}

/** An open question has no answers to choose from, and is left out. */
export function questionResults({ parts }: Lesson, given: GivenAnswers): readonly QuestionResult[] {
  return parts.flatMap(({ question }, part) => {
    if (!question?.answers?.length) return []
    const answer = given[part]?.isUnknown ? undefined : question.answers[given[part]?.index ?? -1]
    return { part, question, answer, mark: markOf(question, answer, given[part]) }
  })
}

/** Empty if the lesson has no score, or hides it. */
export function scoreText(words: Words, lesson: Lesson, given: GivenAnswers): string {
  const { right, total } = scoreOf(lesson, given)
  if (total === 0 || lesson.showsScore === false) return ''
  return words.with('lessons').t('ending.score', { right, count: total })
}

/** A line for each goal that the learner has reached. `formatterOf` gives the formatter of a part's texts. */
export function goalResults(
  words: Words,
  { parts }: Lesson,
  { solvedGoals = {} }: LessonResult,
  formatterOf: (part: number) => LessonTextFormatter,
) {
  const { t } = words.with('lessons')
  return [...parts.entries()]
    .filter(([part, { goal }]) => goal && part in solvedGoals)
    .map(([part, { title }]) => {
      const isSolved = solvedGoals[part] === true
      const name = formatterOf(part)(title) || t('lesson.step', { n: part + 1, of: parts.length })
      return { part, isSolved, text: t(isSolved ? 'result.solved' : 'result.unsolved', { title: name }) }
    })
}

export function resultText(
  words: Words,
  lesson: Lesson,
  result: LessonResult,
  formatterOf: (part: number) => LessonTextFormatter,
): string {
  const { t, colon } = words.with('lessons')
  const { firstAnswers = {} } = result
  const title = formatterOf(0)(lesson.title) || t('lesson.title')
  const score = scoreText(words, lesson, firstAnswers)
  const lines = questionResults(lesson, firstAnswers).flatMap(({ part, question, answer, mark }, n) => {
    const format = formatterOf(part)
    const right = question.answers?.find(({ correct }) => correct)
    const verdict = t(`result.${mark}`, { answer: format(answer?.text), right: format(right?.text) })
    return [`${n + 1}. ${format(question.text)}`, `   ${verdict}`]
  })
  const goals = goalResults(words, lesson, result, formatterOf).map(({ text }) => text)
  return [score === '' ? title : `${title}${colon}${score}`, ...lines, ...goals].join('\n')
}
