/** The question behind one row of What if, and its answer. Times are virtual ms. */
import type { ServiceFigures } from '#model/service.ts'
import type { SettingId } from '#model/settings/ids.ts'
import type { SettingTarget, SettingValue } from '#model/settings/types.ts'

export const MAX_TRIAL_RECORDS = 2_000_000

/** The app, pod or process that the rows are about, or all jobs of a batch framework, which then gives the id. */
export type Subject = Required<Pick<SettingTarget, 'framework' | 'role' | 'workload'>> & {
  /** Its id, with its framework if another one has the same id. */
  readonly name: string
}

export interface Trial {
  readonly setting: SettingId
  readonly target: Subject & SettingTarget
  readonly value: SettingValue
  readonly fromMs: number
  readonly toMs: number
  /** In a contest of short tasks, the split is the usual one from this time on. */
  readonly steadyFromMs: number | null
}

/** The subject's instances from `atMs` to the next step. The last three numbers are parts of `serving`. */
export interface TrackStep {
  readonly atMs: number
  readonly wanted: number
  readonly expected: number
  readonly serving: number
  readonly old: number
  readonly duplicates: number
  /** BCS processes that run, but are not yet reported as running. */
  readonly unreported: number
}

export interface Size {
  readonly cpus: number
  readonly mem: number
}

/** Equal instances on one agent. A null owner stands for all other workloads of a large cluster. */
export interface Blocks extends Size {
  readonly owner: { readonly framework: string; readonly app: string | null } | null
  readonly count: number
}

export interface Placement {
  readonly agentCount: number
  /** Many agents are added up to one. */
  readonly agents: readonly (Size & { readonly blocks: readonly Blocks[] })[]
  readonly free: Size
  /** The subject's instances that have no agent. */
  readonly waiting: number
  readonly teams: readonly { readonly framework: string; readonly tasks: number; readonly share: number }[]
}

/** For how long an app was down, degraded, below its instance count for any reason, and above it. */
export type ServiceTimes = Readonly<Record<'downMs' | 'shortMs' | 'incompleteMs' | 'surplusMs', number>>

/** What could make a row look better than its value is. */
export interface Circumstances {
  /** How many of the subject's instances each broken host held. */
  readonly hits: readonly { readonly agent: string; readonly instances: number }[]
  /** The instances that it lacked before the period. */
  readonly lackedBefore: number
  /** The subject's service from the start of the run to the period. */
  readonly earlier: ServiceTimes
  /** The other apps that had too few or too many instances. `id` is a subject's name; `lacking` is counted at the end. */
  readonly others: readonly (ServiceTimes & Readonly<{ id: string; lacking: number }>)[]
  /** A team whose next task would fit into room that a rival is offered and declines. */
  readonly starved: { readonly team: string; readonly rival: string } | null
  /** Indexes of the document's actions that had no effect. */
  readonly idleActions: readonly number[]
}

export interface Outcome {
  /** The first step is the state before the period. */
  readonly track: readonly TrackStep[]
  /** The times of the setting's marks; thinned out if they are too many to draw. */
  readonly marks: readonly number[]
  readonly markCount: number
  readonly service: ServiceFigures & Readonly<Record<'fewest' | 'most', number> & Record<'isDown' | 'isShort', boolean>>
  /** At the end. */
  readonly wanted: number
  /** Since when all instances serve, and since when the master knows that. Null if that is not so at the end. */
  readonly runsAtMs: number | null
  readonly reportedAtMs: number | null
  readonly duplicates: { readonly count: number; readonly fromMs: number } | null
  /** The most instances that were starting or running at once. Null if the setting does not show it. */
  readonly peak: number | null
  /** Null without a deployment. */
  readonly upgrade: { readonly tookMs: number | null; readonly isRolledBack: boolean } | null
  /** Whether an upgrade or a job was still advancing at the end, so that a longer period would see it finish. */
  readonly isUnderWay: boolean
  readonly placement: Placement | null
  readonly circumstances: Circumstances
}

export type TrialAnswer =
  | { readonly state: 'running'; readonly progress: number }
  | { readonly state: 'done'; readonly outcome: Outcome; readonly records: number }
  /** The scenario or the scheduler does not accept the value. */
  | { readonly state: 'refused'; readonly reason: string }
  | { readonly state: 'overBudget' }
  /** The scheduler never ran a version with the value. */
  | { readonly state: 'notApplied' }
