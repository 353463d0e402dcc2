import type { Goal } from '#model/lesson/goal.ts'
import { createStore } from 'zustand/vanilla'

interface SubjectMessage {
  /** The arrow of the detailed diagram, by its `sent` record. */
  readonly sent: number | null
  /** Records whose rows are highlighted, and shown even if the depth hides them. */
  readonly records: readonly number[]
  /** Ids of lanes or of their components. */
  readonly lanes: readonly string[]
  /** The newest `state` records of the machines that the part names. They may belong to earlier chapters. */
  readonly states: readonly number[]
  /** The chapter that has the rows. */
  readonly chapter: string | null
}

/** The message that the open lesson points at. Global: the page has only one lesson. */
export const subjectMessage = createStore<SubjectMessage>(() => ({
  sent: null,
  records: [],
  lanes: [],
  states: [],
  chapter: null,
}))

/** The text of the lesson's open task. Forms cover the lesson's card, so they repeat it. */
export const openTask = createStore<string | null>(() => null)

/** The goal whose root cause the learner has revealed or found. Until then, the Overview does not name it. */
export const explainedGoal = createStore<Goal | null>(() => null)
