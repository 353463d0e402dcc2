/**
 * Shape of a lesson document, for its types, parser and JSON Schema. `checks.ts` has the rules that span keys.
 * A lesson is a list of parts. Each part pauses a simulated run at a moment, and explains it or asks something.
 * In `text(noun, maxLength)`, the noun names the value in error messages. A list's second argument is its maximum length.
 */
import type { ScenarioDocument } from '../scenario/document.ts'
import { localText } from '../scenario/leaves.ts'
import {
  boolean,
  choice,
  constant,
  anyObject,
  textOr,
  list,
  nonEmptyList,
  map,
  optional,
  ms,
  required,
  nullable,
  number,
  object,
  text,
  tagged,
  typedAs,
  integer,
} from '../scenario/shape.ts'
import { type Depth, RECORD_TYPES } from '../trace/records.ts'
import type { DelayMoment, LessonAction, Moment, RecordPattern, Subject } from './document.ts'
import { GOAL } from './goalShape.ts'
import { LESSON_LIMITS as MAX } from './limits.ts'

const TITLE = localText('title', MAX.title)
const TEXT = localText('text', MAX.text)
const NAME = text('name', 300)

/** A pattern matches trace records. A moment is a pattern, a delay, a time or a record's index (`ordinal`). */
const PATTERN_KEYS = { where: optional(anyObject()), fromMs: optional(ms()), nth: optional(integer(1, 10_000)) }
const PATTERN = typedAs<RecordPattern>(object({ type: required(choice(...RECORD_TYPES)), ...PATTERN_KEYS }))
/** A moment that is searched from the previous one on. */
const RELATIVE_MOMENT_KEYS = { type: optional(choice(...RECORD_TYPES)), ...PATTERN_KEYS, afterMs: optional(ms()) }
const BEFORE_FIRST_RECORD = -1
const MOMENT = object({
  ...RELATIVE_MOMENT_KEYS,
  atMs: optional(ms()),
  ordinal: optional(integer(BEFORE_FIRST_RECORD)),
  name: optional(NAME),
})

/** A subject is something that a part highlights. These kinds need only an id. */
const NAMED_SUBJECTS = ['task', 'agent', 'app', 'share', 'lane', 'state', 'track', 'bar'] as const
const id = required(NAME)
const SUBJECT = typedAs<Subject>(
  tagged('kind', {
    row: { ordinal: optional(integer()), match: optional(PATTERN) },
    chart: { id, state: optional(NAME) },
    ...Object.fromEntries(NAMED_SUBJECTS.map((kind) => [kind, { id }])),
  }),
)

const SUBJECT_KEYS = { subject: optional(SUBJECT), subjects: optional(list(SUBJECT, MAX.subjects)) }

const owner = required(object({ framework: required(NAME), app: required(nullable(NAME)) }))
const FOLLOW = tagged('kind', { all: {}, app: { owner }, instance: { id } })

/** A part inherits each absent key from the part before it, and the first part from the lesson. */
export const VIEW = object({
  /** If no part up to this one names a figure, the page keeps its own. */
  figure: optional(choice('overview', 'sequence', 'concept')),
  /** Level of detail, from the lowest. */
  depth: optional(typedAs<Depth>(integer(1, 3))),
  /** Labels of the arrows; default: the user's setting. */
  dialect: optional(choice('figure', 'driver', 'http')),
  scale: optional(choice('gaps', 'true', 'order')),
  /** Whose rows the diagram shows; null: at the two detailed depths, the first instance of each section. */
  follow: optional(nullable(FOLLOW)),
  /** Ids of hidden lanes. */
  hidden: optional(list(NAME)),
  /** By group: whether it is folded into one lane. */
  folded: optional(map(NAME, boolean())),
})

const ACTION = typedAs<LessonAction>(anyObject({ requires: ['do'] }))

export const ANSWER = object({
  text: required(TITLE),
  /** If no answer of a question has this key, the answers are options, none right or wrong. */
  correct: optional(boolean()),
  /** Shown as soon as the answer is chosen. */
  explanation: optional(TEXT),
  /** Performed on a new branch when the answer is chosen. */
  actions: optional(list(ACTION, MAX.actions)),
  /** Where the run then stops. */
  moment: optional(typedAs<RecordPattern | DelayMoment>(object(RELATIVE_MOMENT_KEYS))),
  ...SUBJECT_KEYS,
})

export const QUESTION = object({
  text: required(TEXT),
  /** Absent for an open question. */
  answers: optional(list(ANSWER, MAX.answers)),
  /** Shown after any answer; for an open question, on request. */
  explanation: optional(TEXT),
})

/** One action for the learner to perform. The lesson waits for it. */
export const TASK = object({
  text: required(TITLE),
  /** Where to find the action on the page; `{act}` is replaced by the action's menu label. */
  hint: optional(TEXT),
  /** The task is done when an action of the same kind as the solution causes this record. */
  event: required(PATTERN),
  /** Performed by "Do it for me". */
  solution: required(ACTION),
})

/** A picture from a storyboard (the older lesson format). */
export const PICTURE = object({
  /** SVG, deflated and base64url-encoded. */
  z: required(text('text', MAX.picture)),
  width: required(number()),
  height: required(number()),
})

export const PART = object({
  /** Default: the moment of the previous part, or the start of the run. */
  moment: optional(typedAs<Moment>(MOMENT)),
  view: optional(VIEW),
  ...SUBJECT_KEYS,
  title: optional(TITLE),
  /** May contain placeholders for values of the run, such as `{time}` or `{share:dev}`. */
  text: optional(TEXT),
  question: optional(QUESTION),
  task: optional(TASK),
  /** An outcome that the simulator judges, however the learner reaches it. It does not block Next. */
  goal: optional(GOAL),
  /** For the presenter. */
  notes: optional(TEXT),
  /** Printed instead of a new picture of the moment. */
  picture: optional(PICTURE),
})

export const LESSON = object({
  version: required(constant(1)),
  /** Marks the JSON as a lesson, and not a scenario. */
  kind: required(constant('lesson')),
  /** Progress is saved only for built-in ids. */
  id: optional(text('id', 100)),
  title: required(TITLE),
  /** The question that the lesson answers, or the symptom of a challenge. */
  subtitle: optional(TITLE),
  summary: optional(TEXT),
  /** A scenario, or the id of a built-in one. */
  scenario: required(textOr(text('id', 100), typedAs<ScenarioDocument>(anyObject()))),
  view: optional(VIEW),
  parts: required(nonEmptyList(PART, MAX.parts)),
  /** Questions for the handout. */
  review: optional(list(QUESTION, MAX.review)),
  difficulty: optional(choice('easy', 'medium', 'hard')),
  /** Public reports that the lesson is based on, as text. */
  sources: optional(list(NAME, MAX.sources)),
})

/**
 * Shapes that the schema writes once, and refers to by these names.
 * @internal
 */
export const SHARED_SHAPES = { title: TITLE, text: TEXT, view: VIEW, subject: SUBJECT, question: QUESTION, goal: GOAL }
