/** The questions of a lesson: where each is judged, and how the learner did. Parts are given by their index. */
import { makeRng, shuffle } from '#base/rng.ts'
import type { Answer, Lesson, Question } from '#model/lesson/document.ts'
import { type GivenAnswers, isScoreUnknown } from '#model/lesson/givenAnswers.ts'

/**
 * The later part that judges the prediction of `part`. Null if the question is judged in its own part: it is no
 * prediction, no part follows, or its answers play their own outcome.
 */
export function judgingPart({ parts }: Lesson, part: number): number | null {
  const question = parts[part]?.question
  if (!question?.predicts || question.answers?.some(({ actions, moment }) => actions ?? moment)) return null
  const later = question.judgedAt === undefined ? part + 1 : question.judgedAt - 1
  return later < parts.length ? later : null
}

export function predictionsJudgedAt(lesson: Lesson, part: number): readonly number[] {
  return [...lesson.parts.keys()].filter((asked) => judgingPart(lesson, asked) === part)
}

export function hasRightAnswer(question: Question | undefined): boolean {
  return question?.answers?.some(({ correct }) => correct) ?? false
}

/** The parts whose question can be answered rightly or wrongly. */
export function scoredParts({ parts }: Lesson): readonly number[] {
  return parts.flatMap(({ question }, part) => (hasRightAnswer(question) ? part : []))
}

/** Any seed will do that spreads the right answers evenly, which `lessons.test.ts` checks. */
const ANSWER_ORDER_SEED = 27

/**
 * A part's answers in display order, each with its index in the document, which stored progress refers to. Built-in
 * lessons in the Overview are shuffled, the same way for everyone, because their released order has a pattern. Other
 * lessons keep their author's order.
 */
export function displayedAnswers({ id, view, parts }: Lesson, part: number): readonly (readonly [number, Answer])[] {
  const answers = [...(parts[part]?.question?.answers ?? []).entries()]
  const keepsOrder = id === undefined || view?.figure === 'flow'
  return keepsOrder ? answers : shuffle(makeRng(ANSWER_ORDER_SEED, `${id}/${part}`), answers)
}

export interface Score {
  readonly total: number
  readonly right: number
  readonly skippedParts: readonly number[]
}

/** Leaves out the questions whose first answer is unknown. */
export function scoreOf(lesson: Lesson, given: GivenAnswers): Score {
  const parts = scoredParts(lesson).filter((part) => !isScoreUnknown(given[part]))
  const chosen = (part: number) => lesson.parts[part]?.question?.answers?.[given[part]?.index ?? -1]
  return {
    total: parts.length,
    right: parts.filter((part) => chosen(part)?.correct && !given[part]?.isLate).length,
    skippedParts: parts.filter((part) => !chosen(part)),
  }
}
