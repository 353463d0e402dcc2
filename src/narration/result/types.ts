import type { Subject } from '#model/explanation.ts'
import type { SplitBar } from '../contest/split.ts'
import type { UserAction, Workload } from '#facts/history/types.ts'
import type { InterruptedLaunch } from '../pauses/interruptedLaunch.ts'
import type { Chapter } from '../chapters/chapter.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { AppFigures } from './appFigures.ts'
import type { Measure } from './measure.ts'
import type { Period } from './period.ts'
import type { Phase } from './phases.ts'

/** An app that was short of instances, and the time since `Period.fromMs` in which none served. */
export interface AffectedApp {
  readonly id: string
  readonly downMs: number
}

export interface Verdict {
  /** `unreported`: the app is running, but its scheduler does not count it. */
  readonly kind: 'down' | 'waiting' | 'degraded' | 'duplicates' | 'unreported' | 'failing' | 'none'
  /** Absent while the trouble lasts. */
  readonly ms?: number
  /** The number of duplicates. */
  readonly count?: number
}

export interface ResultPhase extends Omit<Phase, 'exactMs'> {
  /** `80.3 s` and `until the master noticed`. */
  readonly time: string
  readonly label: string
  /** Whether it is a single wait for the next run of a health check. The label then gives the check's interval. */
  readonly isCheckInterval: boolean
}

/** Whose damage a text gives. Both fields are absent for the result's own. */
export interface Blame {
  readonly isInherited?: boolean | undefined
  /** The other action, if it is the single candidate. */
  readonly cause?: UserAction | undefined
}

/** A line about another app. */
export interface ResultLine extends Blame {
  /** Whether the change has ended a loss that another action began. */
  readonly isOvercome?: boolean
  readonly name: string
  readonly owner: Owner
  readonly text: string
  readonly affected: AffectedApp | null
  /** Whether the trouble still lasts. */
  readonly isTrouble: boolean
  /** For a text with a duration: the same without it. Of an app's statements, only the lowest rank keeps its duration. */
  readonly untimed?: { readonly text: string; readonly rank: number } | undefined
  /** The text for the app's own and inherited losses together, if they are alike. */
  readonly jointText?: string | undefined
  /** Set if it joins several statements. */
  readonly parts?: readonly ResultLine[]
}

/** The lines that have the same cause. */
export interface LineGroup {
  /** "Since rack a lost power", or "Meanwhile". Empty for the result's own lines. */
  readonly heading: string
  readonly lines: readonly ResultLine[]
}

/** All texts are translated, and any but the headline may be empty. If there is a `cause`, `detail` names it. */
export interface Result extends Blame {
  readonly period: Period
  /** Set if the headline is about a launch that the period's fault has hit. */
  readonly interrupted?: InterruptedLaunch | undefined
  /** Where Step through it begins: at the change, or at the request whose accept was lost. */
  readonly firstOrdinal: number
  /** The app or job that the headline is about. */
  readonly subject: Workload | null
  /** The chapter that shows what happened to the subject. Without a subject, that of the component or contest. */
  readonly chapter: Chapter
  readonly after: string
  readonly headline: string
  readonly verdictOn: (app: Workload) => Verdict
  /** Leaves out what was over before `sinceMs`. */
  readonly figuresOn: (app: Workload, sinceMs?: number) => AppFigures
  /** Set if the headline is about an app's lost service. */
  readonly affected: AffectedApp | null
  readonly isTrouble: boolean
  readonly detail: string
  /** Where the time went, in the order of time, and whose time it was. */
  readonly phases: readonly ResultPhase[]
  readonly owner: Owner | null
  readonly measure: Measure | null
  readonly splits: readonly SplitBar[]
  /** The other apps, the worst first. The group without a heading comes first. */
  readonly groups: readonly LineGroup[]
  /** The lines of all groups. */
  readonly others: readonly ResultLine[]
  /** Counts the apps without a line, or says that a fault has affected none. */
  readonly rest: string
  /** The cause of a wait, what is still broken, or a general rule. */
  readonly notes: readonly string[]
  /** Stands for `detail` and `notes` where there is little time to read: the state, and its main cause. */
  readonly brief: readonly string[]
  /** When a subject that cannot use its offers gets the next one, and why then. */
  readonly nextOffer: { readonly atMs: number; readonly when: string; readonly why: string } | null
  /** Whether so many other apps have a line that the explanation gives only its main cause. */
  readonly isCrowded: boolean
  /** The app of the headline, or without one the only app in trouble, if it still lacks instances. */
  readonly waiting: Subject | null
}
