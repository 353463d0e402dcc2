/**
 * Shape of a lesson document, for the parser and the JSON Schema. `checks.ts` has the rules that span keys.
 * In `text(noun, maxLength)`, the noun names the value in error messages. A list's second argument is its maximum length.
 */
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
  variants,
  integer,
} from '../scenario/shape.ts'
import { RECORD_TYPES } from '../trace/records.ts'
import { GOAL } from './goalShape.ts'
import { LESSON_LIMITS as MAX } from './limits.ts'

function localized(what: 'title' | 'text') {
  const one = text(what, MAX[what])
  return textOr(one, object({ en: required(one), zh: required(one) }))
}

const TITLE = localized('title')
const TEXT = localized('text')
const NAME = text('name', 300)

/** A pattern matches trace records. A moment, where the run pauses, is a pattern, a delay, a time or an index. */
const PATTERN_KEYS = { where: optional(anyObject()), fromMs: optional(ms()), nth: optional(integer(1, 10_000)) }
const PATTERN = object({ type: required(choice(...RECORD_TYPES)), ...PATTERN_KEYS })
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
const SUBJECT = variants('kind', {
  row: object({ kind: required(constant('row')), ordinal: optional(integer()), match: optional(PATTERN) }),
  chart: object({ kind: required(constant('chart')), id: required(NAME), state: optional(NAME) }),
  ...Object.fromEntries(
    NAMED_SUBJECTS.map((kind) => [kind, object({ kind: required(constant(kind)), id: required(NAME) })]),
  ),
})

const SUBJECT_KEYS = { subject: optional(SUBJECT), subjects: optional(list(SUBJECT, MAX.subjects)) }

const FOLLOW = variants('kind', {
  all: object({ kind: required(constant('all')) }),
  app: object({
    kind: required(constant('app')),
    owner: required(object({ framework: required(NAME), app: required(nullable(NAME)) })),
  }),
  instance: object({ kind: required(constant('instance')), id: required(NAME) }),
})

const VIEW = object({
  figure: optional(choice('overview', 'sequence', 'concept')),
  depth: optional(integer(1, 3)),
  dialect: optional(choice('figure', 'driver', 'http')),
  scale: optional(choice('gaps', 'true', 'order')),
  follow: optional(nullable(FOLLOW)),
  hidden: optional(list(NAME)),
  folded: optional(map(NAME, boolean())),
})

const ACTION = anyObject({ requires: ['do'] })

const ANSWER = object({
  text: required(TITLE),
  correct: optional(boolean()),
  explanation: optional(TEXT),
  actions: optional(list(ACTION, MAX.actions)),
  moment: optional(object(RELATIVE_MOMENT_KEYS)),
  ...SUBJECT_KEYS,
})

const QUESTION = object({
  text: required(TEXT),
  answers: optional(list(ANSWER, MAX.answers)),
  explanation: optional(TEXT),
})
const TASK = object({
  text: required(TITLE),
  hint: optional(TEXT),
  event: required(PATTERN),
  solution: required(ACTION),
})
const PICTURE = object({
  /** SVG, deflated and base64url-encoded. */
  z: required(text('text', MAX.picture)),
  width: required(number()),
  height: required(number()),
})

const PART = object({
  moment: optional(MOMENT),
  view: optional(VIEW),
  ...SUBJECT_KEYS,
  title: optional(TITLE),
  text: optional(TEXT),
  question: optional(QUESTION),
  task: optional(TASK),
  goal: optional(GOAL),
  notes: optional(TEXT),
  picture: optional(PICTURE),
})

export const LESSON = object({
  version: required(constant(1)),
  kind: required(constant('lesson')),
  id: optional(text('id', 100)),
  title: required(TITLE),
  subtitle: optional(TITLE),
  summary: optional(TEXT),
  scenario: required(textOr(text('id', 100), anyObject())),
  view: optional(VIEW),
  parts: required(nonEmptyList(PART, MAX.parts)),
  review: optional(list(QUESTION, MAX.review)),
  difficulty: optional(choice('easy', 'medium', 'hard')),
  sources: optional(list(NAME, MAX.sources)),
})

/**
 * Shapes that the schema writes once, by their names there.
 * @internal
 */
export const SHARED_SHAPES = { title: TITLE, text: TEXT, view: VIEW, subject: SUBJECT, question: QUESTION, goal: GOAL }
