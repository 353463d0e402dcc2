/**
 * The Overview lists a run as chapters: episodes such as "Scale /web to 5". This file lists the kinds of events that a
 * chapter collects, and how they are grouped into the rows of its sequence diagram. Most kinds have a text `row.KIND`.
 * A workload is an app or a job. BCS is Tencent's scheduler, whose daemon on each agent runs its processes.
 */

interface EventTraits {
  /**
   * By default, events of a kind share a row only if they happen at about the same time: "launch /web × 3".
   *
   * - `merge`: they share a row even if they are far apart, as in "agent-1, agent-2 and agent-3 register"
   * - `fold`: only the first gets a row, and repetitions are counted on it, as for a ping that is lost 5 times
   */
  readonly onRepeat?: 'merge' | 'fold'
  /** Whether the event itself explains a pause after it. Otherwise a long pause gets a row that says "waiting". */
  readonly explainsPause?: true
  /** What the event's text names (its `subject`), if not an agent. */
  readonly subjectKind?: 'framework' | 'message' | 'other'
  /** Whether its row is highlighted as a problem. */
  readonly isTrouble?: true
  /** When Play gives its row a sentence; by default always. A later launch gets one sentence for all its steps. */
  readonly narrated?: 'never' | 'inFirstLaunch'
  /** The lifeline on which its row stands if it has no arrow; by default the master's. */
  readonly lane?: 'scheduler' | 'agents' | 'executors' | 'daemons'
}

/** Events that have a `task`, or belong to a workload's launch. */
const TASK_EVENTS = {
  accept: {},
  /** The master sends a task to its agent. */
  launch: { narrated: 'inFirstLaunch' },
  /** The agent sends a task to its executor. */
  start: { narrated: 'inFirstLaunch' },
  pull: { explainsPause: true, lane: 'agents' },
  fetch: { explainsPause: true, lane: 'agents' },
  /** The BCS daemon downloads the package of a process. */
  download: { explainsPause: true, lane: 'daemons' },
  /** A status update with a new state. */
  status: {},
  /** An executor reports an unchanged state, as that of BCS does periodically. */
  report: { onRepeat: 'fold', explainsPause: true },
  /** An agent repeats an update that was not acknowledged. */
  resend: { onRepeat: 'fold', explainsPause: true },
  /** The master repeats a known state, as in a reconciliation. */
  confirm: { onRepeat: 'merge' },
  /** A status update with a passed or a failed check of Mesos. */
  healthyUpdate: {},
  unhealthyUpdate: { onRepeat: 'fold', explainsPause: true, isTrouble: true },
  /** Marathon's event for a passed or a failed health check. */
  healthy: { lane: 'scheduler' },
  unhealthy: { onRepeat: 'fold', explainsPause: true, isTrouble: true, lane: 'scheduler' },
  /** A health check fails for the first time, in its grace period. That is routine, and no message reports it. */
  checkFails: { explainsPause: true, lane: 'executors' },
  /** A status update is stuck on its way to the scheduler. */
  unheard: { isTrouble: true, lane: 'agents' },
  kill: {},
  killAgain: { onRepeat: 'fold', explainsPause: true, isTrouble: true },
  /** An agent destroys an executor that did not shut down in time. */
  destroyed: { isTrouble: true, lane: 'agents' },
  /** A task is removed with its framework. */
  removedWith: { isTrouble: true },
  backoff: { onRepeat: 'fold', explainsPause: true, lane: 'scheduler' },
  failedAgain: { isTrouble: true, lane: 'scheduler' }, // A retry in a crash loop fails.
  /** BCS: a command goes from the scheduler to the executor, which asks the daemon, which acts on the process. */
  reloadCommand: {},
  restartCommand: {},
  daemonAsked: {},
  /** BCS: an executor hands its process to the daemon, polls it for the first time, and first hears that it runs. */
  handOver: { narrated: 'inFirstLaunch' },
  poll: { narrated: 'never' },
  pollAnswer: { narrated: 'never' },
  daemonStarts: { narrated: 'inFirstLaunch', lane: 'daemons' },
  daemonStops: { lane: 'daemons' },
  daemonReloads: { lane: 'daemons' },
  /** The daemon starts a process although its task has ended. */
  orphan: { isTrouble: true, lane: 'daemons' },
  processExits: { isTrouble: true, lane: 'daemons' },
  sigkill: { isTrouble: true, lane: 'executors' },
} as const satisfies Record<string, EventTraits>

/** Offers, the answers to them, and notes on waits. */
const OFFER_EVENTS = {
  offer: { narrated: 'inFirstLaunch' },
  decline: {},
  offerTimeout: {}, // The master rescinds unanswered offers, for whatever reason.
  /** The allocator compares the frameworks' DRF shares. */
  shareComparison: { narrated: 'never' },
  /** A scheduler launches on an offer that it has held for a while. */
  heldOffer: { lane: 'scheduler' },
  /** A scheduler has waited, and now gets an offer. */
  offerWait: { narrated: 'never', lane: 'scheduler' },
  longWait: { narrated: 'never', explainsPause: true, lane: 'scheduler' }, // An app lacks instances for longer than a launch takes.
} as const satisfies Record<string, EventTraits>

/** Events whose rows tell what begins a chapter. */
const OPENING_EVENTS = {
  /** An action of the user or the scenario, or its request. */
  action: { onRepeat: 'merge' },
  /** The scheduler or the master refuses the user's HTTP request. */
  refusal: { explainsPause: true, isTrouble: true },
  /** A scheduler wants to run tasks although the user has not asked for any. */
  demand: { lane: 'scheduler' },
  /** A workload runs again without a launch. */
  runsAgain: { lane: 'scheduler' },
} as const satisfies Record<string, EventTraits>

/** Events of the master, agents and frameworks, and others whose rows need only the text `row.KIND`. */
const CLUSTER_EVENTS = {
  /** An app is changed as a member of a group. */
  member: { subjectKind: 'other', lane: 'scheduler' },
  reserve: {},
  unreserve: {},
  register: { onRepeat: 'merge' },
  reregister: { onRepeat: 'merge' },
  unregister: {},
  shutdown: { isTrouble: true },
  drain: {},
  /** The master tells an agent of an operator's reservation. */
  operation: {},
  agentDisconnected: { isTrouble: true },
  agentUnreachable: { onRepeat: 'merge', isTrouble: true },
  agentGone: { isTrouble: true },
  agentRemoved: {},
  /** The same for the id that an agent had before it registered anew. */
  formerIdUnreachable: {},
  formerIdRemoved: {},
  agentBack: { onRepeat: 'merge' },
  /** An agent comes back without its id. */
  agentNew: {},
  agentActive: {},
  agentDeactivated: {},
  agentDraining: {},
  agentDrained: {},
  /** A ping, a health check or a readiness check is lost. */
  ping: { onRepeat: 'merge', isTrouble: true },
  probe: { onRepeat: 'fold', isTrouble: true },
  readinessProbe: { onRepeat: 'fold', isTrouble: true },
  /** A new weight or quota reaches the allocator. */
  applied: { onRepeat: 'merge', subjectKind: 'other' },
  masterLeads: { subjectKind: 'other' },
  /** The client finds Marathon, with `GET /v2/info`. */
  find: { onRepeat: 'merge', subjectKind: 'framework' },
  subscribe: { onRepeat: 'merge', subjectKind: 'framework' },
  teardown: { subjectKind: 'framework' },
  reconcile: { onRepeat: 'merge', subjectKind: 'framework' },
  revive: { narrated: 'never', subjectKind: 'framework' },
  /** A scheduler's REQUEST call. */
  request: { subjectKind: 'framework' },
  suppress: { narrated: 'never', onRepeat: 'fold', subjectKind: 'framework' },
  rescind: { onRepeat: 'fold', subjectKind: 'framework' },
  inverseOffer: { onRepeat: 'fold', subjectKind: 'framework' },
  inverseAccept: { onRepeat: 'fold', subjectKind: 'framework' },
  inverseDecline: { onRepeat: 'fold', subjectKind: 'framework' },
  /** The master tells a framework that an agent is lost. */
  agentLost: { narrated: 'never', subjectKind: 'framework', isTrouble: true },
  frameworkDisconnected: { subjectKind: 'framework', isTrouble: true },
  abdicates: { subjectKind: 'framework', lane: 'scheduler' }, // Marathon exits because the leading master has changed.
  frameworkBack: { onRepeat: 'merge', subjectKind: 'framework' },
  frameworkRemoved: { subjectKind: 'framework' },
  frameworkError: { subjectKind: 'framework', isTrouble: true },
  /** A message is lost, is delayed, or arrives twice. */
  lost: { onRepeat: 'fold', subjectKind: 'message', isTrouble: true },
  late: { subjectKind: 'message', isTrouble: true },
  doubled: { subjectKind: 'message' },
} as const satisfies Record<string, EventTraits>

export type TaskEventKind = keyof typeof TASK_EVENTS
export type ClusterEventKind = keyof typeof CLUSTER_EVENTS
export type EventKind = TaskEventKind | ClusterEventKind | keyof typeof OFFER_EVENTS | keyof typeof OPENING_EVENTS

export const EVENT_TRAITS: Readonly<Record<EventKind, EventTraits>> = {
  ...TASK_EVENTS,
  ...OFFER_EVENTS,
  ...OPENING_EVENTS,
  ...CLUSTER_EVENTS,
}

export function isClusterKind(kind: EventKind): kind is ClusterEventKind {
  return kind in CLUSTER_EVENTS
}

/** Whether a kind is one of `candidates`: `isKind(event.kind, 'pull', 'fetch')`. */
export function isKind<Kind extends EventKind>(kind: EventKind, ...candidates: readonly Kind[]): kind is Kind {
  return (candidates as readonly EventKind[]).includes(kind)
}
