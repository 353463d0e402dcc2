/**
 * Lists the kinds of events that a chapter of the Overview collects, and how the events of each kind are grouped into
 * the rows of the chapter's sequence diagram. Most kinds have a text `row.KIND`.
 */

interface Traits {
  /**
   * By default, events of a kind share a row only if they happen at about the same time: "launch /web × 3".
   *
   * - `merged`: they also do if they are far apart, as in "agent-1, agent-2 and agent-3 register"
   * - `once`: only the first gets a row, and repetitions are counted on it, as for a ping that is lost 5 times
   */
  readonly rows?: 'merged' | 'once'
  /** Whether a pause after the event needs no note of its own. */
  readonly explainsPause?: true
  /** What the event's text names (its `subject`), if not an agent. */
  readonly about?: 'framework' | 'message' | 'other'
  /** Whether its row is highlighted as a problem. */
  readonly isTrouble?: true
  /** The lifeline on which its row stands if it has no arrow; by default the master's. */
  readonly lane?: 'scheduler' | 'agents' | 'executors'
}

/** Events that have a `task`, or belong to a workload's launch. */
const TASK_EVENTS = {
  accept: {},
  /** The master sends a task to its agent. */
  launch: {},
  /** The agent sends a task to its executor. */
  start: {},
  pull: { explainsPause: true, lane: 'agents' },
  fetch: { explainsPause: true, lane: 'agents' },
  /** The BCS daemon downloads the package of a process. */
  download: { explainsPause: true, lane: 'executors' },
  status: {},
  /** An executor reports an unchanged state, as that of BCS does periodically. */
  report: { rows: 'once', explainsPause: true },
  resend: { rows: 'once', explainsPause: true },
  /** The master repeats a known state, as in a reconciliation. */
  confirm: { rows: 'merged' },
  /** A status update with a passed or a failed check of Mesos. */
  healthyUpdate: { rows: 'once' },
  unhealthyUpdate: { rows: 'once', explainsPause: true, isTrouble: true },
  /** Marathon's event for a passed or a failed health check. */
  healthy: { lane: 'scheduler' },
  unhealthy: { rows: 'once', explainsPause: true, isTrouble: true, lane: 'scheduler' },
  /** A status update has not been passed on to the scheduler for long. */
  unheard: { isTrouble: true, lane: 'agents' },
  kill: {},
  killAgain: { rows: 'once', explainsPause: true, isTrouble: true },
  /** An agent destroys an executor that did not shut down in time. */
  destroyed: { isTrouble: true, lane: 'agents' },
  /** A task is removed with its framework. */
  removedWith: { isTrouble: true },
  backoff: { rows: 'once', explainsPause: true, lane: 'scheduler' },
  failedAgain: { isTrouble: true, lane: 'scheduler' },
  /** BCS: a command goes from the scheduler to the executor, which asks the daemon, which acts on the process. */
  reloadCommand: {},
  restartCommand: {},
  daemonAsked: { lane: 'executors' },
  daemonStarts: { lane: 'executors' },
  daemonStops: { lane: 'executors' },
  daemonReloads: { lane: 'executors' },
  /** The daemon starts a process although its task has ended. */
  orphan: { isTrouble: true, lane: 'executors' },
  processExits: { isTrouble: true, lane: 'executors' },
  sigkill: { isTrouble: true, lane: 'executors' },
} as const satisfies Record<string, Traits>

/** Offers, the answers to them, and notes on waits. */
const OFFER_EVENTS = {
  offer: {},
  decline: {},
  offerTimeout: {},
  /** The allocator compares the frameworks' DRF shares. */
  shareComparison: {},
  /** A scheduler launches on an offer that it has held for a while. */
  heldOffer: { lane: 'scheduler' },
  /** A scheduler has waited, and now gets an offer. */
  offerWait: { lane: 'scheduler' },
  longWait: { explainsPause: true, lane: 'scheduler' },
} as const satisfies Record<string, Traits>

/** Events whose rows tell what begins a chapter. */
const OPENING_EVENTS = {
  action: { rows: 'merged' },
  refusal: { explainsPause: true, isTrouble: true },
  /** A scheduler wants to run tasks without a request. */
  demand: { lane: 'scheduler' },
  /** A workload runs again without a launch. */
  runsAgain: { lane: 'scheduler' },
} as const satisfies Record<string, Traits>

/** Events of the master, agents and frameworks. Their rows need only the text `row.KIND`. */
const CLUSTER_EVENTS = {
  /** An app is changed as a member of a group. */
  member: { about: 'other', lane: 'scheduler' },
  reserve: {},
  unreserve: {},
  register: { rows: 'merged' },
  reregister: { rows: 'merged' },
  unregister: {},
  shutdown: { isTrouble: true },
  drain: {},
  /** The master tells an agent of an operator's reservation. */
  operation: {},
  agentDisconnected: { isTrouble: true },
  agentUnreachable: { isTrouble: true },
  agentGone: { isTrouble: true },
  agentRemoved: {},
  agentBack: { rows: 'merged' },
  agentActive: {},
  agentDeactivated: {},
  agentDraining: {},
  agentDrained: {},
  /** A ping, a health check or a readiness check is lost. */
  ping: { rows: 'once', isTrouble: true },
  probe: { rows: 'once', isTrouble: true },
  readinessProbe: { rows: 'once', isTrouble: true },
  /** A new weight or quota reaches the allocator. */
  applied: { rows: 'merged', about: 'other' },
  masterLeads: { about: 'other' },
  /** The client finds Marathon, with `GET /v2/info`. */
  find: { rows: 'merged', about: 'framework' },
  subscribe: { rows: 'merged', about: 'framework' },
  teardown: { about: 'framework' },
  reconcile: { rows: 'merged', about: 'framework' },
  revive: { about: 'framework' },
  /** A scheduler's REQUEST call. */
  request: { about: 'framework' },
  suppress: { rows: 'once', about: 'framework' },
  rescind: { rows: 'once', about: 'framework' },
  inverseOffer: { rows: 'once', about: 'framework' },
  inverseAccept: { rows: 'once', about: 'framework' },
  inverseDecline: { rows: 'once', about: 'framework' },
  agentLost: { about: 'framework', isTrouble: true },
  frameworkDisconnected: { about: 'framework', isTrouble: true },
  abdicates: { about: 'framework', lane: 'scheduler' }, // Marathon exits because the leading master has changed.
  frameworkBack: { rows: 'merged', about: 'framework' },
  frameworkRemoved: { about: 'framework' },
  frameworkError: { about: 'framework', isTrouble: true },
  lost: { rows: 'once', about: 'message', isTrouble: true },
  late: { about: 'message', isTrouble: true },
  doubled: { about: 'message' },
} as const satisfies Record<string, Traits>

export type TaskEventKind = keyof typeof TASK_EVENTS
export type ClusterEventKind = keyof typeof CLUSTER_EVENTS
export type EventKind = TaskEventKind | ClusterEventKind | keyof typeof OFFER_EVENTS | keyof typeof OPENING_EVENTS

export const EVENT_TRAITS: Readonly<Record<EventKind, Traits>> = {
  ...TASK_EVENTS,
  ...OFFER_EVENTS,
  ...OPENING_EVENTS,
  ...CLUSTER_EVENTS,
}

export function isClusterKind(kind: EventKind): kind is ClusterEventKind {
  return kind in CLUSTER_EVENTS
}

/** Whether a kind is one of some: `isKind(event.kind, 'pull', 'fetch')`. */
export function isKind<Kind extends EventKind>(kind: EventKind, ...some: readonly Kind[]): kind is Kind {
  return (some as readonly EventKind[]).includes(kind)
}
