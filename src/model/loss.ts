/** The question "what if this message were lost?" and its answer (docs/what-if.md). Times are virtual ms. */
import type { Findings } from './explanation.ts'
import type { Action, ActionOf } from './scenario/types.ts'

/** How long after a loss we wait for the launch. */
export const LOSS_HORIZON_MS = 3_600_000
/** A smaller delay counts as on time: it comes from the random latencies of the other messages. */
export const JITTER_MS = 100

/** The action that loses a message by its id, at the time at which it is sent. */
export type Loss = ActionOf<'loseMessage'> & { readonly message: string; readonly name: string; readonly to: string }

/** The actions of the run in which the message is lost: those up to its sending, and the loss. */
export function actionsWithLoss(actions: readonly Action[], loss: ActionOf<'loseMessage'>): readonly Action[] {
  return [...actions.filter(({ atMs = 0 }) => atMs <= loss.atMs), loss]
}

/** A launch, scaling or upgrade, in terms that hold in every run with the same beginning. */
export interface Launch {
  readonly framework: string
  /** The app, pod or BCS process; null for a batch job. */
  readonly app: string | null
  /** The tasks of a batch job. */
  readonly tasks: readonly string[]
  /** What texts call the app or the job. */
  readonly name: string
  /** True for a scaling or an upgrade. */
  readonly isChange: boolean
  readonly fromMs: number
  /** Id of the client's message that asks for it. */
  readonly request: string | null
}

export type RepairKind =
  | 'launchTimeout'
  | 'registrationTimeout'
  | 'updateRetry'
  | 'reconciliation'
  | 'killRetry'
  | 'requestTimeout'
  | 'createTimeout'
  | 'executorExit'
  | 'executorGivesUp'
  | 'revive'
  | 'offerTimeout'
  | 'registrationRetry'
  | 'nextCheck'
  | 'nextReport'
  | 'nextUpdate'

/** The timer or later message that makes up for the lost one. */
export interface Repair {
  readonly kind: RepairKind
  readonly atMs: number
  /** The agent, framework or `master` where it happens. */
  readonly by: string
  /** For `nextUpdate`: the state that it reports. */
  readonly state?: string
  /** For `executorGivesUp`: the earlier repair, whose launch the executor has ignored. */
  readonly after?: Repair
}

/** Why a launch is not complete. */
export type Stall =
  | { readonly kind: 'request' }
  /** A task of a batch job has ended without running. */
  | { readonly kind: 'taskEnded'; readonly atMs: number; readonly state: string }
  | {
      readonly kind: 'waits'
      readonly cause: Pick<Findings, 'why' | 'facts'>
      /** The last message that got no answer, and when it was first sent. Null if that is the lost one. */
      readonly unanswered: { readonly name: string; readonly to: string; readonly atMs: number } | null
    }

/** What has come of a lost message in one run. */
export interface LossEffects {
  readonly name: string
  readonly to: string
  readonly lostAtMs: number
  /** When the scheduler sees the launch complete; null until then, and without a launch. */
  readonly completeAtMs: number | null
  /** Whether Marathon also waits for a health check until then. */
  readonly awaitsHealth: boolean
  readonly repair: Repair | null
  readonly stall: Stall | null
  /** The agents whose offers the message carried or answered, and which are still on offer. */
  readonly onOffer: readonly string[]
  readonly offerTimeoutMs: number | null
}

export interface LossAnswer {
  /** Null without a launch, if it does not complete with the message either, or if a run grows too large. */
  readonly delayMs: number | 'never' | null
  /** Whether the same processes start on time, so that only the scheduler's knowledge is late. */
  readonly runsOnTime: boolean
  readonly effects: LossEffects
  /** The recovery, or the beginning of the lasting wait. */
  readonly resultAtMs: number
}

export interface LossAnswers {
  /** In the order of the question; shorter while the others are computed. */
  readonly answers: readonly LossAnswer[]
  /** How far the current run has come. */
  readonly simulatedMs: number
}
