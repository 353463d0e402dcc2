/** A lesson as plain JSON: a scenario, and parts that each stop at a moment of its run. See docs/lesson-format.md. */
import type { ActionKeys, ActionName } from '../actions/actions.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { Written } from '../scenario/shape.ts'
import type { RecordType } from '../trace/records.ts'
import type { ANSWER, LESSON, PART, PICTURE, QUESTION, TASK, VIEW } from './shape.ts'

/**
 * The first matching record after the previous part and its exercise. `where` maps dotted paths in the record to
 * their values. A value that ends in `*` matches by prefix; a `*` in a path matches any entry of a list.
 */
export interface RecordPattern {
  readonly type: RecordType
  readonly where?: Readonly<Record<string, string | number | boolean | null>>
  /** Records before this virtual time do not count. */
  readonly fromMs?: number
  /** Number of the match, from 1. */
  readonly nth?: number
}

/** The last record at or before a virtual time. */
export interface TimeMoment {
  readonly atMs: number
}

/** Virtual time after the previous part, or after its exercise was done. */
export interface DelayMoment {
  readonly afterMs: number
}

/** A record by its index in the trace; -1 is the start. `atMs` and `name` find it if the run replays differently. */
export interface OrdinalMoment {
  readonly ordinal: number
  readonly atMs?: number
  readonly name?: string
}

export type Moment = RecordPattern | TimeMoment | DelayMoment | OrdinalMoment

/**
 * What a part highlights. The sequence diagram has a row per event and a lane per component. An id may end in `*`.
 * - `row`: the row of the record `ordinal`, or of the newest record that fits `match`; without either, of the moment.
 * - `share`: a framework's dominant share. `lane`: a lane's head. `state`: a machine's current state, on its lifeline.
 * - `track`: the timeline's track of a workload or component, or `shares` or `actions`. `bar`: a task's bars there.
 * - `chart`: a state in the chart of a machine; without `state`, the current one.
 */
export type Subject =
  | { readonly kind: 'row'; readonly ordinal?: number; readonly match?: RecordPattern }
  | { readonly kind: 'task' | 'agent' | 'app' | 'share' | 'lane' | 'state' | 'track' | 'bar'; readonly id: string }
  | { readonly kind: 'chart'; readonly id: string; readonly state?: string }

/** What a part or an answer points at: `subject`, then all of `subjects`. Default: the row of the moment. */
export interface HasSubjects {
  readonly subject?: Subject | undefined
  readonly subjects?: readonly Subject[] | undefined
}

export function subjectsOf({ subject, subjects = [] }: HasSubjects = {}): readonly Subject[] {
  if (subject) return [subject, ...subjects]
  return subjects.length > 0 ? subjects : [{ kind: 'row' }]
}

/** A scenario's action without its time: it is added at the cursor. */
export type LessonAction = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

// `Written` is the JSON that a schema accepts. The schemas in `shape.ts` explain their keys.
export type LessonView = Written<typeof VIEW>
export type Answer = Written<typeof ANSWER>
export type Question = Written<typeof QUESTION>
export type Task = Written<typeof TASK> // An exercise for the learner, not a Mesos task.
export type StoredPicture = Written<typeof PICTURE>
export type Part = Written<typeof PART>
export type LessonDocument = Written<typeof LESSON>

/** A lesson whose scenario is loaded. */
export interface Lesson extends LessonDocument {
  readonly scenario: ScenarioDocument
}

/** Whether a part or an answer has a subject of one of these kinds. */
export function hasSubjectKind(partOrAnswer: HasSubjects | undefined, ...kinds: Subject['kind'][]): boolean {
  return subjectsOf(partOrAnswer).some(({ kind }) => kinds.includes(kind))
}
