/**
 * The types of a lesson's JSON (docs/lesson-format.md). A lesson has a scenario and a list of parts (pages). Each part
 * pauses the simulated run at a `Moment`, and highlights a `Subject`. The run's trace is its log: a list of records,
 * whose indexes are called ordinals.
 */
import type { ActionKeys, ActionName } from '../actions/actions.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { Written } from '../scenario/shape.ts'
import type { RecordType } from '../trace/records.ts'
import type {
  ANSWER,
  CALLOUT,
  ENDING_CHOICE,
  LESSON,
  PART,
  PICTURE,
  QUESTION,
  REQUEST,
  RUNBOOK_ENTRY,
  TASK,
  VIEW,
} from './shape.ts'

// `Written` is the JSON that a schema accepts. The schemas in `shape.ts` explain their keys.
export type LessonView = Written<typeof VIEW>
export type Answer = Written<typeof ANSWER>
export type Question = Written<typeof QUESTION>
export type Task = Written<typeof TASK> // An exercise for the learner, not a Mesos task.
export type StoredPicture = Written<typeof PICTURE>
export type Callout = Written<typeof CALLOUT>
export type EndingChoice = Written<typeof ENDING_CHOICE>
export type LessonRequest = Written<typeof REQUEST>
export type RunbookEntry = Written<typeof RUNBOOK_ENTRY>
export type Part = Written<typeof PART>
export type LessonDocument = Written<typeof LESSON>

/** Marathon's reply to a `LessonRequest`. */
export interface LessonReply {
  readonly status: number
  /** Absent if the reply has no body. */
  readonly json?: unknown
  /** Whether `json` has only the request's `fields`. */
  readonly isExcerpt: boolean
}

/** A lesson whose scenario is loaded. */
export interface Lesson extends LessonDocument {
  readonly scenario: ScenarioDocument
}

export type Moment = RecordPattern | TimeMoment | DelayMoment | OrdinalMoment

/** The first match after the previous part and its exercise: `{ type: 'sent', where: { name: 'ACCEPT' } }`. */
export interface RecordPattern {
  readonly type: RecordType
  /** Values by dotted path. A value that ends in `*` matches by prefix. A `*` in a path matches any item of a list. */
  readonly where?: Readonly<Record<string, string | number | boolean | null>>
  /** Records before this virtual time do not count. */
  readonly fromMs?: number
  /** Takes a later match: 2 for the second. */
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

/** A record by its ordinal; -1 is the start of the run. */
export interface OrdinalMoment {
  readonly ordinal: number
  /** The record's time and name (such as `ACCEPT`), by which it is found again if its ordinal has changed. */
  readonly atMs?: number
  readonly name?: string
}

/** Something on the screen that a part highlights. An `id` that ends in `*` matches by prefix. */
export type Subject =
  /** The sequence diagram's row of one record: `ordinal`, the newest `match`, or by default the part's moment. */
  | { readonly kind: 'row'; readonly ordinal?: number; readonly match?: RecordPattern }
  | { readonly kind: SubjectKindWithId; readonly id: string }
  /** A state in the chart of the state machine `id`; by default, its current state. */
  | { readonly kind: 'chart'; readonly id: string; readonly state?: string }

type SubjectKindWithId =
  | 'task'
  | 'agent'
  | 'app'
  | 'share' // A framework's dominant share.
  | 'lane' // The head of a component's column in the sequence diagram.
  | 'state' // The component's current state, shown in that column.
  | 'machines' // A machine's line among all state machines of its instance. The id `*` highlights no line.
  | 'beliefs' // "Who knows what" about the newest task of an app, or on an agent.
  | 'track' // A row of the timeline. Its id is that of a workload or component, or `shares` or `actions`.
  | 'bar' // A task's bars in the timeline.

/** A part, or an answer to its quiz. Both keys may be used; without any, the row of the moment is highlighted. */
export interface HasSubjects {
  readonly subject?: Subject | undefined
  readonly subjects?: readonly Subject[] | undefined
}

export function subjectsOf({ subject, subjects = [] }: HasSubjects = {}): readonly Subject[] {
  if (subject) return [subject, ...subjects]
  return subjects.length > 0 ? subjects : [{ kind: 'row' }]
}

type ResultKeys = { readonly [K in 'showsResult' | 'showsIncident']?: boolean | undefined }

export function showsResultDiagram({ showsResult, showsIncident }: ResultKeys): boolean {
  return showsResult === true && showsIncident === true
}

/** What a part highlights. A result's diagram has no current row, so there the default subject is the whole diagram. */
export function highlightedSubjectsOf(part: HasSubjects & ResultKeys): readonly Subject[] {
  const subjects = subjectsOf(part)
  if (!showsResultDiagram(part)) return subjects
  return subjects.filter((one) => one.kind !== 'row' || (one.match ?? one.ordinal) !== undefined)
}

/** A scenario's action without its time: it is performed at the current playback position. */
export type LessonAction = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

/** Whether a part or an answer has a subject of one of these kinds. */
export function hasSubjectKind(partOrAnswer: HasSubjects | undefined, ...kinds: Subject['kind'][]): boolean {
  return subjectsOf(partOrAnswer).some(({ kind }) => kinds.includes(kind))
}

/** Whether a closing page follows the last part. */
export function hasEnding({ takeaways = [], runbook, next, parts }: Lesson): boolean {
  return (
    takeaways.length > 0 ||
    runbook !== undefined ||
    next !== undefined ||
    parts.some(({ question }) => question?.predicts || question?.answers?.length)
  )
}

/** Whether an action comes from the lesson's scenario and not from the user. */
export function isScripted({ scenario }: Lesson, action: { readonly atMs: number; readonly do: string }): boolean {
  return (scenario.actions ?? []).some((scripted) => scripted.atMs === action.atMs && scripted.do === action.do)
}
