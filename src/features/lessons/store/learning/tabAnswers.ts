/** Keeps the answers to a lesson outside the course in this tab, so that a reload does not lose them. */
import { parseOrUndefined } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { GivenAnswers } from '#model/lesson/givenAnswers.ts'
import { tryStorage } from '#store/persistence/failure.ts'
import { sanitizeAnswers } from './learning.ts'

/** Such a lesson has no id. If its questions are edited, it counts as another one. */
function keyOf({ title, parts }: Lesson): string {
  const questions = parts.map(({ question }) => [question?.text, question?.answers?.map(({ text }) => text)])
  return `mesoscope.answers.${hashText(JSON.stringify([title, questions]))}`
}

export function answersInTab(lesson: Lesson): GivenAnswers {
  return sanitizeAnswers(parseOrUndefined(tryStorage(() => sessionStorage.getItem(keyOf(lesson))) ?? ''))
}

export function saveAnswersInTab(lesson: Lesson, answers: GivenAnswers): void {
  if (Object.keys(answers).length === 0) tryStorage(() => sessionStorage.removeItem(keyOf(lesson)))
  else tryStorage(() => sessionStorage.setItem(keyOf(lesson), JSON.stringify(answers)))
}
