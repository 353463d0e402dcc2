/** Keeps the answers that count for the open lesson's score. Parts are given by their index. */
import { judgingPart } from '#features/lessons/derive/questions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { GivenAnswer } from '#model/lesson/givenAnswers.ts'
import type { App } from '#store/app.ts'

/** Does nothing once an answer to that question has been judged. */
export function giveAnswer({ panels }: App, part: number, answer: GivenAnswer): void {
  const { givenAnswers } = panels.getState()
  if (!givenAnswers[part]?.isJudged) panels.setState({ givenAnswers: { ...givenAnswers, [part]: answer } })
}

/** Passes over a part's question, if it is unanswered. It can still be answered later. */
export function skipQuestion(app: App, part: number): void {
  const { lesson, givenAnswers } = app.panels.getState()
  if (lesson?.parts[part]?.question && !givenAnswers[part]) giveAnswer(app, part, { index: null, isJudged: false })
}

/** Makes the guesses final whose outcome the run has shown by the part `reached`. */
export function judgeGuesses(app: App, lesson: Lesson, reached: number): void {
  for (const [part, { index }] of Object.entries(app.panels.getState().givenAnswers)) {
    const isShown = (judgingPart(lesson, Number(part)) ?? Infinity) <= reached
    if (isShown && index !== null) giveAnswer(app, Number(part), { index, isJudged: true })
  }
}
