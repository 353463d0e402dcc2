/**
 * The goal of a lesson's part as plain JSON: conditions on the simulated result, and rules for what the learner may
 * change. Times are virtual milliseconds since the start of the run. `features/lessons/analysis` judges a run against it.
 */
import type { WrittenKeys } from '../scenario/shape.ts'
import type { GOAL_KEYS } from './goalShape.ts'

/** A goal's target state must hold this long after it is reached, and after the scenario's last event. */
export const HOLD_MS = 180_000
/** Without a deadline, a state must be reached this long after the last event at the latest. */
export const SETTLE_MS = 300_000

/**
 * Settings of an app that a rule can protect. `size`: CPUs, memory, disk and GPUs may grow but not shrink.
 * `ports`, `healthChecks` and `readinessChecks` may be tuned but not removed;
 * `exactHealthChecks` and `constraints` stay the same.
 */
export const APP_SETTINGS = [
  'size',
  'ports',
  'healthChecks',
  'exactHealthChecks',
  'readinessChecks',
  'constraints',
] as const
export type AppSetting = (typeof APP_SETTINGS)[number]

/**
 * Ways to cheat, which fail a goal unless it allows them. `editEvents`: removing or changing the scenario's own
 * events, its delays, or the programs of its apps, or adding a fault. `removeWork`: deleting or scaling down an app, or
 * removing a framework or its tasks.
 */
export const SHORTCUTS = ['editEvents', 'removeWork'] as const
export type Shortcut = (typeof SHORTCUTS)[number]

/** The ranges that the rule `realisticValues` allows. A percentage is relative to the lesson's own value. */
export const VALUE_LIMITS = {
  appSize: { unit: 'percent', min: 25 },
  instances: { unit: 'percent', max: 1000 },
  healthCheck: { unit: 'ms', max: 300_000 },
  agentCpus: { unit: 'count', max: 256 },
  pingTimeout: { unit: 'ms', min: 5000 },
  offerTimeout: { unit: 'ms', min: 1000 },
  allocationInterval: { unit: 'ms', min: 50, max: 30_000 },
  declineFilter: { unit: 'ms', min: 1000, max: 7 * 86_400_000 },
  failoverTimeout: { unit: 'ms', max: 30 * 86_400_000 },
  registrationTimeout: { unit: 'ms', max: 3_600_000 },
} as const satisfies Record<string, ValueLimit>
export type LimitName = keyof typeof VALUE_LIMITS
export const LIMIT_NAMES = Object.keys(VALUE_LIMITS) as readonly LimitName[]

export interface ValueLimit {
  readonly unit: 'percent' | 'ms' | 'count'
  readonly min?: number
  readonly max?: number
}

/** `goalShape.ts` explains each kind of condition and rule. */
export type Goal = WrittenKeys<typeof GOAL_KEYS>
export type GoalCondition = Goal['conditions'][number]
export type GoalRule = NonNullable<Goal['rules']>[number]
export type GoalSolution = NonNullable<Goal['solution']>

/** One line of a goal's checklist. */
export type GoalItem = GoalCondition | GoalRule | { readonly kind: Shortcut }

/** Everything that is judged: the conditions, then the rules, then the shortcuts that are not allowed. */
export function goalItems({ conditions, rules = [], allow = [] }: Goal): readonly GoalItem[] {
  return [...conditions, ...rules, ...SHORTCUTS.filter((kind) => !allow.includes(kind)).map((kind) => ({ kind }))]
}

/** Why an item is met or not; each kind has a sentence on the page. */
export type Finding =
  /** The state holds from `atMs` on, in time or too late. */
  | { readonly is: 'reached' | 'late'; readonly atMs: number }
  /** The state stops holding at `atMs`. It later returns for good (`interrupted`), or does not (`relapsed`). */
  | { readonly is: 'interrupted' | 'relapsed'; readonly atMs: number }
  /** The state is never reached. The final count is of all tasks, of the lesson's own, or of the newest version. */
  | { readonly is: 'count' | 'ownCount' | 'newCount'; readonly count: number }
  /** A task fails or is killed. */
  | { readonly is: 'failed' | 'killed'; readonly atMs: number }
  /** The available instances drop to `count`, or `count` offers are declined in a minute. */
  | { readonly is: 'dropped' | 'declined'; readonly count: number; readonly atMs: number }
  /** The learner has changed an `event` of the scenario, or `used` a forbidden action. */
  | { readonly is: 'event' | 'used'; readonly atMs: number }
  /** The named app, agent, framework or setting is not in the run, or the learner has done this to it. */
  | { readonly is: 'missing' | 'added' | 'changed' | 'removed' | 'shrunk'; readonly name: string }
  /** The learner has changed the app's `program`, or left it `unguarded` by setting `maxConsecutiveFailures` to 0. */
  | { readonly is: 'program' | 'unguarded'; readonly name: string }
  /** The learner has set a value outside of one of the `VALUE_LIMITS`. */
  | { readonly is: 'unrealistic'; readonly limit: LimitName; readonly value: number }

export interface ItemVerdict {
  readonly met: boolean
  readonly finding?: Finding
}

export interface Verdict {
  readonly solved: boolean
  /** In the order of `goalItems`. */
  readonly items: readonly ItemVerdict[]
}
