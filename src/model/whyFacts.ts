/** The names and amounts of a wait's cause, from which its sentence is made. Released as `facts` (docs/explain.md). */

/**
 * `maintenance`: the maintenance window has begun or is near, and the framework avoids the agent; `down`: the agent
 * was shut down for maintenance.
 */
export type AgentAvailability =
  | 'active'
  | 'deactivated'
  | 'draining'
  | 'maintenance'
  | 'down'
  | 'unreachable'
  | 'unlisted'

/** The cases of each cause that has several. */
interface Cases {
  NotDeployed: 'refused' | 'unheard' | 'deleted'
  SchedulerGone: 'ended' | 'removed' | 'restarting'
  MasterUnreachable: 'cut' | 'unheard' | 'missed'
  Backoff: 'over'
  OffersSuppressed: 'revives' | 'lost'
  Filtered: 'revives'
  HeldByOthers: 'passed'
  QuotaLimit: 'large'
  InsufficientPorts: 'taken'
  Starting: 'unheard' | 'restarts'
  Unreachable: 'launching' | 'volume' | 'forever' | 'strategy' | 'missed'
  KillUnanswered: 'slow'
  NoOffers: 'recovers' | 'returning' | 'unscheduled' | 'expires' | 'slow' | 'unanswered'
}

/** Times are virtual ms, amounts as Mesos prints them. Several names are joined by commas. */
export type WhyFacts = Readonly<{
  how?: Cases[keyof Cases]
  /** The agent that the cause is about, or that fits best. */
  agent?: string
  standing?: AgentAvailability
  /** The waiting framework; for `HeldByOthers` the others. */
  framework?: string
  /** Number of such agents or frameworks. */
  count?: number
  /** The app that the deployment starts first. */
  app?: string
  task?: string
  /** Of a link that is cut in one direction only. */
  direction?: 'toMaster' | 'fromMaster'
  /** What is known of an instance that does not serve; `ended`: its scheduler waits for a task that has ended. */
  check?: 'cutOff' | 'ended' | 'unseen' | 'fails' | 'silent'
  /** End of the delay, or of the decline filter. */
  untilMs?: number
  /** Time at which the scheduler will ask for offers again, which ends its filters. */
  revivesAtMs?: number
  /** Length of a timeout. */
  ms?: number

  resource?: string
  /** An amount, or the ports, roles or constraints that are not met. */
  needed?: string
  offered?: string
  /** Type of the missing disk. */
  disk?: string
  region?: string
  /** Marathon's reason for the agent that fits best, if it differs from the cause. */
  near?: string
  /** An agent that is large enough, but has other tasks. */
  busy?: string
  /** An agent on which the instance fits once the app's own old instances there have ended. */
  oldOn?: string
  /** An agent that has room, but only in a role that the app does not accept. */
  unaccepted?: string
  /** An agent that has room, and the constraint that excludes it. */
  excluded?: string
  constraint?: string
  /** An agent on which the instance would fit, but which the master cannot reach. */
  unreachable?: string

  role?: string
  /** Other roles. */
  others?: string
  limit?: string
  used?: string
  /** Held back for the guarantees of `others`. */
  kept?: string
  /** Roles without a framework, or frameworks without a scheduler, that hold room on the agent `leftOn`. */
  orphaned?: string
  abandoned?: string
  leftOn?: string

  /** Of a refusal, or of the failure that caused the delay. */
  message?: string
  /** Paths of the refused values, joined by spaces. */
  paths?: string
  failures?: number
  lastFailure?: string
  /** Name of the setting that ended the last attempt. */
  timeout?: string
  timeoutMs?: number
  /** Reasons for which the real Marathon declined its last offers. */
  reported?: string
}>
