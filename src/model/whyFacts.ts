/**
 * The details of why an app waits for instances, which are filled into the sentence that explains the wait. Each cause
 * sets only a few of them. The keys are public: `mesoscope explain` prints them as `facts` (docs/explain.md).
 */

/**
 * `maintenance`: the maintenance window has begun or is near, and the framework avoids the agent; `down`: the agent
 * was shut down for maintenance; `avoided`: BCS does not use an agent for three minutes after it was lost.
 */
export type AgentAvailability =
  | 'active'
  | 'deactivated'
  | 'draining'
  | 'maintenance'
  | 'down'
  | 'unreachable'
  | 'unlisted'
  | 'avoided'

/** Possible values of `WhyFacts.how`, for each cause that has several variants. */
interface Cases {
  NotDeployed: 'refused' | 'unheard' | 'deleted'
  SchedulerGone: 'ended' | 'removed' | 'restarting'
  MasterUnreachable: 'cut' | 'unheard' | 'missed'
  NotRescheduled: 'policy' | 'maxtimes' | 'gaveUp'
  Backoff: 'over'
  OffersSuppressed: 'revives' | 'lost'
  Filtered: 'revives'
  HeldByOthers: 'passed'
  AgentsUnavailable: 'volume' | 'soon'
  UnfulfilledConstraint: 'volume'
  QuotaLimit: 'large'
  InsufficientPorts: 'taken'
  Pulling: 'aborts'
  Starting: 'unheard' | 'restarts'
  Unreachable:
    | 'launching'
    | 'volume'
    | 'forever'
    | 'strategy'
    | 'overdue'
    | 'expunge'
    | 'justLost'
    | 'unreported'
    | 'lost'
    | 'missed'
  KillUnanswered: 'slow' | 'stuck'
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
  /** Number of such agents, frameworks or instances. */
  count?: number
  /** The app that the deployment starts first. */
  app?: string
  task?: string
  /** The broken direction of a link that is cut one way only. */
  direction?: 'toMaster' | 'fromMaster'
  /** What is known of an instance that does not serve; `ended`: its scheduler waits for a task that has ended. */
  check?: 'cutOff' | 'ended' | 'unseen' | 'fails' | 'silent'
  /** Start of the maintenance window or of the stop; the time at which the master gave up on the agent. */
  fromMs?: number
  /** End of the delay, the decline filter, the maintenance window or the unreachable strategy's time. */
  untilMs?: number
  /** Time at which the scheduler will ask for offers again, which ends its filters. */
  revivesAtMs?: number
  /** Length of a timeout. */
  ms?: number
  /** Factor by which each failure lengthens the delay. */
  factor?: number
  /** BCS: the restart policy, its `maxtimes`, and the state in which the taskgroup ended. */
  policy?: string
  maxtimes?: number
  state?: string
  /** The instance that waits for an offer was queued before the app was changed, and has the older definition. */
  outdated?: true
  /** BCS has stopped looking for offers. */
  gaveUp?: true

  resource?: string
  /** An amount, or the ports, roles or constraints that are not met. */
  needed?: string
  offered?: string
  /** Type of the missing disk. */
  disk?: string
  region?: string
  /** Marathon's reason for the agent that fits best, if it differs from the cause. */
  near?: string
  /** Resources of which every offered agent lacks at least one, as Mesos prints them; also `ports`, and `mount:MB` or `path:MB` for a disk. */
  together?: string
  /** An agent that has more of the missing resource, but does not offer it to this workload. */
  withheld?: string
  /** The same agent, if it is offered and the rest is reserved. */
  reservedOn?: string
  /** The field of a constraint that no agent satisfies, and the values that the agents have. */
  field?: string
  values?: string
  /** An agent that is large enough, but has other tasks. */
  busy?: string
  /** An agent on which the instance fits once the app's own old instances there have ended. */
  oldOn?: string
  /** An agent that has room, but only in a role that the app does not accept. */
  unaccepted?: string
  /** An agent that has room, and the constraint that excludes it or, with `together`, any agent that has enough. */
  excluded?: string
  constraint?: string
  /** An agent on which the instance would fit, but which the master cannot reach. */
  unreachable?: string

  role?: string
  /** Other roles. */
  others?: string
  limit?: string
  used?: string
  /** Amount that the allocator holds back for the quota guarantees of the roles in `others`. */
  kept?: string
  /** Roles without a framework, or frameworks without a scheduler, that hold room on the agent `leftOn`. */
  orphaned?: string
  abandoned?: string
  leftOn?: string

  /** Error message of the refused request, or of the task failure that caused the backoff. */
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
