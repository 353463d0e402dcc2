/** The schema of a challenge's goal (see goal.ts). The lesson parser and the JSON Schema are both built from it. */
import { ACTION_NAMES } from '../actions/actions.ts'
import type { PatchOperation } from '../patch.ts'
import { nonEmptyText } from '../scenario/leaves.ts'
import {
  boolean,
  choice,
  constant,
  anyObject,
  textOr,
  type Key,
  list,
  nonEmptyList,
  optional,
  ms,
  required,
  object,
  type ObjectSpec,
  type Shape,
  text,
  variants,
  integer,
} from '../scenario/shape.ts'
import { APP_SETTINGS, type Goal, type GoalCondition, type GoalRule, SHORTCUTS } from './goal.ts'

/** Maximum numbers of conditions or rules (`items`), of hints, and of characters in a text. */
export const GOAL_LIMITS = { items: 10, hints: 5, text: 600 } as const
const MAX_OPERATIONS = 100

type KeysByKind<T extends { readonly kind: string }> = {
  readonly [One in T as One['kind']]: { readonly [K in Exclude<keyof One, 'kind'>]-?: Key<One[K]> }
}

/** Builds the schema of a union that is discriminated by `kind`, from the other keys of each kind. */
function byKind<T extends { readonly kind: string }>(table: KeysByKind<T>): Shape<T> {
  const entries = Object.entries<Readonly<Record<string, Key<unknown>>>>(table)
  const specs = entries.map(([kind, keys]): [string, ObjectSpec] => [
    kind,
    object({ kind: required(constant(kind)), ...keys }),
  ])
  return variants<T>('kind', Object.fromEntries(specs))
}

const app = nonEmptyText('appId')
const count = required(integer(0, 1_000_000))
const byMs = optional(ms())
const fromMs = optional(ms())

const CONDITION = byKind<GoalCondition>({
  instances: { app: required(app), count, byMs },
  deployed: { app: required(app), byMs },
  tasks: { framework: required(nonEmptyText('frameworkId')), count, exactly: optional(boolean()), byMs },
  drained: { agent: required(nonEmptyText('agentId')), byMs },
  available: { app: required(app), count, fromMs },
  noFailures: { app: optional(app), fromMs },
  noKills: { app: optional(app), fromMs },
  declines: { count, fromMs },
})

const RULE = byKind<GoalRule>({
  noNewAgents: {},
  keepSetting: { app: required(app), setting: required(choice(...APP_SETTINGS)) },
  keepQuotas: {},
  noAction: { action: required(choice(...ACTION_NAMES)) },
})

const sentence = text('text', GOAL_LIMITS.text)
const TEXT = textOr(sentence, object({ en: required(sentence), zh: required(sentence) }))

/** A JSON Patch operation. Whether it applies is checked only when the solution is shown. */
const OPERATION = anyObject({ requires: ['op', 'path'] }) as Shape<PatchOperation>

export const GOAL = object({
  conditions: required(nonEmptyList(CONDITION, GOAL_LIMITS.items)),
  rules: optional(list(RULE, GOAL_LIMITS.items)),
  allow: optional(list(choice(...SHORTCUTS), SHORTCUTS.length)),
  hints: optional(list(TEXT, GOAL_LIMITS.hints)),
  cause: optional(TEXT),
  solution: optional(object({ text: required(TEXT), change: required(nonEmptyList(OPERATION, MAX_OPERATIONS)) })),
}) as Shape<Goal>
