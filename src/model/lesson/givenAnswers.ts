/** What a learner has answered in a lesson, and which of several answers to a question counts. */

export interface GivenAnswer {
  /** Index of the answer in the lesson's document, not on the screen; null if the question was skipped. */
  readonly index: number | null
  /** Whether the learner has seen the outcome. Until then, a guess can be changed. */
  readonly isJudged: boolean
  /** Set if the learner saw the outcome before answering. Such an answer scores no point. */
  readonly isLate?: true
  /** Set if an earlier release did not store the answer (`index` is null), or asked another question at this part. */
  readonly isUnknown?: true
}

/** By the index of the question's part. */
export type GivenAnswers = Readonly<Record<number, GivenAnswer>>

/** Which of two answers to a question counts. A guess can change until it is judged, and a skip can be made up late. */
export function countedAnswer(earlier: GivenAnswer | undefined, later: GivenAnswer): GivenAnswer {
  if (!earlier) return later
  if (!earlier.isJudged) return later.index === null ? { ...later, index: earlier.index } : later
  if (isAnswered(earlier) || later.index === null) return earlier
  return { index: later.index, isJudged: true, isLate: true }
}

export function countedAnswers(earlier: GivenAnswers = {}, later: GivenAnswers = {}): GivenAnswers {
  const entries = Object.entries(later).map(([part, answer]) => [part, countedAnswer(earlier[Number(part)], answer)])
  return { ...earlier, ...Object.fromEntries(entries) }
}

export function isAnswered(answer: GivenAnswer | undefined): boolean {
  return answer !== undefined && (answer.index !== null || answer.isUnknown === true)
}

export function isScoreUnknown(answer: GivenAnswer | undefined): boolean {
  return answer?.isUnknown === true && answer.index === null
}

/** What is reported to a trainer, over all attempts at a lesson. */
export interface LessonResult {
  /** The answer that counts for each question. */
  readonly firstAnswers?: GivenAnswers
  /** Whether the learner has solved each goal that they have reached, by the index of its part. */
  readonly solvedGoals?: Readonly<Record<number, boolean>>
}
