/**
 * The types of the requests ("questions") that the page sends to the worker, which answers them by simulating. Most
 * describe why an app waits for instances (`Findings`) and which changes would help (`Fix`). To add a question, add an
 * entry to `QuestionMap` and a function to `worker/questions.ts`.
 */
import type { Chart, ChartQuestion } from './chart.ts'
import type { Goal, Verdict } from './lesson/goal.ts'
import type { Next } from './next.ts'
import type { PatchOperation } from './patch.ts'
import type { ShrinkAnswer, TrialsAnswer } from './sweep/answers.ts'
import type { Grant } from './trace/records.ts'
import type { AppFailures, FunnelStep, NoMatchReason } from './trace/series.ts'
import type { AgentAvailability, WhyFacts } from './whyFacts.ts'

export type { AgentAvailability, WhyFacts } from './whyFacts.ts'

/** Asks which changes would help the subject, as of trace record number `record`, or else as of the time `at`. */
interface FixesQuestion {
  /** The scenario as JSON. */
  readonly text: string
  readonly subject: Subject
  /** Virtual ms. */
  readonly at: number
  readonly record?: number
}

/** Runs of variants: `find` is the predicate, `vary` the parameters (docs/sweep.md). */
interface SweepQuestion {
  readonly text: string
  readonly find: string
  readonly vary: string
}

export interface QuestionMap {
  fixes: { readonly question: FixesQuestion; readonly answer: Remedies }
  /** Why the offer went to this framework, and why it is of this agent. */
  offer: {
    readonly question: { readonly text: string; readonly offer: string; readonly at: number }
    readonly answer: { readonly framework: WhyFramework | null; readonly agent: WhyAgent | null }
  }
  trials: { readonly question: SweepQuestion & { readonly seeds: readonly number[] }; readonly answer: TrialsAnswer }
  shrink: { readonly question: SweepQuestion & { readonly seed: number }; readonly answer: ShrinkAnswer }
  /** Decisions that the user predicts in the quiz “Now you decide”. `at`: how far to run the scenario. */
  decisions: {
    readonly question: { readonly text: string; readonly at?: number }
    readonly answer: readonly Decision[]
  }
  /** `original`: the lesson's own scenario as JSON. Null if a run is too large to be judged. */
  goal: {
    readonly question: { readonly text: string; readonly original: string; readonly goal: Goal }
    readonly answer: Verdict | null
  }
  /** Null if no chart explains the states and events of the question. */
  chart: { readonly question: Omit<ChartQuestion, 'kind'>; readonly answer: Chart | null }
}

export type QuestionKind = keyof QuestionMap

export type Question<Kind extends QuestionKind = QuestionKind> = {
  readonly [K in Kind]: { readonly kind: K } & QuestionMap[K]['question']
}[Kind]

/** Answer of the worker; if it refuses the question or fails, `answer` is the reason. */
export type Reply<Kind extends QuestionKind = QuestionKind> =
  | { readonly ok: true; readonly answer: QuestionMap[Kind]['answer'] }
  | { readonly ok: false; readonly answer: unknown }

/**
 * Causes of waiting other than Marathon's ten reasons, in the order in which a user would have to remove them
 * (docs/cli.md).
 */
export const WAIT_CAUSES = [
  'NotDeployed',
  'SchedulerGone',
  'MasterGone',
  'MasterUnreachable',
  'DeploymentWaits',
  'NotRescheduled',
  'Backoff',
  'LaunchTokens',
  'OffersSuppressed',
  'HeldByOthers',
  'Filtered',
  'AgentsUnavailable',
  'OtherRole',
  'ClusterFull',
  'QuotaLimit',
  'Headroom',
  'Gpus',
  'Region',
  'OfferConstraints',
  'MinAllocatable',
  'AgentCapability',
  'Incapable',
  'Pulling',
  'Starting',
  'Unhealthy',
  'NotReady',
  'Unreachable',
  'KillUnanswered',
  'OldVersion',
  'NoOffers',
] as const

export type Why = (typeof WAIT_CAUSES)[number] | NoMatchReason

/** Subject of a question: an app, or a framework with all its tasks. */
export type Subject = { readonly app: string } | { readonly framework: string }

/** Names and amounts that are inserted into the label of a change. */
export type FixFacts = Readonly<Record<string, string | number>>

/** Resources of an agent from the view of the framework's role, as Mesos prints them. */
export interface AgentCapacity {
  readonly agent: string
  /** `unlisted`: the agent is not on the master's whitelist. */
  readonly standing: AgentAvailability
  readonly total: string
  /** Unused resources that are not reserved for another role. */
  readonly free: string
  /** Unused resources that are reserved for other roles. */
  readonly closed: string
  /** Reasons why one more instance does not fit on the agent; empty if it fits. */
  readonly misfits: readonly Misfit[]
  /** Frameworks that hold unanswered offers of the agent. The offered resources count as free. */
  readonly heldBy?: string
}

export interface Misfit {
  readonly reason: Why
  readonly needed?: string
  readonly offered?: string
  /** `path` or `mount`, if a disk of that type is missing. */
  readonly disk?: string
}

/** Answer about a subject; the subject's own key comes first. */
export type Explanation<S extends Subject = Subject> = S & Findings

/** The agent on which one more instance comes closest to fitting. */
export interface Closest extends Pick<AgentCapacity, 'agent' | 'free'> {
  /** If one misfit is a role that the app does not accept, the others are computed as if it accepted the role. */
  readonly misfits: readonly Misfit[]
}

export interface Failures extends AppFailures {
  /** Only for a batch framework: the number of tasks that it has launched. */
  readonly launched?: number
  /** Whether the app failed repeatedly and has not stayed up since. */
  readonly looping: boolean
  /** Whether the program, its image or its files are the cause, so that no setting cures it. */
  readonly broken: boolean
}

export interface Findings {
  readonly at: number
  /** Id of the framework that runs the subject; null if the subject does not exist. */
  readonly scheduler: string | null
  readonly waiting: boolean
  readonly since: number | null
  /**
   * `running`: instances of the newest version on reachable agents that are healthy and ready; `unready`: those that
   * have not passed their checks; `old`: instances of older versions. The last two are absent if there are none.
   */
  readonly instances: {
    readonly wanted: number
    readonly running: number
    readonly unready?: number
    readonly old?: number
  }
  /** Cause of waiting, or null if the subject does not wait. */
  readonly why: Why | null
  readonly facts: WhyFacts
  /** All of Marathon's reasons that hold on the agent that fits best. */
  readonly obstacles: readonly NoMatchReason[]
  /** Null if no instance waits for an offer, or there is no agent. */
  readonly closest: Closest | null
  /** Failures of a batch framework's tasks, or of the app's current version, also while an instance runs; null if there are none. */
  readonly failures: Failures | null
  /** Offers that pass each of Marathon's checks in turn: of all offers, and of each agent's last unused offer. */
  readonly funnel: readonly FunnelStep[]
  readonly funnelLastOffers: readonly FunnelStep[]
  readonly offers: readonly { readonly agent: string; readonly at: number; readonly reasons: readonly string[] }[]
  /** Newest refusal by the allocator for each agent. */
  readonly refusals: readonly { readonly agent: string; readonly at: number; readonly reason: string }[]
  readonly filters: readonly { readonly agent: string; readonly role: string; readonly untilMs: number }[]
  /** Resources of one more instance, as Mesos prints them; empty if no instance waits for an offer. */
  readonly asks: string
  /** Agents with the best fit for the demand; empty if no instance waits for an offer. */
  readonly agents: readonly AgentCapacity[]
}

/** Kinds of fixes (`Fix.does`); `derive/text/fixText.ts` words their labels. */
export const FIX_KINDS = [
  'ask',
  'smallerVolume',
  'anyPort',
  'noPorts',
  'dropConstraint',
  'correctConstraint',
  'anyRole',
  'takeRole',
  'joinRole',
  'gpuAgentsForApp',
  'gpuAgents',
  'gpuSupport',
  'gpuOffers',
  'regionSupport',
  'allowRegion',
  'raiseLimit',
  'raiseAndAdd',
  'lowerGuarantee',
  'addAgent',
  'addAgentLike',
  'addAgentWith',
  'addAgentWithPort',
  'addAgentFor',
  'addAgentNamed',
  'oldFirst',
  'noBackoff',
  'resetDelay',
  'moreTokens',
  'neverSuppress',
  'revive',
  'restartApp',
  'shorterDecline',
  'offerTimeout',
  'longerOffers',
  'longerDeclines',
  'fasterScheduler',
  'stopHolders',
  'stopAndAdd',
  'restartScheduler',
  'restartMaster',
  'restartAgent',
  'restartDaemon',
  'reactivateAgent',
  'cancelMaintenance',
  'endMaintenance',
  'ignoreMaintenance',
  'listAgent',
  'healLink',
  'healAndRestart',
  'healAndRestartAgent',
  'dropOfferConstraints',
  'smallerOffers',
  'leaveOut',
  'submitAgain',
  'restartAndSubmit',
  'restartAnew',
  'restartAnewAndSubmit',
  'cancelUpgrade',
  'longerGrace',
  'dropHealthChecks',
  'dropReadiness',
  'longerGraceAndAdd',
  'dropHealthChecksAndAdd',
  'dropReadinessAndAdd',
  'shorterShutdown',
  'replaceAtOnce',
  'force',
  'moreMemory',
  'moreMemoryAndAdd',
  'longerRegistration',
  'longerLaunch',
  'repairAgent',
  'repairLaunches',
  'avoidAgent',
  'unreserve',
  'removeAbandoned',
  'rootVolume',
  'addAgentWithDisk',
] as const
export type FixKind = (typeof FIX_KINDS)[number]

/** Maps a kind of fix to the combined kind that does the same and also adds an agent. */
export const FIX_WITH_ADDED_AGENT: Readonly<Partial<Record<FixKind, FixKind>>> = {
  raiseLimit: 'raiseAndAdd',
  stopHolders: 'stopAndAdd',
  longerGrace: 'longerGraceAndAdd',
  dropHealthChecks: 'dropHealthChecksAndAdd',
  dropReadiness: 'dropReadinessAndAdd',
  moreMemory: 'moreMemoryAndAdd',
}

interface FixPart {
  readonly does: FixKind
  readonly facts: FixFacts
}

/** The values from which the label of a fix is worded. */
export interface FixLabel extends FixPart {
  /** The further parts of a change that has several. */
  readonly also?: readonly FixPart[] | undefined
}

export interface Fix extends FixLabel {
  readonly change: readonly PatchOperation[]
  /** Virtual time at which additional instances start. */
  readonly launchesAtMs: number
  /** Virtual time from which the change acts; 0 for a change of the cluster's definition. */
  readonly fromMs: number
  /** Ids of the apps that have fewer instances because of it. */
  readonly displaces: readonly string[]
  /** Ids of the batch frameworks that run fewer tasks because of it. */
  readonly displacesTasksOf: readonly string[]
}

export interface Remedies {
  /** Null if the subject does not wait, or nothing changes within an hour; absent if the budget of work ended first. */
  readonly next?: Next | null
  readonly fixes: readonly Fix[]
  /**
   * Virtual time at which additional instances start without any change, or null if none start within the simulated
   * time.
   */
  readonly launchesAnywayAtMs: number | null
  /** Number of changes that were tried. */
  readonly changesTried: number
  /** Mesos' message if no change helps because the app fails after each launch that a change brings about. */
  readonly failsAnyway?: string
  /** Number of changes that were not tried, or not to the end, because the budget of work was spent; absent if none. */
  readonly changesSkipped?: number
  /** Number of changes that the search may try; only in an answer that is not complete yet. */
  readonly changesPlanned?: number
}

export interface SorterPosition {
  readonly role: string
  readonly framework: string
  /** Dominant share of the framework within the role, 0..1. */
  readonly share: number
  /** Number of allocations so far. With equal shares, the client with fewer allocations comes first. */
  readonly count: number
}

export interface WhyOffer extends Grant {
  readonly offer: string
  /** The allocation that made the offer: its position in the trace, its number among allocations, and its trigger. */
  readonly ordinal: number
  readonly run: number
  readonly trigger: string
}

export interface WhyFramework extends WhyOffer {
  /** Order of the sorters before the grant, empty for a single framework: the frameworks before `framework` were considered first. */
  readonly order: readonly SorterPosition[]
  /** Frameworks that were skipped on this agent, with the check that refused them. */
  readonly passedOver: readonly { readonly framework: string; readonly role: string; readonly reason: string }[]
}

export interface WhyAgent extends WhyOffer {
  /**
   * Other agents in the same run: resources granted to the framework, or the check that refused; both null if the
   * agent was not considered for it.
   */
  readonly others: readonly {
    readonly agent: string
    readonly granted: string | null
    readonly reason: string | null
  }[]
}

/** A moment at which the allocator chooses a framework for an agent, or a framework answers an offer. */
export interface Decision {
  readonly kind: 'framework' | 'answer'
  /** Record before which the run stops for the question. */
  readonly ordinal: number
  /** Virtual ms. */
  readonly at: number
  /** The framework that gets the offer. */
  readonly framework: string
  readonly agent: string
  /** Short id of the offer to answer, and its resources. */
  readonly offer?: string
  readonly resources?: string
}
