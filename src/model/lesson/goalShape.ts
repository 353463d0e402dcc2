/** The schema of a challenge's goal (see goal.ts). Its types, the parser and the JSON Schema are built from it. */
import { ACTION_NAMES } from '../actions/actions.ts'
import type { PatchOperation } from '../patch.ts'
import { localText, nonEmptyText } from '../scenario/leaves.ts'
import {
  boolean,
  choice,
  anyObject,
  list,
  nonEmptyList,
  optional,
  ms,
  required,
  object,
  tagged,
  typedAs,
  integer,
} from '../scenario/shape.ts'
import { APP_SETTINGS, type Goal, SHORTCUTS } from './goal.ts'

/** Maximum numbers of conditions or rules (`items`), of hints, and of characters in a text. */
export const GOAL_LIMITS = { items: 10, hints: 5, text: 600 } as const
const MAX_OPERATIONS = 100

const app = nonEmptyText('appId')
const count = required(integer(0, 1_000_000))
/** Deadline of a state that the run must reach and then keep. */
const byMs = optional(ms())
/** The time from which something must hold. Default: the start, or for `available` the time when it first holds. */
const fromMs = optional(ms())

const CONDITION = tagged('kind', {
  /** At least `count` instances of the app's newest version run and have passed their checks. */
  instances: { app: required(app), count, byMs },
  /** The app exists, and no deployment of it is in progress. */
  deployed: { app: required(app), byMs },
  /**
   * At least `count` tasks of the framework run, or with `exactly` just that many. If the lesson's own jobs have enough
   * tasks, only those count: five large tasks that wait cannot be replaced by submitting five small ones.
   */
  tasks: { framework: required(nonEmptyText('frameworkId')), count, exactly: optional(boolean()), byMs },
  /** No task runs on the agent. */
  drained: { agent: required(nonEmptyText('agentId')), byMs },
  /** The app never has fewer than `count` instances, of any version, that run and pass their checks. */
  available: { app: required(app), count, fromMs },
  /** No task of the app, or of the whole cluster, fails or is lost. */
  noFailures: { app: optional(app), fromMs },
  /** No task of the app, or of the whole cluster, is killed. */
  noKills: { app: optional(app), fromMs },
  /** All frameworks together decline at most `count` offers in any minute. */
  declines: { count, fromMs },
})

const RULE = tagged('kind', {
  /** No agent is added or given more CPUs, memory, disk or GPUs. */
  noNewAgents: {},
  keepSetting: { app: required(app), setting: required(choice(...APP_SETTINGS)) },
  /** No quota is changed. */
  keepQuotas: {},
  /** The values that the learner sets stay within `VALUE_LIMITS`. */
  realisticValues: {},
  /** The learner adds no action of this kind. */
  noAction: { action: required(choice(...ACTION_NAMES)) },
})

const TEXT = localText('text', GOAL_LIMITS.text)

/** A JSON Patch operation on the lesson's scenario. Whether it applies is checked only when the solution is shown. */
const OPERATION = typedAs<PatchOperation>(anyObject({ requires: ['op', 'path'] }))

export const GOAL_KEYS = {
  conditions: required(nonEmptyList(CONDITION, GOAL_LIMITS.items)),
  rules: optional(list(RULE, GOAL_LIMITS.items)),
  allow: optional(list(choice(...SHORTCUTS), SHORTCUTS.length)), // Permitted cheats, such as deleting an app.
  /** Revealed one at a time, then `cause`, then `solution`. */
  hints: optional(list(TEXT, GOAL_LIMITS.hints)),
  /** The root cause. */
  cause: optional(TEXT),
  solution: optional(object({ text: required(TEXT), change: required(nonEmptyList(OPERATION, MAX_OPERATIONS)) })),
}

export const GOAL = typedAs<Goal>(object(GOAL_KEYS))
