/** The forecast for an app that waits for instances: what happens next if nobody intervenes (docs/explain-format.md). */
import type { PassedCheck, Why } from './explanation.ts'
import type { FailureKind } from './failureKind.ts'
import type { WhyFacts } from './whyFacts.ts'

/** What ends a wait or changes its cause, if nobody acts. */
export type NextEvent =
  | 'reconciliation'
  | 'scaleCheck'
  | 'markedUnreachable'
  | 'expunged'
  | 'updateRepeated'
  | 'filterEnds'
  | 'revive'
  | 'offerEnds'
  | 'backoffEnds'
  | 'tokensRefilled'
  | 'maintenanceEnds'
  | 'reservationTimeout'
  | 'launchTimeout'
  | 'registrationTimeout'
  | 'failoverTimeout'
  | 'downloadEnds'
  | 'checkPasses'
  | 'healthKill'
  | 'killGraceEnds'
  | 'taskEnds'
  | 'other'

/** The app's tasks fail or are killed, and are launched again, over and over. */
export interface Loop {
  readonly kind: FailureKind
  /** Number of failures from the question until `Next.atMs`, or else within the hour. */
  readonly failures: number
}

/** Instances that come up within this time after the first are one event. */
export const SAME_EVENT_MS = 1000

/** The next change in the app's wait, found by simulating on without the scenario's later actions. */
export interface Next {
  /**
   * When more instances run, the wait ends, or another cause begins that holds for more than 4 s. Instances that are
   * already starting when an obstacle begins come first.
   */
  readonly atMs: number
  /** The cause from then on. */
  readonly why: Why | null
  readonly event: NextEvent
  /** Time of `event`, which may be a few seconds before its effect. */
  readonly eventAtMs: number
  /** With `markedUnreachable`: the agents that the master marks. */
  readonly eventAgents?: readonly string[]
  /**
   * `ends`: the wait is over. `more`: more instances run, but the wait goes on. `retries`: an app that keeps failing
   * starts another instance, perhaps after it has lost one. `cause`: only the cause of the wait changes.
   */
  readonly outcome: 'ends' | 'more' | 'retries' | 'cause'
  /** With `more`: set if the remaining instances wait for a lasting obstacle other than the present cause. */
  readonly hasNewCause?: true
  /** With `ends`: set if a batch framework stops waiting because it has lost this many tasks. It never retries one. */
  readonly lostTasks?: number
  /** Set if the change is only a phase of this loop. */
  readonly loop?: Loop
  /** This and the following fields have the values that `explain` reports at `atMs`. */
  readonly scheduler: string | null // Id of the framework that runs the app.
  readonly running: number
  readonly wanted: number
  readonly check?: PassedCheck
  readonly facts: WhyFacts
}
