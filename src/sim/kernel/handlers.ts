/**
 * Typed messages for the receiving side: a handler declares the messages that it handles and gets their typed bodies. A
 * chart is a state machine's definition, an effect implements one of its actions, and a role is a kind of component.
 */
import { getOrAdd } from '#base/collections.ts'
import type { ReceivedBy } from '#model/messages/channels.ts'
import type { Role } from '#model/roles.ts'
import type { Effect, SimEvent } from './definition.ts'

export interface MessageEvent<Type extends string, Body> extends SimEvent {
  readonly type: Type
  readonly body: Body
}

/** A message as a role receives it: `Received<'agent', 'KillTaskMessage'>`. */
export type Received<To extends Role, Name extends keyof ReceivedBy[To] & string> = {
  [N in Name]: MessageEvent<N, ReceivedBy[To][N]>
}[Name]

/** The first event of a machine: its body is the `input` that the machine was started with. */
export type Started<Input> = MessageEvent<'start', Input>

/** Declared events by handler; read by the test that compares them with the charts. */
const declared = new WeakMap<object, Set<string>>()

/**
 * An effect for the events that its handler declares: `on('KillTaskMessage', killTask)`. It returns the handler itself
 * and filters nothing at run time. Instead, a test checks that no chart runs the effect at another event.
 */
export function on<A, E extends MessageEvent<string, unknown>>(
  types: E['type'] | readonly E['type'][],
  handler: (api: A, event: E) => void,
): Effect<A> {
  declare(handler, typeof types === 'string' ? [types] : types)
  return handler as unknown as Effect<A>
}

/** `on` for one role's messages, whose handlers then need no types: `const on = receiver<DriverApi, 'driver'>()`. */
export function receiver<A, To extends Role>(): <Name extends keyof ReceivedBy[To] & string>(
  types: Name | readonly Name[],
  handler: (api: A, event: Received<To, Name>) => void,
) => Effect<A> {
  return on
}

function declare(handler: object, types: Iterable<string>): void {
  const known = getOrAdd(declared, handler, () => new Set())
  for (const type of types) known.add(type)
}

/** Gives `wrapper` the declared events of the effect that it calls. */
export function withSameEventTypes<A>(effect: Effect<A>, wrapper: Effect<A>): Effect<A> {
  const types = declaredEvents(effect)
  if (types) declare(wrapper, types)
  return wrapper
}

/** The events that an effect was declared for, or null for an effect that reads no message. */
export function declaredEvents(effect: object): ReadonlySet<string> | null {
  return declared.get(effect) ?? null
}

/** Type guard for use in a chart: `isMessage(event, 'agent', 'PingSlaveMessage') && event.body.connected`. */
export function isMessage<To extends Role, Name extends keyof ReceivedBy[To] & string>(
  event: SimEvent,
  _to: To,
  name: Name,
): event is MessageEvent<Name, ReceivedBy[To][Name]> {
  return event.type === name
}
