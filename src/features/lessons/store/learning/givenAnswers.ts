/** Keeps the answers that count for the open lesson's score. Parts are given by their index. */
import { judgingPart } from '#features/lessons/facts/questions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { countedAnswer, type GivenAnswer } from '#model/lesson/givenAnswers.ts'
import type { App } from '#store/app.ts'

/** Does nothing once an answer to that question has been judged. A skipped question can be answered late. */
export function giveAnswer({ panels }: App, part: number, answer: GivenAnswer): void {
  const { givenAnswers } = panels.getState()
  const counted = countedAnswer(givenAnswers[part], answer)
  if (counted !== givenAnswers[part]) panels.setState({ givenAnswers: { ...givenAnswers, [part]: counted } })
}

/** Passes over a part's question, if it is unanswered. It can still be answered later. */
export function skipQuestion(app: App, part: number): void {
  const { lesson, givenAnswers } = app.panels.getState()
  if (lesson?.parts[part]?.question && !givenAnswers[part]) giveAnswer(app, part, { index: null, isJudged: false })
}

/** Marks the predictions whose outcome the run has shown by the part `reached`, whether they were answered or not. */
export function judgeGuesses(app: App, lesson: Lesson, reached: number): void {
  const { givenAnswers } = app.panels.getState()
  for (const part of lesson.parts.keys()) {
    const [given, outcomePart] = [givenAnswers[part], judgingPart(lesson, part) ?? Infinity]
    // A learner who has jumped over both the question and its outcome can still guess.
    const isShown = given ? outcomePart <= reached : outcomePart === reached
    if (isShown) giveAnswer(app, part, { index: given?.index ?? null, isJudged: true })
  }
}
