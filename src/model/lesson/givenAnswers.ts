/** What a learner has answered in one pass through a lesson. */

export interface GivenAnswer {
  /** Index of the answer that counts; null if the question was skipped. */
  readonly index: number | null
  /** Until it is judged, a guess can be changed. */
  readonly isJudged: boolean
}

/** By the index of the question's part. */
export type GivenAnswers = Readonly<Record<number, GivenAnswer>>
