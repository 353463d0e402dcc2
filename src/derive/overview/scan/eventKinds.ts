/**
 * Lists the kinds of events that a chapter of the Overview collects, and how the events of each kind are grouped into
 * the rows of the chapter's sequence diagram.
 */

interface Traits {
  /** `merged`: one row, however far apart the events are. `once`: one row, into which later events fold. */
  readonly rows?: 'merged' | 'once'
  /** Whether a pause after it needs no note of its own. */
  readonly explainsPause?: true
  /** What `subject` names, if not an agent. */
  readonly about?: 'framework' | 'message' | 'other'
  readonly isTrouble?: true
}

/** Events that have a `task`, or belong to a workload's launch. */
const TASK_EVENTS = {
  accept: {},
  launch: {},
  start: {},
  pull: { explainsPause: true },
  fetch: { explainsPause: true },
  download: { explainsPause: true },
  status: {},
  /** An executor reports an unchanged state, as that of BCS does periodically. */
  report: { rows: 'once', explainsPause: true },
  resend: { rows: 'once', explainsPause: true },
  /** The master repeats a known state, as in a reconciliation. */
  confirm: { rows: 'merged' },
  /** Status updates with the result of a check by Mesos; `healthy` and `unhealthy` are Marathon's events. */
  health: { rows: 'once' },
  healthFails: { rows: 'once', explainsPause: true },
  healthy: {},
  unhealthy: { rows: 'once', explainsPause: true, isTrouble: true },
  /** A status update has not been passed on to the scheduler for long. */
  unheard: { isTrouble: true },
  kill: {},
  killAgain: { rows: 'once', explainsPause: true, isTrouble: true },
  destroyed: { isTrouble: true },
  /** A task is removed with its framework. */
  removedWith: { isTrouble: true },
  backoff: { rows: 'once', explainsPause: true },
  failedAgain: { isTrouble: true },
  reloadCommand: {},
  restartCommand: {},
  daemonAsked: {},
  daemonStarts: {},
  daemonStops: {},
  daemonReloads: {},
  orphan: { isTrouble: true },
  processExits: { isTrouble: true },
  sigkill: { isTrouble: true },
} as const satisfies Record<string, Traits>

/** Offers, the answers to them, and notes on waits. */
const OFFER_EVENTS = {
  offer: {},
  decline: {},
  timeout: {},
  /** Notes: the allocator's DRF order, a launch on an offer held from before, a wait for the next allocation. */
  compare: {},
  kept: {},
  round: {},
  wait: { explainsPause: true },
} as const satisfies Record<string, Traits>

/** Events whose rows tell what begins a chapter. */
const OPENING_EVENTS = {
  action: { rows: 'merged' },
  refusal: { explainsPause: true },
  wants: {},
  /** A workload runs again without a launch. */
  runsAgain: {},
} as const satisfies Record<string, Traits>

/** Events of the master, agents and frameworks. Their rows need only the text `row.KIND`. */
const CLUSTER_EVENTS = {
  /** An app is changed as a member of a group. */
  member: { about: 'other' },
  reserve: {},
  unreserve: {},
  register: { rows: 'merged' },
  reregister: { rows: 'merged' },
  unregister: {},
  shutdown: { isTrouble: true },
  drain: {},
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
  ping: { rows: 'once', isTrouble: true },
  probe: { rows: 'once', isTrouble: true },
  readinessProbe: { rows: 'once', isTrouble: true },
  applied: { rows: 'merged', about: 'other' },
  masterLeads: { about: 'other' },
  find: { rows: 'merged', about: 'framework' },
  subscribe: { rows: 'merged', about: 'framework' },
  teardown: { about: 'framework' },
  reconcile: { rows: 'merged', about: 'framework' },
  revive: { about: 'framework' },
  request: { about: 'framework' },
  suppress: { rows: 'once', about: 'framework' },
  rescind: { rows: 'once', about: 'framework' },
  inverseOffer: { rows: 'once', about: 'framework' },
  inverseAccept: { rows: 'once', about: 'framework' },
  inverseDecline: { rows: 'once', about: 'framework' },
  agentLost: { about: 'framework', isTrouble: true },
  frameworkDisconnected: { about: 'framework', isTrouble: true },
  abdicates: { about: 'framework' },
  frameworkBack: { rows: 'merged', about: 'framework' },
  frameworkRemoved: { about: 'framework' },
  frameworkError: { about: 'framework', isTrouble: true },
  lost: { rows: 'once', about: 'message', isTrouble: true },
  late: { about: 'message', isTrouble: true },
  doubled: { about: 'message' },
} as const satisfies Record<string, Traits>

export type TaskEventKind = keyof typeof TASK_EVENTS
export type OfferEventKind = keyof typeof OFFER_EVENTS
export type OpeningEventKind = keyof typeof OPENING_EVENTS
export type ClusterEventKind = keyof typeof CLUSTER_EVENTS
export type EventKind = TaskEventKind | OfferEventKind | OpeningEventKind | ClusterEventKind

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
