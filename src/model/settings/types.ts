import type { Fields } from '#base/json.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { MasterFlags } from '../scenario/types.ts'
import type { FlagSyntax } from './flagSyntax.ts'
import type { SettingId } from './ids.ts'

/** In the unit of the document. Null: no limit. */
export type SettingValue = number | null

/** Whose setting is meant. A flag of the master needs none of these keys, and a framework's only `framework`. */
export interface SettingTarget {
  readonly framework?: string
  readonly role?: string
  readonly workload?: { readonly kind: 'app' | 'pod' | 'process' | 'job' | 'tasks'; readonly id: string }
  /** Whether Marathon has had a status of the launch that it waits for. Another timeout applies then. */
  readonly isStaging?: boolean
  /** The indexes of the document's actions that were refused or never arrived, and so have set nothing. */
  readonly refused?: readonly number[]
  /** The actions that created the workload. An update can do that too, and then inherits nothing. */
  readonly creations?: readonly number[]
  /** The updates that each began a separate upgrade. Scaling begins none. */
  readonly upgrades?: readonly number[]
  /** Each `action` brought back the definition that the action `restores` had made; -1 is the stored definition. */
  readonly rollbacks?: readonly { readonly action: number; readonly restores: number }[]
  /** The version that is meant, as its scheduler reports it. Default: the last one in the document. */
  readonly version?: { readonly action: number; readonly definition?: Fields | undefined } | undefined
}

export interface SettingDefault {
  readonly of: 'Mesos' | 'Marathon' | 'BCS' | 'DC/OS'
  readonly value: SettingValue
}

/** A setting in one document. */
export interface Place {
  /** The flag or key of the real program. */
  readonly key: string
  /** Absent if the value is not written in one place, as with the CPUs of a pod. */
  readonly syntax?: FlagSyntax | undefined
  readonly value: SettingValue
  readonly defaults: readonly SettingDefault[]
  /** Whether the scheduler refuses every other value. */
  readonly isFixed?: boolean
  /** The document with another value. `workloadPlaces.ts` explains from when it applies to a workload. */
  readonly withValue: (value: SettingValue) => ScenarioDocument
  /** For a workload's setting: reads it from a definition. */
  readonly valueIn?: (definition: Fields) => SettingValue | undefined
}

/** Null if the target has no such setting. */
export type PlaceFinder = (document: ScenarioDocument, target?: SettingTarget) => Place | null

/** What has just happened in a run. */
export type Situation =
  | 'silentHost'
  | 'lostHost'
  | 'schedulerCrash'
  | 'lostLaunch'
  | 'heldOffer'
  | 'filter'
  | 'upgrade'
  | 'checkKills'
  | 'processLaunch'
  | 'crashLoop'
  | 'launch'
  | 'lacksCpus'
  | 'lacksMemory'
  | 'contest'

export type FigureId =
  | 'down'
  | 'short'
  | 'duplicates'
  | 'worst'
  | 'peak'
  | 'completeAt'
  | 'runsAt'
  | 'reportedAt'
  | 'doneAfter'
  | 'killed'
  | 'failures'
  | 'declines'
  | 'running'
  | 'freeCpus'
  | 'freeMemory'
  | 'teams'

/** Events that are drawn on a track. */
export type MarkKind = 'missedPing' | 'failure' | 'kill' | 'decline' | 'rescind'

/** The facts of a run on which the values and timers of a setting depend. */
export interface RunFacts {
  readonly master: MasterFlags
  /** The run's own value. */
  readonly own: SettingValue
  readonly instances: number
  readonly largestAgent: { readonly cpus: number; readonly mem: number }
  /** How long Marathon waits before it replaces an unreachable instance. */
  readonly replaceAfterMs: number
  readonly maxBackoffMs: number
  /** Whether the period includes a repair. */
  readonly isRepaired: boolean
  /** Whether the subject has a persistent volume. */
  readonly isResident: boolean
  /** The least time between two of Marathon's requests for offers; 0 for another scheduler. */
  readonly reviveIntervalMs: number
}

export interface Setting {
  readonly place: PlaceFinder
  readonly unit: 'count' | 'ms' | 'seconds' | 'share' | 'factor' | 'cpus' | 'mem'
  /** The valid values. */
  readonly range: { readonly min: number; readonly max: number; readonly isWhole?: true; readonly allowsNone?: true }
  readonly usual: (facts: RunFacts) => readonly SettingValue[]
  /** Further values at which the slider stops. */
  readonly stops: (facts: RunFacts) => readonly number[]
  /** How long after the last action a value may take to show its effect. */
  readonly needsMs: (value: SettingValue, facts: RunFacts) => number
  readonly suggestedAfter: readonly Situation[]
  /** The setting that works together with this one. Its example is an example for this one too. */
  readonly pairedWith?: SettingId
  /** It acts on the version that is being deployed, even if that version is then rolled back. */
  readonly governsDeployment?: true
  /** Some versions of a workload may lack it. */
  readonly isOptional?: true
  /** It has another flag for a task that is already staging. */
  readonly hasStagingFlag?: true
  /** It divides the cluster among roles, and means nothing with only one role. */
  readonly dividesCluster?: true
  readonly picture: 'track' | 'agents'
  readonly marks?: MarkKind
  readonly figures: readonly FigureId[]
}
