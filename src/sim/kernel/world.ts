/**
 * The state of a discrete-event simulation. It is plain data, so that a checkpoint is simply a deep copy.
 *
 *     process              an OS process, which can crash and restart
 *       component          a state machine that sends and receives messages, such as `master`
 *         child machine    a state machine for one thing that the component tracks, such as `master/offer:O7`
 *
 * An `Instance` is a running component or child machine. Messages and timers wait in `World.queue` until they are due.
 *
 * What happens is logged in the trace, a list of records. An "ordinal" is the index of a record. The trace stores each
 * string only once, and refers to it by a number, its "string id".
 */
import { getOrAdd } from '#base/collections.ts'
import type { ExpectedMessage } from '#model/actions/losses.ts'
import type { MessagePattern } from '#model/actions/messagePattern.ts'
import type { RngState } from '#base/rng.ts'
import type { SimTime } from '#base/units.ts'
import type { Span } from '#model/scenario/types.ts'
import type { MessageEntry } from '#model/messages/catalogue.ts'
import type { Halt } from '#model/protocol.ts'
import type { Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import type { ChartEffect, ChartState, Stepper } from '../charts/stepper.ts'
import type { Api, Definition, Effect, ProcessPlan, SimEvent } from './definition.ts'
import { makeQueue, type DueQueue } from './queue.ts'

// Keys of caches in `Instance` and `Mailbox`. A deep copy omits symbol keys, so checkpoints do not contain the caches.
export const API: unique symbol = Symbol('api')
export const KIND: unique symbol = Symbol('kind')
export const LAST_ROUTE: unique symbol = Symbol('route')
export const ROUTE_BY_NAME: unique symbol = Symbol('routes')

export class World {
  now: SimTime = 0
  /** The `seq` that the next queue entry will get. */
  seq = 0
  readonly queue: DueQueue = makeQueue()
  readonly instances = new Map<string, Instance>()
  readonly processes = new Map<string, Process>()
  /** Ended processes that their supervisor will start again, with the time at which it will. */
  readonly restarts = new Map<string, SimTime>()
  /** Hosts without power, each with the components that died with it. */
  readonly poweredOff = new Map<string, readonly string[]>()
  /** Files on disk, by process; they survive its end. */
  readonly disks = new Map<string, Record<string, unknown>>()
  /** Number of messages sent so far, by sender. */
  readonly sentBy = new Map<string, SentCounter>()
  /** Network connections: by sender, then by receiver. */
  readonly pairs = new Map<string, Map<string, Pair>>()
  /** As with libprocess' `link`, a component may watch a peer, and gets the event `exited` when that ends. */
  readonly watchersByPeer = new Map<string, Set<string>>()
  /** Inverse of `watchersByPeer`: the components that each watcher watches. */
  readonly peersByWatcher = new Map<string, Set<string>>()
  /** The watches that are HTTP event streams, as `PEER>WATCHER`. There, `exited` may overtake the last message. */
  readonly streamLinks = new Set<string>()
  /** Random generators by component. They outlive the process, so that a restart does not repeat the same numbers. */
  readonly rngs = new Map<string, RngState>()
  readonly faults: Faults
  /** Index of the next action of the scenario. */
  nextActionIndex = 0
  /** Number of queue entries that are not background timers. At 0 the run may end as `quiet`. */
  foregroundEntries = 0
  /** The last time at which an action was performed, or `foregroundEntries` was above 0. */
  busyUntil: SimTime = 0
  /** Number of events processed so far. */
  events = 0
  /** Names of violated invariants, so that each is recorded only once. */
  readonly brokenInvariants = new Set<string>()
  /**
   * A run can have millions of names such as `master/offer:O7`, too many to hash. So `numberedNames.ts` finds their
   * string ids here, by prefix (`master/offer:O`) and then by number (7).
   */
  readonly numberedNameIds = new Map<string, Int32Array>()
  /** Why the run has ended: it reached the scenario's end, had nothing left to do, or grew too large. */
  halted: Halt | null = null

  constructor(latency: Span, linkLatencies: Faults['linkLatencies']) {
    this.faults = {
      cuts: new Set(),
      pending: [],
      deliverAt: new Map(),
      losses: [],
      awaited: [],
      latency,
      linkLatencies,
    }
  }
}

export interface Instance {
  readonly id: string
  readonly kind: string
  readonly process: string
  /** Id of the component that owns the machine: `master` for `master/offer:O7`. A component owns itself. */
  readonly owner: string
  /** The instance with the id `owner`, to save looking it up. Null while a component is being created. */
  ownerInstance: Instance | null
  state: ChartState
  /** The component's mutable data. Null for child machines, which use their owner's. */
  readonly data: object | null
  readonly rng: RngState
  /** String id of `id`. */
  nameId: number
  /** Null for child machines: they send under their owner's id and receive no messages. */
  mail: Mailbox | null
  /** Running timers that have a name; null until the first one. */
  timers: Map<string, Timer> | null
  /** Number of running timers whose `name` is null. */
  unnamedTimerCount: number
  /** Index in `Process.childMachines`; -1 for a component. */
  indexInProcess: number
  /** Whether the machine was removed. */
  gone: boolean
  /** Whether the machine is left out of `World.instances` for speed, as those of offers are. Its owner keeps it. */
  isAnonymous: boolean
  /** Cache: the object through which the machine's actions call the kernel. */
  [API]?: Api<object> | null
  /** Cache: the `Kind` that `kind` names. */
  [KIND]?: Kind | null
}

export const isComponent = ({ id, owner }: Instance): boolean => owner === id

export interface Mailbox {
  /** The sort of component, such as `agent`; not a Mesos role. */
  readonly role: Role
  /** Number of messages ever sent under the component's id, also by earlier processes. */
  readonly sentCounter: SentCounter
  /** Time that the component takes for each message. */
  readonly serviceMs: number
  /** Id of the message that is being handled; later ones wait in the inbox. */
  busyWith: string | null
  inbox: Flight[] | null
  /** Caches: the route of the last message sent, and the last route for each message name. */
  [LAST_ROUTE]?: Route | null
  [ROUTE_BY_NAME]?: Map<string, Route> | null
}

/** A component's function that performs an action (an "effect") of its state machine. */
export type Handler = Effect<Api<object>>

/** Data shared by all machines of one kind. */
export interface Kind {
  readonly definition: Definition
  /** Computes the next state and the effects for an event. */
  readonly stepper: Stepper
  /** By the `type` of the effect. */
  readonly handlers: ReadonlyMap<string, Handler>
  /** Cache of the last look-up in `handlers`. */
  lastEffect: ChartEffect | null
  lastHandler: Handler | null
}

/** What all messages of one name between two components have in common, so that it is computed only once. */
export interface Route {
  readonly from: string
  readonly to: string
  readonly name: string
  /** Instance that had the receiver's id when the newest message was sent, if any. */
  readonly receiver: Instance | null
  /** Whether sender and receiver are in the same process. */
  readonly isLocal: boolean
  /** String ids of `from`, `to` and `name`. */
  readonly fromId: number
  readonly toId: number
  readonly nameId: number
  /** Level of detail at which the UI shows the message. */
  readonly depth: Depth
  /**
   * DC/OS documents a task launch as twelve steps, and the UI labels messages with their step's number. An offer has
   * `'offer'` instead of a number, because its step depends on whether the framework has a task to launch.
   */
  readonly step: MessageEntry['step']
  /** The entry of `World.pairs`; null until it is first needed. */
  pair: Pair | null
}

/** The connection from one sender to one receiver. `rng` draws its latencies; `lastArrival` keeps messages in order. */
export interface Pair {
  readonly rng: RngState
  lastArrival: SimTime
}

/** An object, so that `World.sentBy` and the sender's `Mailbox` share one count. */
export interface SentCounter {
  count: number
}

export interface Process {
  readonly name: string
  readonly host: string
  /** Ids of the components, in starting order. */
  readonly components: Set<string>
  /** The child machines of these components, in no order. */
  readonly childMachines: Instance[]
}

interface Queued {
  /** When the entry is due. */
  readonly at: SimTime
  /** Order among the entries of one instant; set by `addToQueue`. */
  seq: number
}

/** A message in flight, which arrives when its entry in the queue is due. */
export interface Flight extends Queued {
  readonly kind: 'flight'
  /** Number of the message among all of its sender; the message id is `SENDER#NUMBER`. */
  readonly number: number
  /** The sender, receiver and name of the message. */
  readonly route: Route
  readonly body: unknown
  /** Ordinal of its `sent` record. */
  readonly sentOrdinal: number
  /** `route.step`, with `'offer'` resolved to a number. */
  readonly step: number
}

/** A running timer and its entry in the queue. Once `live` is false, the entry is ignored. */
export interface Timer extends Queued {
  readonly kind: 'timer'
  readonly instance: Instance
  /** Key in `Instance.timers`. Null for very frequent timers, whose starter keeps this object instead. */
  name: string | null
  /** String id of the timer's label in the trace. */
  readonly nameId: number
  readonly event: SimEvent
  /** Ordinal of the record of its start. */
  readonly cause: number
  /** A background timer, such as that of a heartbeat, does not keep the run from ending. */
  readonly isBackground: boolean
  live: boolean
}

/** Queue entries other than messages and timers. `cause` is the ordinal of the record that led to the job. */
export type KernelJob =
  /** Tells a watcher that its peer has ended or, with `isPeerAlive`, that only their connection has. */
  | {
      readonly kind: 'exited'
      readonly watcher: string
      readonly peer: string
      readonly cause: number
      readonly isPeerAlive: boolean
    }
  /** A component has finished processing a message. */
  | { readonly kind: 'service'; readonly receiver: string; readonly flight: Flight; readonly cause: number }
  | { readonly kind: 'boot'; readonly plan: ProcessPlan }
  | { readonly kind: 'restart'; readonly plan: ProcessPlan; readonly cause: number }

/** Jobs are wrapped so that the queue holds only three object shapes, which JavaScript engines access faster. */
export type QueueEntry = Flight | Timer | (Queued & { readonly kind: 'job'; readonly job: KernelJob })

/** A fault that applies to the next matching messages. A null `name` matches every message. */
export interface MessageFault {
  readonly what: 'lose' | 'duplicate' | 'delay'
  readonly from: string
  readonly to: string
  readonly name: string | null
  messagesLeft: number
  /** The added latency of a `delay`. */
  readonly byMs: number
}

export interface Faults {
  /** Directions that no message passes, as `FROM>TO`. */
  readonly cuts: Set<string>
  readonly pending: MessageFault[]
  /** Message id to the virtual time at which it is delivered. */
  readonly deliverAt: Map<string, SimTime>
  /** The `loseMessage` actions whose message was not sent yet. */
  readonly losses: (ExpectedMessage & { readonly message: string })[]
  /** The patterns of actions, each with the `index` of its action, its `matches` so far, and the `id` of the nth. */
  awaited: { readonly pattern: MessagePattern; readonly index: number; matches: number; id: string | null }[]
  latency: Span
  readonly linkLatencies: { between: readonly [string, string]; latency: Span }[]
}

/** Frees the memory of a run that will not continue, by emptying the world's maps, sets and queue. */
export function releaseWorld({ queue, ...world }: World): void {
  for (const member of Object.values(world)) if (member instanceof Map || member instanceof Set) member.clear()
  Object.assign(queue, makeQueue())
}

/** Id of a message in the trace: the sender's id and the number of messages it had sent by then. */
export function flightId({ route, number }: Flight): string {
  return `${route.from}#${number}`
}

/** Number of messages sent under an id; it continues when the process restarts. */
export function sentCounterOf(world: World, id: string): SentCounter {
  return getOrAdd(world.sentBy, id, () => ({ count: 0 }))
}
