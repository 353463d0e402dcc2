/**
 * A lesson as data: a scenario, steps that begin at events of its run (never at fixed times), and goals that the
 * learner reaches with actions. `derive/lessons/lessonProgress.ts` computes the step that a run has reached.
 */
import type { ActionKeys, ActionName } from './actions/actions.ts'
import type { ScenarioDocument } from './scenario/document.ts'
import type { Depth, RecordType } from './trace/records.ts'

/** A text in both languages of the page. */
export interface BothWords {
  readonly en: string
  readonly zh: string
}

/**
 * Pattern for a record of the trace: its type, and values at dotted paths of its JSON form. A text that ends in `*`
 * matches any text with that beginning; a `*` in a path matches any entry of a list.
 */
export interface LessonEvent {
  readonly type: RecordType
  readonly where?: Readonly<Record<string, string | number | boolean | null>>
}

/** An action of the learner without its time: it is added at the cursor. */
export type LessonAction = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

export interface LessonGoal {
  /** Task for the learner, in one sentence. */
  readonly text: BothWords
  /** Where to find the action on the page; `{act}` is replaced by the action's menu label. */
  readonly hint: BothWords
  /** Record that completes the goal if an action of the same kind as the solution caused it. */
  readonly event: LessonEvent
  /** One action that reaches the goal. The page performs it on request, and so does the lesson's test. */
  readonly solution: LessonAction
}

/**
 * An element of the page: the row of an app, an agent or a task in the cluster, a framework's share, or a lane's head.
 * An id that ends in `*` matches any id with that beginning.
 */
export interface LessonSubject {
  readonly kind: 'app' | 'agent' | 'task' | 'share' | 'lane'
  readonly id: string
}

export interface LessonStep {
  readonly headline: BothWords
  readonly text: BothWords
  /**
   * The step begins at the first matching record after the previous step and its goal. Null only for the first step,
   * which begins at the start.
   */
  readonly on: LessonEvent | null
  readonly goal?: LessonGoal
  /** What the step points at. Absent: the message that its record belongs to or follows from. */
  readonly subject?: LessonSubject
  /** Depth shown from this step on, unless the reader chose another. */
  readonly depth?: Depth
}

/** One option of a decision: actions on the reader's run, and the record that shows their outcome. */
export interface LessonChoice {
  readonly text: BothWords
  /** Actions that are added at the cursor, in this order. */
  readonly does: readonly LessonAction[]
  readonly shows: LessonEvent
  /** Text shown once the record `shows` has occurred. */
  readonly outcome: BothWords
}

/** A decision for the reader at the end of a lesson. */
export interface LessonDecision {
  readonly ask: BothWords
  readonly choices: readonly LessonChoice[]
}

export interface Lesson {
  readonly id: string
  readonly title: BothWords
  /** The question that the lesson answers, in a reader's words. */
  readonly question: BothWords
  readonly summary: BothWords
  readonly scenario: ScenarioDocument
  /** Hidden lanes, and groups folded into one lane, so that the relevant lanes are next to each other. */
  readonly view?: {
    readonly hidden?: readonly string[]
    readonly folded?: Readonly<Record<string, boolean>>
    /** Absent for the detailed diagram. */
    readonly figure?: 'overview'
    /** Labels of the arrows, in place of the user's setting. */
    readonly dialect?: 'driver' | 'http'
  }
  /** The record at which the first step stops; absent for the start of the run. */
  readonly opensAt?: LessonEvent
  /** Steps in order. The last one has no goal: free play. */
  readonly steps: readonly LessonStep[]
  /**
   * Numbers (1 to 10) of the misconceptions that the lesson addresses. Source:
   * docs/reference/mesos.md#misconceptions.
   */
  readonly faces: readonly number[]
}
