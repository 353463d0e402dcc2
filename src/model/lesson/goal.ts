/**
 * A goal of a lesson as plain JSON: conditions on the simulated result, rules for what the learner may change, and
 * the help that the page reveals step by step. Times are virtual milliseconds since the start of the run.
 */
import type { PatchOperation } from '../patch.ts'
import type { LocalText } from '../scenario/settings.ts'

/** A state that the run must reach and then keep. Without `byMs` it may be reached at any time. */
interface Deadline {
  readonly byMs?: number
}

/** Something that must hold all the time from `fromMs` on; without it, from the start of the run. */
interface Period {
  readonly fromMs?: number
}

export type GoalCondition =
  /** At least `count` instances of the app's newest version run and have passed their checks. */
  | ({ readonly kind: 'instances'; readonly app: string; readonly count: number } & Deadline)
  /** The app exists, and no deployment of it is in progress. */
  | ({ readonly kind: 'deployed'; readonly app: string } & Deadline)
  /** At least `count` tasks of the framework run, or with `exactly` no more than that either. */
  | ({
      readonly kind: 'tasks'
      readonly framework: string
      readonly count: number
      readonly exactly?: boolean
    } & Deadline)
  /** No task runs on the agent. */
  | ({ readonly kind: 'drained'; readonly agent: string } & Deadline)
  /** The app never has fewer than `count` running instances, of any version. */
  | ({ readonly kind: 'available'; readonly app: string; readonly count: number } & Period)
  /** No task of the app, or of the whole cluster, fails or is lost. */
  | ({ readonly kind: 'noFailures'; readonly app?: string } & Period)
  /** No task of the app, or of the whole cluster, is killed. */
  | ({ readonly kind: 'noKills'; readonly app?: string } & Period)
  /** All frameworks together decline at most `count` offers in any minute. */
  | ({ readonly kind: 'declines'; readonly count: number } & Period)

/** Groups of an app's settings that a rule can protect. `size`: CPUs, memory, disk and GPUs may grow but not shrink. */
export const APP_SETTINGS = ['size', 'healthChecks', 'readinessChecks', 'constraints', 'container'] as const
export type AppSetting = (typeof APP_SETTINGS)[number]

export type GoalRule =
  /** No agent is added or given more resources. */
  | { readonly kind: 'noNewAgents' }
  /** The app keeps this group of settings. Checks may be tuned but not removed. */
  | { readonly kind: 'keepSetting'; readonly app: string; readonly setting: AppSetting }
  /** No quota is changed. */
  | { readonly kind: 'keepQuotas' }

/**
 * Shortcuts that never count unless the goal allows them. `editEvents`: removing or changing the scenario's own
 * events, or the conditions of its network and agents. `removeWork`: deleting or scaling down an app, or removing a
 * framework or its tasks.
 */
export const SHORTCUTS = ['editEvents', 'removeWork'] as const
export type Shortcut = (typeof SHORTCUTS)[number]

export interface GoalSolution {
  readonly text: LocalText
  /** JSON Patch on the lesson's scenario. */
  readonly change: readonly PatchOperation[]
}

export interface Goal {
  /** At least one. */
  readonly conditions: readonly GoalCondition[]
  readonly rules?: readonly GoalRule[]
  readonly allow?: readonly Shortcut[]
  /** Revealed one at a time, then `cause`, then `solution`. */
  readonly hints?: readonly LocalText[]
  /** The root cause. */
  readonly cause?: LocalText
  readonly solution?: GoalSolution
}
