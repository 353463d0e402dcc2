/** Shape of a goal, for the lesson's parser and its JSON Schema. */
import { ACTION_NAMES } from '../actions/actions.ts'
import type { PatchOperation } from '../patch.ts'
import { someText } from '../scenario/leaves.ts'
import {
  boolean,
  choice,
  constant,
  document,
  either,
  type Key,
  list,
  may,
  ms,
  must,
  object,
  type ObjectSpec,
  type Shape,
  text,
  variants,
  whole,
} from '../scenario/shape.ts'
import { APP_SETTINGS, type Goal, type GoalCondition, type GoalRule, SHORTCUTS } from './goal.ts'

/** `items`: conditions, and rules. `text`: characters. */
export const GOAL_LIMITS = { items: 10, hints: 5, text: 600 } as const
const MAX_OPERATIONS = 100

type KeysByKind<T extends { readonly kind: string }> = {
  readonly [One in T as One['kind']]: { readonly [K in Exclude<keyof One, 'kind'>]-?: Key<One[K]> }
}

function byKind<T extends { readonly kind: string }>(table: KeysByKind<T>): Shape<T> {
  const entries = Object.entries<Readonly<Record<string, Key<unknown>>>>(table)
  const specs = entries.map(([kind, keys]): [string, ObjectSpec] => [
    kind,
    object({ kind: must(constant(kind)), ...keys }),
  ])
  return variants<T>('kind', Object.fromEntries(specs))
}

const app = someText('appId')
const count = must(whole(0, 1_000_000))
const byMs = may(ms())
const fromMs = may(ms())

const CONDITION = byKind<GoalCondition>({
  instances: { app: must(app), count, byMs },
  deployed: { app: must(app), byMs },
  tasks: { framework: must(someText('frameworkId')), count, exactly: may(boolean()), byMs },
  drained: { agent: must(someText('agentId')), byMs },
  available: { app: must(app), count, fromMs },
  noFailures: { app: may(app), fromMs },
  noKills: { app: may(app), fromMs },
  declines: { count, fromMs },
})

const RULE = byKind<GoalRule>({
  noNewAgents: {},
  keepSetting: { app: must(app), setting: must(choice(...APP_SETTINGS)) },
  keepQuotas: {},
  noAction: { action: must(choice(...ACTION_NAMES)) },
})

const sentence = text('text', GOAL_LIMITS.text)
const TEXT = either(sentence, object({ en: must(sentence), zh: must(sentence) }))

/** An operation that does not apply is reported when the solution is shown. */
const OPERATION = document('op', 'path') as Shape<PatchOperation>

export const GOAL = object({
  conditions: must(list(CONDITION, GOAL_LIMITS.items, 1)),
  rules: may(list(RULE, GOAL_LIMITS.items)),
  allow: may(list(choice(...SHORTCUTS), SHORTCUTS.length)),
  hints: may(list(TEXT, GOAL_LIMITS.hints)),
  cause: may(TEXT),
  solution: may(object({ text: must(TEXT), change: must(list(OPERATION, MAX_OPERATIONS, 1)) })),
}) as Shape<Goal>
