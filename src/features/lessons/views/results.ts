/** What a learner first answered to each question of a lesson, as a list and as text for a message. */
import type { Words } from '#content/locales/words.ts'
import type { Answer, Lesson, Question } from '#model/lesson/document.ts'
import type { GivenAnswers } from '#model/lesson/givenAnswers.ts'
import type { LessonTextFormatter } from './placeholders.ts'
import { hasRightAnswer, scoreOf } from '#features/lessons/facts/questions.ts'

export interface QuestionResult {
  readonly part: number
  readonly question: Question
  readonly answer: Answer | undefined
  /** `late`: given after its outcome was shown. `given`: the question has no right answer. */
  readonly mark: 'right' | 'wrong' | 'late' | 'given' | 'skipped'
}

function markOf(question: Question, answer: Answer | undefined, isLate: boolean): QuestionResult['mark'] {
  if (!answer) return 'skipped'
  if (!hasRightAnswer(question)) return 'given'
  if (!answer.correct) return 'wrong'
  return isLate ? 'late' : 'right'
}

/** An open question has no answers to choose from, and is left out. */
export function questionResults({ parts }: Lesson, given: GivenAnswers): readonly QuestionResult[] {
  return parts.flatMap(({ question }, part) => {
    if (!question?.answers?.length) return []
    const answer = question.answers[given[part]?.index ?? -1]
    return { part, question, answer, mark: markOf(question, answer, given[part]?.isLate === true) }
  })
}

/** Empty if the lesson has no score, or hides it. */
export function scoreText(words: Words, lesson: Lesson, given: GivenAnswers): string {
  const { right, total } = scoreOf(lesson, given)
  if (total === 0 || lesson.showsScore === false) return ''
  return words.with('lessons').t('ending.score', { right, count: total })
}

/**
 * `formatterOf` gives the formatter of a part's texts. `answered` has the parts that were answered in any attempt. If
 * `given` lacks one of them, the score is unknown.
 */
export function resultText(
  words: Words,
  lesson: Lesson,
  given: GivenAnswers,
  formatterOf: (part: number) => LessonTextFormatter,
  answered: readonly number[] = [],
): string {
  const { t, colon } = words.with('lessons')
  const title = formatterOf(0)(lesson.title) || t('lesson.title')
  const results = questionResults(lesson, given)
  const isEarlier = ({ part, answer }: QuestionResult): boolean => !answer && answered.includes(part)
  const score = results.some(isEarlier) ? '' : scoreText(words, lesson, given)
  const lines = results.flatMap((result, n) => {
    const { part, question, answer } = result
    const mark = isEarlier(result) ? 'earlier' : result.mark
    const format = formatterOf(part)
    const right = question.answers?.find(({ correct }) => correct)
    const verdict = t(`result.${mark}`, { answer: format(answer?.text), right: format(right?.text) })
    return [`${n + 1}. ${format(question.text)}`, `   ${verdict}`]
  })
  return [score === '' ? title : `${title}${colon}${score}`, ...lines].join('\n')
}
