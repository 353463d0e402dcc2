/** A lesson as plain JSON: a scenario, and parts that each stop at a moment of its run. See docs/lesson-format.md. */
import type { ActionKeys, ActionName } from '../actions/actions.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { Depth, RecordType } from '../trace/records.ts'
import type { Goal } from './goal.ts'
import type { LessonText } from './text.ts'

/**
 * The first matching record after the previous part and its task. `where` has values at dotted paths of the record. A
 * text that ends in `*` matches any text with that beginning; a `*` in a path matches any entry of a list.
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

/** Virtual time after the previous part, or after its task was done. */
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
 * What a part points at. An id that ends in `*` matches any id with that beginning.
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

/** A part inherits each absent key from the part before it, and the first part from the lesson. */
export interface LessonView {
  /** If no part up to this one names a figure, the page keeps its own. */
  readonly figure?: 'overview' | 'sequence' | 'concept'
  readonly depth?: Depth
  /** Labels of the arrows; default: the user's setting. */
  readonly dialect?: 'figure' | 'driver' | 'http'
  readonly scale?: 'gaps' | 'true' | 'order'
  /** Whose rows the diagram shows; null: at the two detailed depths, the first instance of each section. */
  readonly follow?:
    | { readonly kind: 'all' }
    | { readonly kind: 'app'; readonly owner: { readonly framework: string; readonly app: string | null } }
    | { readonly kind: 'instance'; readonly id: string }
    | null
  /** Ids of hidden lanes. */
  readonly hidden?: readonly string[]
  /** By group: whether it is folded into one lane. */
  readonly folded?: Readonly<Record<string, boolean>>
}

/** A scenario's action without its time: it is added at the cursor. */
export type LessonAction = { [A in ActionName]: { readonly do: A } & ActionKeys[A] }[ActionName]

export interface Answer extends HasSubjects {
  readonly text: LessonText
  /** If no answer of a question has this key, the answers are options, none right or wrong. */
  readonly correct?: boolean
  /** Shown as soon as the answer is chosen. */
  readonly explanation?: LessonText
  /** Performed on a new branch when the answer is chosen. */
  readonly actions?: readonly LessonAction[]
  /** Where the run then stops. */
  readonly moment?: RecordPattern | DelayMoment
}

export interface Question {
  readonly text: LessonText
  /** Absent for an open question. */
  readonly answers?: readonly Answer[]
  /** Shown after any answer; for an open question, on request. */
  readonly explanation?: LessonText
}

/** One action for the learner to perform. The lesson waits for it. */
export interface Task {
  readonly text: LessonText
  /** Where to find the action on the page; `{act}` is replaced by the action's menu label. */
  readonly hint?: LessonText
  /** The task is done when an action of the same kind as the solution causes this record. */
  readonly event: RecordPattern
  /** Performed by "Do it for me". */
  readonly solution: LessonAction
}

/** A picture from a storyboard (the older lesson format): SVG, deflated and base64url-encoded. */
export interface StoredPicture {
  readonly z: string
  readonly width: number
  readonly height: number
}

export interface Part extends HasSubjects {
  /** Default: the moment of the previous part, or the start of the run. */
  readonly moment?: Moment
  readonly view?: LessonView
  readonly title?: LessonText
  /** May contain placeholders for values of the run, such as `{time}` or `{share:dev}`. */
  readonly text?: LessonText
  readonly question?: Question
  readonly task?: Task
  /** An outcome that the simulator judges, however the learner reaches it. It does not block Next. */
  readonly goal?: Goal
  /** For the presenter. */
  readonly notes?: LessonText
  /** Printed instead of a new picture of the moment. */
  readonly picture?: StoredPicture
}

export interface LessonDocument {
  readonly version: 1
  /** Marks the JSON as a lesson, and not a scenario. */
  readonly kind: 'lesson'
  /** Progress is saved only for built-in ids. */
  readonly id?: string
  readonly title: LessonText
  /** The question that the lesson answers, or the symptom of a challenge. */
  readonly subtitle?: LessonText
  readonly summary?: LessonText
  /** A scenario, or the id of a built-in one. */
  readonly scenario: ScenarioDocument | string
  readonly view?: LessonView
  readonly parts: readonly Part[]
  /** Questions for the handout. */
  readonly review?: readonly Question[]
  readonly difficulty?: 'easy' | 'medium' | 'hard'
  /** Public reports that the lesson is based on, as text. */
  readonly sources?: readonly string[]
}

/** A lesson whose scenario is loaded. */
export interface Lesson extends LessonDocument {
  readonly scenario: ScenarioDocument
}

/** Whether a part or an answer has a subject of one of these kinds. */
export function hasSubjectKind(partOrAnswer: HasSubjects | undefined, ...kinds: Subject['kind'][]): boolean {
  return subjectsOf(partOrAnswer).some(({ kind }) => kinds.includes(kind))
}
