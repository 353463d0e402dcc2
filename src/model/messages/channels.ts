/**
 * The payload ("body") type of each message by sender, name and receiver. A `Role` is a kind of simulated component,
 * not a Mesos role. `MESSAGE_ENTRIES` lists the messages between two roles; `Bodies` has their types. A name used by
 * two APIs (SUBSCRIBE of schedulers and of executors) has a body for each pair of roles.
 */
import type { Role } from '../roles.ts'
import type { Evolved } from '../dialects.ts'
import type { AllocatorCalls, InverseOfferCallback, OfferCallback } from './allocatorBodies.ts'
import type {
  Checked,
  DaemonAnswer,
  DaemonCalls,
  Exit,
  ProcessCalls,
  RegistryAnswer,
  RegistryCalls,
} from './bcsBodies.ts'
import type { MessageBodies } from './bodies.ts'
import type { Callbacks, DriverCalls, SchedulerEvents } from './driverBodies.ts'
import type {
  ExecutorCallbacks,
  ExecutorCalls,
  ExecutorEvents,
  ExecutorMethods,
  TaskExit,
  TaskSignals,
  UpdateManagerCalls,
} from './executorBodies.ts'
import type { MESSAGE_ENTRIES } from './index.ts'
import type { AnswerStatus, EventType } from './marathon.ts'
import type { HttpAnswer, HttpRequest, MarathonEvent, Probe, ProbeAnswer, StatusUpdateEvent } from './marathonBodies.ts'

/** Statuses with which Mesos answers a call over HTTP. */
type HttpStatuses = Readonly<Record<'200' | '202' | '307' | '400' | '403' | '503', { readonly message?: string }>>

/** Calls of the v0 driver, or of the v1 API, whose fields have other names (`Evolved`). */
type Calls = { readonly [Name in keyof MessageBodies]: MessageBodies[Name] | Evolved<MessageBodies[Name]> }

/** The messages of both `A` and `B`. If both have a name, the body of `A` counts. */
type With<A, B> = A & Omit<B, keyof A>

/** Bodies by `SENDER RECEIVER`. `execdriver`: an executor's driver; `updates`: an agent's status update manager. */
interface Bodies {
  'driver master': Calls
  'driver agent': MessageBodies
  'driver scheduler': Callbacks
  'scheduler driver': DriverCalls
  'scheduler client': Record<AnswerStatus, HttpAnswer> &
    Record<Exclude<EventType, 'status_update_event'>, MarathonEvent> & { status_update_event: StatusUpdateEvent }
  'scheduler task': Record<string, Probe>
  'client scheduler': Record<string, HttpRequest>
  'master driver': With<SchedulerEvents & HttpStatuses, MessageBodies>
  'master agent': MessageBodies
  'master allocator': AllocatorCalls
  'master observer': Record<string, Record<string, never>>
  'allocator master': { offerCallback: OfferCallback; inverseOfferCallback: InverseOfferCallback }
  'observer master': Record<string, { readonly agent: string; readonly slaveId: string }>
  'observer agent': MessageBodies // The master's SlaveObserver, which pings the agent.
  'agent master': MessageBodies
  'agent observer': MessageBodies
  'agent driver': MessageBodies
  'agent execdriver': With<ExecutorEvents & HttpStatuses, MessageBodies>
  'agent updates': UpdateManagerCalls
  'updates agent': UpdateManagerCalls
  'execdriver agent': With<ExecutorCalls, MessageBodies>
  'execdriver executor': ExecutorCallbacks
  'executor execdriver': ExecutorMethods
  'executor task': TaskSignals
  'executor daemon': DaemonCalls // `daemon`, `process` and `registry` are parts of the BCS framework.
  'executor process': ProcessCalls
  'task executor': { exit: TaskExit }
  'task scheduler': Record<string, ProbeAnswer>
  'daemon executor': Record<'200', DaemonAnswer>
  'daemon registry': RegistryCalls
  'daemon process': ProcessCalls
  'registry daemon': Record<'200', RegistryAnswer>
  'process daemon': { exit: Exit }
  'process executor': { checked: Checked }
}

type Entry = (typeof MESSAGE_ENTRIES)[number]

/** Names of the messages from one role to another. */
type NamesBetween<From extends Role, To extends Role> = Extract<Entry, { readonly from: From; readonly to: To }>['name']

/** `T[Key]`, or `never` if there is no such key. */
type Lookup<T, Key> = Key extends keyof T ? T[Key] : never

type Body<From extends Role, To extends Role, Name> =
  Name extends NamesBetween<From, To> ? Lookup<Lookup<Bodies, `${From} ${To}`>, Name> : never

/** Bodies of the messages that a role sends, by name: each is the union over all receivers. */
export type SentBy = {
  readonly [From in Role]: {
    readonly [Name in NamesBetween<From, Role>]: { [To in Role]: Body<From, To, Name> }[Role]
  }
}

/** Bodies of the messages that a role receives, by name: each is the union over all senders. */
export type ReceivedBy = {
  readonly [To in Role]: {
    readonly [Name in NamesBetween<Role, To>]: { [From in Role]: Body<From, To, Name> }[Role]
  }
}
