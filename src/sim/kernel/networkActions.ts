/** Implements the scenario actions that inject network faults: cut links, and lost, late or duplicated messages. */
import type { NetworkAction } from '#model/actions/descriptions.ts'
import { isExpectedMessage, LOST_BY_ACTION } from '#model/actions/losses.ts'
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import type { ActionOf, Span } from '#model/scenario/types.ts'
import { applyWhenSent, takeMessageId } from './awaitedMessages.ts'
import type { ActionDefinition, ActionTable } from './definition.ts'
import { dropFlight } from './network.ts'
import { hangUp } from './processes.ts'
import { findEntries, moveEntry, removeEntry } from './queue.ts'
import { instanceOf, type Sim } from './sim.ts'
import { flightId, type Flight, type MessageFault, type QueueEntry } from './world.ts'
import { directionKey } from './links.ts'

type NextMessageAction = ActionOf<'loseNext' | 'duplicateNext' | 'delayNext'>

/** Definition of an action that adds a rule for the next messages from one component to another. */
function nextMessageFault(what: MessageFault['what']): ActionDefinition<NextMessageAction, Sim> {
  return {
    whyNot: (sim, action) => (withinOneProcess(sim, action) ? refuse('sameProcess') : null),
    perform: ({ world }, { from, to, name = null, count = 1, byMs = 0 }) => {
      world.faults.pending.push({ what, from, to, name, messagesLeft: count as number, byMs: byMs as number })
    },
  }
}

function withinOneProcess(sim: Sim, { from, to }: NextMessageAction): boolean {
  const sender = instanceOf(sim, from)
  return sender !== undefined && sender.process === instanceOf(sim, to)?.process
}

/** Both directions of a link. */
function directionsOf({ between: [a, b] }: ActionOf<'cutLink' | 'healLink'>): readonly string[] {
  return [directionKey(a, b), directionKey(b, a)]
}

function deliverAtRefusal(sim: Sim, { message, deliverMs }: ActionOf<'deliverAt'>): ActionRefusal | null {
  if (deliverMs < sim.world.now) return refuse('arrivalInPast')
  return message === undefined ? null : arrivedRefusal(sim, message)
}

function loseMessageRefusal(sim: Sim, action: ActionOf<'loseMessage'>): ActionRefusal | null {
  if (action.message === undefined) return null
  const [flight] = findEntries(sim.world.queue, isMessageWithId(action.message))
  if (!flight) return arrivedRefusal(sim, action.message)
  const { name, to, isLocal } = flight.route
  if (!isExpectedMessage(action, name, to)) return refuse('otherMessage', { name, to })
  return isLocal ? refuse('sameProcess') : null
}

/** An action may name a message that is not sent yet; one that was sent must still be in flight. */
function arrivedRefusal(sim: Sim, message: string): ActionRefusal | null {
  const separatorAt = message.lastIndexOf('#') // The id `SENDER#n` names the sender's n-th message.
  const [sender, serial] = [message.slice(0, separatorAt), Number(message.slice(separatorAt + 1))]
  const wasSent = serial <= (sim.world.sentBy.get(sender)?.count ?? 0)
  return wasSent && findEntries(sim.world.queue, isMessageWithId(message)).length === 0
    ? refuse('messageNotInFlight')
    : null
}

/** Predicate for the queue entry of the undelivered message with this id. */
function isMessageWithId(id: string): (queued: QueueEntry) => queued is Flight {
  return (queued): queued is Flight => queued.kind === 'flight' && flightId(queued) === id
}

/**
 * Finds the connection from the component `of` to its `peer`. As with `link` in libprocess, the first one watches the
 * second, and is notified when the connection breaks. Either end may be a framework's scheduler driver, `driver:ID`.
 */
function connectionOf({ world }: Sim, { of, peer }: ActionOf<'closeConnection'>) {
  const ends = (id: string): readonly string[] => [id, `driver:${id}`]
  for (const watched of ends(peer))
    for (const watcher of ends(of)) if (world.watchersByPeer.get(watched)?.has(watcher)) return { watched, watcher }
  return null
}

export const NETWORK_ACTIONS: ActionTable<NetworkAction, Sim> = {
  cutLink: {
    whyNot: ({ world }, action) =>
      directionsOf(action).every((direction) => world.faults.cuts.has(direction)) ? refuse('linkCut') : null,
    perform: ({ world }, action) => {
      for (const direction of directionsOf(action)) world.faults.cuts.add(direction)
    },
  },
  cutOneWay: {
    whyNot: ({ world }, { from, to }) =>
      world.faults.cuts.has(directionKey(from, to)) ? refuse('directionCut') : null,
    perform: ({ world }, { from, to }) => void world.faults.cuts.add(directionKey(from, to)),
  },
  healLink: {
    whyNot: ({ world }, action) =>
      directionsOf(action).some((direction) => world.faults.cuts.has(direction)) ? null : refuse('linkNotCut'),
    perform: ({ world }, action) => {
      for (const direction of directionsOf(action)) world.faults.cuts.delete(direction)
    },
  },
  closeConnection: {
    whyNot: (sim, action) =>
      connectionOf(sim, action) ? null : refuse('noConnection', { of: action.of, peer: action.peer }),
    perform: (sim, action) => {
      const connection = connectionOf(sim, action)
      if (connection) hangUp(sim, connection.watched, connection.watcher)
    },
  },
  setLatency: {
    whyNot: () => null,
    perform: ({ world }, { between, latencyMs }) => {
      const latency: Span = typeof latencyMs === 'number' ? [latencyMs, latencyMs] : latencyMs
      if (between) world.faults.linkLatencies.push({ between, latency })
      else world.faults.latency = latency
    },
  },
  loseNext: nextMessageFault('lose'),
  duplicateNext: nextMessageFault('duplicate'),
  delayNext: nextMessageFault('delay'),
  loseMessage: {
    whyNot: loseMessageRefusal,
    /** Drops a message in flight, with its duplicate, or remembers the id until the message is sent. */
    perform: (sim, action) => {
      const message = takeMessageId(sim.world, action)
      if (message === null) return
      const flights = findEntries(sim.world.queue, isMessageWithId(message)).filter(({ route }) => !route.isLocal)
      if (flights.length === 0) applyWhenSent(sim.world, action, message)
      for (const flight of flights) {
        removeEntry(sim.world.queue, flight)
        dropFlight(sim, flight, LOST_BY_ACTION)
      }
    },
  },
  deliverAt: {
    whyNot: deliverAtRefusal,
    /** Moves a message in flight to the new arrival time, or stores that time until the message is sent. */
    perform: ({ world }, action) => {
      const message = takeMessageId(world, action)
      if (message === null) return
      if (!moveEntry(world.queue, isMessageWithId(message), action.deliverMs)) applyWhenSent(world, action, message)
    },
  },
}
