/** What a learner has answered in one pass through a lesson. */

export interface GivenAnswer {
  /** Index of the answer in the lesson's document, not on the screen; null if the question was skipped. */
  readonly index: number | null
  /** Whether the learner has seen the outcome. Until then, a guess can be changed. */
  readonly isJudged: boolean
  /** Set if the learner saw the outcome before answering. Such an answer scores no point. */
  readonly isLate?: true
}

/** By the index of the question's part. */
export type GivenAnswers = Readonly<Record<number, GivenAnswer>>
