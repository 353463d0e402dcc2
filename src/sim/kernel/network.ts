/**
 * Sends and delivers messages between components. A `Flight` is a message under way. Its `Route` is what all messages
 * with the same sender, receiver and name have in common.
 * 1. `sendMessage` queues the flight: within a process for the same instant, else after the link's latency.
 * 2. `handleArrival` takes it when it is due. It waits in the inbox while the receiver is busy.
 * 3. The receiver's state machine gets it: at once, or in `finishService` if the receiver has a service time.
 *
 * Senders and receivers are running state machines (`Instance`). A component, such as the master, has a mailbox; its
 * child machines have none. Sending, delivery and loss each add a record to the trace, the log of the run. Each record
 * has a `cause`, which is the index (ordinal) of the record that led to it.
 */
import { LOST_BY_ACTION } from '#model/actions/losses.ts'
import { countAwaited } from './awaitedMessages.ts'
import { ACCEPT_STEP, launchStepOf } from './launchStep.ts'
import { stepInstance } from './machines.ts'
import { enqueueJob, addToQueue, instanceOf, type Sim } from './sim.ts'
import { flightId, sentCounterOf, type Flight, type Instance, type MessageFault, type Route } from './world.ts'
import { consumeFault, drawArrivalTime, forcedArrival, isChosenForLoss, isCut, pairOf } from './links.ts'
import { routeOf } from './routes.ts'

const NEVER_ARRIVES = Number.NaN

export function sendMessage(sim: Sim, from: Instance, to: string, name: string, body: unknown): void {
  // A message is identified by its sender and a serial number. The mailbox caches the counter, to save a look-up.
  const counter = from.mail?.sentCounter ?? sentCounterOf(sim.world, from.id)
  counter.count += 1
  const serial = counter.count
  const route = routeOf(sim, from, to, name)
  if (sim.world.faults.awaited.length > 0) countAwaited(sim, route, serial)
  if (route.isLocal) {
    const at = forcedArrival(sim, from.id, serial) ?? sim.world.now // The scenario may dictate a message's arrival.
    addToQueue(sim.world, recordSent(sim, route, serial, at, body))
  } else sendOverNetwork(sim, route, serial, body)
}

/** Writes the `sent` record and returns the flight, which arrives at `at`. `addToQueue` sets its tie-breaker `seq`. */
function recordSent(sim: Sim, route: Route, serial: number, at: number, body: unknown, isLost = false): Flight {
  const { world, recorder, cause } = sim
  const step = launchStepOf(sim, route, body) // The number that labels the message's arrow in the diagram.
  const recordedArrival = isLost ? NEVER_ARRIVES : at
  // No later record tells what a lost message carried, so its body is always kept. So is that of a launch, which may
  // still be lost on arrival.
  const recordedBody = sim.recordsBodies || isLost || step === ACCEPT_STEP ? body : undefined
  const sentOrdinal = recorder.sent(world.now, route, cause, serial, recordedArrival, step, recordedBody)
  return { kind: 'flight', at, seq: 0, number: serial, route, body, sentOrdinal, step }
}

/** Sends a message to another process, through the network and its faults. */
function sendOverNetwork(sim: Sim, route: Route, serial: number, body: unknown): void {
  const { from, to, name } = route
  const fault = consumeFault(sim, from, to, name)
  const why = isChosenForLoss(sim, route, serial) ? LOST_BY_ACTION : lossReason(sim, from, to, fault)
  route.pair ??= pairOf(sim, from, to) // The state of the connection, cached to save a look-up.
  const extraDelayMs = fault?.what === 'delay' ? fault.byMs : 0
  // Drawn even for a lost or forced message, so that later messages get the same random latencies as without the fault.
  const randomArrival = drawArrivalTime(sim, from, to, extraDelayMs, route.pair)
  const at = forcedArrival(sim, from, serial) ?? randomArrival
  const flight = recordSent(sim, route, serial, at, body, /* isLost */ why !== null)
  if (why !== null) return dropFlight(sim, flight, why)
  addToQueue(sim.world, flight)
  if (fault?.what === 'duplicate') addToQueue(sim.world, { ...flight, at: drawArrivalTime(sim, from, to) })
}

function lossReason(sim: Sim, from: string, to: string, fault: MessageFault | null): string | null {
  if (fault?.what === 'lose') return LOST_BY_ACTION
  if (isCut(sim, from, to)) return 'the link is cut'
  return null
}

/** Records the loss of a message. The diagram finds its `sent` record through `link`. */
export function dropFlight(sim: Sim, flight: Flight, why: string): void {
  const { step, sentOrdinal: sent } = flight
  const { from, to, name, depth } = flight.route
  const at = sim.world.now
  sim.recorder.add({ at, type: 'lost', from, to, name, cause: sent, link: sent, depth, step, body: { why } })
}

/**
 * The route's `receiver` is the instance that had the id `to` when the message was sent. If it has ended since, only a
 * local message goes to its successor. A remote one is lost with the connection: a restarted master does not get it.
 */
function receiverOf(sim: Sim, { isLocal, receiver, to }: Route): Instance | undefined {
  if (receiver && !receiver.gone) return receiver
  return isLocal ? instanceOf(sim, to) : undefined
}

/** Delivers an arrived message, or puts it into the inbox while the receiver is busy. */
export function handleArrival(sim: Sim, flight: Flight): void {
  const { route } = flight
  const receiver = receiverOf(sim, route)
  if (!receiver) return dropFlight(sim, flight, 'nobody there')
  if (!route.isLocal && isCut(sim, route.from, route.to)) return dropFlight(sim, flight, 'the link is cut')
  const { mail } = receiver
  if (mail !== null && mail.busyWith !== null) (mail.inbox ??= []).push(flight)
  else deliver(sim, receiver, flight)
}

function deliver(sim: Sim, receiver: Instance, flight: Flight): void {
  const { route, sentOrdinal, step } = flight
  const delivered = sim.recorder.delivered(sim.world.now, route, receiver.nameId, sentOrdinal, step)
  const { mail } = receiver
  if (mail === null || mail.serviceMs === 0) return handleMessage(sim, receiver, flight, delivered)
  mail.busyWith = flightId(flight)
  enqueueJob(sim, sim.world.now + mail.serviceMs, { kind: 'service', receiver: receiver.id, flight, cause: delivered })
}

function handleMessage(sim: Sim, receiver: Instance, flight: Flight, cause: number): void {
  sim.cause = cause // Whatever the receiver does now is recorded as caused by the delivery.
  stepInstance(sim, receiver, { type: flight.route.name, from: flight.route.from, body: flight.body })
}

/** Ends the receiver's service time for a message: the receiver handles it, then the next one from its inbox. */
export function finishService(sim: Sim, receiverId: string, flight: Flight, cause: number): void {
  const receiver = instanceOf(sim, receiverId)
  const mail = receiver?.mail
  if (!receiver || !mail || mail.busyWith !== flightId(flight)) return // The receiver has ended or restarted.
  mail.busyWith = null
  handleMessage(sim, receiver, flight, cause)
  const next = mail.inbox?.shift()
  if (next) deliver(sim, receiver, next)
}
