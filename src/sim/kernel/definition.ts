/**
 * The interface between the kernel of the discrete-event simulator and its components, such as the master or an agent.
 * The kernel imports no component; it gets them all in a `ClusterDefinition`.
 *
 * What is simulated, from large to small:
 * - A host runs processes, and a process contains components, which start and end with it.
 * - A component is an XState state machine with mutable data. It exchanges messages with other components.
 * - A child machine is a further state machine of a component, and shares that component's data and address. The
 *   master has one for each offer. "Machine" means a component or a child machine, never a host.
 *
 * An effect is the function that implements a named XState action. It changes the simulation through `Api`. The types
 * named `Action…` are about something else: what the user does in a scenario, such as crashing an agent.
 * The trace is the recording of a simulation: a list of records, and time series.
 */
import type { ActionRefusal } from '#model/errors/refusal.ts'
import type { RngState } from '#base/rng.ts'
import type { SimTime } from '#base/units.ts'
import type { MessageEntry } from '#model/messages/catalogue.ts'
import type { Role } from '#model/roles.ts'
import type { Action, ActionName, ActionOf, Scenario } from '#model/scenario/types.ts'
import type { TaskRecord } from '#model/trace/records.ts'
import type { AnyStateMachine } from 'xstate'
import type { BulkApi, MachineHandle } from './bulk.ts'

/** What a machine receives: a message (`type` is its name), a timer, the end of a process, or a user's action. */
export interface SimEvent {
  readonly type: string
  /** Id of the message's sender. */
  readonly from?: string
  /** Body of the message. Receivers share the object and must not change it. Typed in `handlers.ts`. */
  readonly body?: unknown
  /** Only on `exited`: the component whose process ended. */
  readonly peer?: string
  readonly [key: string]: unknown
}

/** `A` is the component's `Api`. */
export type Effect<A> = (api: A, event: SimEvent) => void

/** Effects by the names of their XState actions. */
export type Effects<A> = Readonly<Record<string, Effect<A>>>

/** A kind of machine. With the default for `A`, the type accepts a definition whatever `Api` its effects need. */
export interface Definition<A extends Api<unknown> = never> {
  /** Unique name. That of a child machine begins with its component's kind, as in `master/offer`. */
  readonly kind: string
  readonly machine: AnyStateMachine
  readonly effects: Effects<A>
  /** Creates the data of a component. Absent for a child machine. */
  readonly data?: (input: unknown, scenario: Scenario) => A['data']
  /** Whether one of a component's background timers is still going to act, so that the run must not end yet. */
  readonly awaitsTimer?: (data: object, view: NetworkView) => boolean
}

/** How to start one machine. */
export interface MachinePlan {
  /** The `kind` of its `Definition`. */
  readonly kind: string
  readonly id: string
  readonly input: unknown
  /** Processing time per message, ms. Messages that arrive meanwhile are queued. Default 0. */
  readonly serviceMs?: number
  /** Initial state of a component that ran before the scenario began: it performs no entry actions. */
  readonly state?: string
  /** Ids of the components that this one watches from its start, as if it had called `Api.link`. */
  readonly links?: readonly string[]
}

/** How to start a process. */
export interface ProcessPlan {
  /** The name of the process. */
  readonly process: string
  readonly host: string
  /** The components in the process. */
  readonly members: readonly MachinePlan[]
  /** Whether to delete the disk that earlier processes of this name left. */
  readonly wiped?: boolean
}

export interface TimerOptions {
  /** For endless timers, such as a heartbeat's. The simulation ends when only background timers are left. */
  readonly isBackground?: boolean
}

/** One allocation cycle of the master's allocator. */
export interface AllocationEntry {
  /** Serial number of the cycle. */
  readonly run: number
  /** What caused it, such as `addSlave`. */
  readonly trigger: string
  /** The record's body, as consecutive pieces of one JSON text. It can be a megabyte, so joining them would be slow. */
  readonly json: readonly string[]
}

/** A change of a task's state, without the fields that the kernel adds to each record, such as its index `i`. */
export type TaskEntry = Omit<TaskRecord, 'i' | 'at' | 'type' | 'cause'>

/** Maps the name of each message that a component may send to the type of its body. This widest form allows all. */
export type Bodies = Readonly<Record<string, unknown>>

/**
 * To explain why a Marathon app does not run, the scenario is simulated again with possible fixes, such as one more
 * agent. A focus makes these reruns faster by recording little else than that app.
 */
export interface Focus {
  readonly app: string
  /**
   * The number of running, healthy and ready instances that the fix must beat. If it is 2, details are recorded only
   * once 3 instances serve, or all that the app wants. A rerun without a fix has -1, and so always records details.
   */
  readonly serving: number
}

/**
 * The kernel's functions for effects, bound to one machine. Calls take effect immediately in the simulated world, in
 * the order in which they are made.
 */
export interface Api<Data, Sent = Bodies> {
  readonly now: SimTime
  /** Id of the machine whose effect runs. */
  readonly id: string
  readonly scenario: Scenario
  /** The mutable data of the component; its child machines share it. */
  readonly data: Data
  /** The machine's XState context. */
  readonly context: object
  /** Random stream of the component, shared with its child machines. */
  readonly rng: RngState
  /** Persistent storage of the process: survives its end, whose time the kernel stores as `endedAtMs`. Plain data. */
  readonly disk: Record<string, unknown>
  /** Cheaper machines and timers for things as numerous as offers. They are held by reference, not found by id. */
  readonly bulk: BulkApi

  /** Sends a message to a component: over the network, or without delay if both are in the same process. */
  send<Name extends keyof Sent & string>(to: string, name: Name, body: Sent[Name]): void
  /** Makes a machine of this process handle an event now. Returns false if it does not exist or ignores the event. */
  sendEvent(id: string, event: SimEvent): boolean
  /** Starts a machine in this process. With `state` it starts there and performs no entry actions. */
  spawn(kind: string, id: string, input: unknown, state?: string): void
  /** Removes a machine of this process and cancels its timers. */
  removeMachine(id: string): void
  hasMachine(id: string): boolean
  /** A reference to a machine of this process, to read its state without a look-up by id. */
  machine(id: string): MachineHandle | null
  /** The state of a machine of this process, such as `connected.active`; null if there is no such machine. */
  stateOf(id: string): string | null
  contextOf(id: string): object | null

  /**
   * Starts a named timer, and replaces a running one of the same name. When it is due, this machine receives `event`,
   * by default `{ type: name }`.
   */
  startTimer(name: string, delayMs: number, event?: SimEvent, options?: TimerOptions): void
  cancelTimer(name: string): void
  /** Virtual time at which the timer is due, or null if it does not run. */
  timerDueAt(name: string): SimTime | null
  /** Id of a string in the trace's table of interned strings. */
  intern(text: string): number
  uuid(): string

  /** Watches another component, as in libprocess: when the process of `to` ends, this component receives `exited`. */
  link(to: string): void
  /** As `link`, but `exited` may arrive before the peer's last messages: an HTTP stream has a connection of its own. */
  linkStream(to: string): void
  unlink(to: string): void
  /** Closes the connection of a component that linked to this one; the component receives `exited`. */
  hangUp(watcher: string): void
  /** Whether the component's process runs. This bypasses the network, so it is meant for the caller's own host. */
  isUp(id: string): boolean

  startProcess(plan: ProcessPlan): void
  /** Ends a process: removes its machines, cancels their timers, and notifies the components that linked to it. */
  endProcess(process: string): void
  /** Ends a process and starts it again after a delay, as a supervisor such as systemd does. */
  restartProcess(plan: ProcessPlan, delayMs: number): void

  /** Writes a `task` record to the trace. */
  recordTask(entry: TaskEntry): void
  /** Writes an `allocation` record to the trace. */
  recordAllocation(entry: AllocationEntry): void
  /** Whether this run records series. If false, skip computing their points. */
  readonly recordsSeries: boolean
  /** Null in a normal run. */
  readonly focus: Focus | null
  /** Writes a point, one sample of a time series. `series` is its name, or the id that `intern` gave that name. */
  recordPoint(series: string | number, value: number, body?: unknown): void
  /** Writes a point whose body is JSON already. */
  recordJsonPoint(series: string, value: number, json: string): void
}

/** The kernel's functions for performing a user's action. */
export interface ActionApi extends WorldView {
  hasMachine(id: string): boolean
  /** Makes a component handle an event now. Returns false if it ignored the event. */
  sendEvent(id: string, event: SimEvent): boolean
  startProcess(plan: ProcessPlan): void
  endProcess(process: string): void
  processUp(process: string): boolean
  /** What the processes of this name have stored, also if none runs. */
  diskOf(process: string): Readonly<Record<string, unknown>> | undefined
  /** Ends all processes of a host, and tells nobody. */
  powerOff(host: string): void
  powerOn(host: string): void
  isPoweredOff(host: string): boolean
  processesOn(host: string): readonly string[]
  /** When the supervisor will start an ended process again, or null. `endProcess` cancels that restart. */
  restartsAt(process: string): SimTime | null
}

/** An action of a scenario: whether it is possible, and its effect. */
export interface ActionDefinition<A = Action, Context = ActionApi> {
  /** Returns why the action is not possible now, or null. Changes nothing. */
  readonly whyNot: (context: Context, action: A) => ActionRefusal | null
  /** Performs the action. Called only if it is possible. */
  readonly perform: (context: Context, action: A) => void
}

export type ActionTable<Names extends ActionName, Context = ActionApi> = {
  readonly [N in Names]: ActionDefinition<ActionOf<N>, Context>
}

/** A condition on the whole world, checked after an event. `check` describes the violation, or returns null. */
export interface Invariant {
  readonly name: string
  readonly check: (view: WorldView) => string | null
}

/** Read-only view of the running simulation, for invariants, actions and HTTP responses. */
export interface WorldView {
  readonly now: SimTime
  readonly scenario: Scenario
  dataOf(id: string): object | null
  stateOf(id: string): string | null
  contextOf(id: string): object | null
  /** Ids of the running machines, in the order in which they started. */
  ids(): Iterable<string>
}

export interface NetworkView extends WorldView {
  /** Whether `peer` is running, and the link to it is cut in neither direction. */
  areConnected(id: string, peer: string): boolean
  /** Whether a `loseNext` action is waiting for such a message. */
  losesNext(from: string, to: string, name: string): boolean
}

export interface ClusterDefinition {
  readonly definitions: ReadonlyMap<string, Definition>
  /** Looks up a type of message. A `Role` is a kind of component, such as `agent`, and not a Mesos role. */
  readonly entry: (name: string, from: Role, to: Role) => MessageEntry | undefined
  /** Processes of the scenario's start, each with its start time. */
  readonly boot: (scenario: Scenario) => readonly (ProcessPlan & { readonly startAtMs: number })[]
  /** Actions by name, without those of the network, which the kernel defines (`networkActions.ts`). */
  readonly actions: Partial<ActionTable<ActionName>>
  readonly invariants: readonly Invariant[]
}
