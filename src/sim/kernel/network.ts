/**
 * Sends and delivers messages between components. A flight is a message under way; its `number` counts its sender's
 * messages, and its route holds sender, receiver and name.
 * 1. `sendMessage` queues the flight: within a process for the same instant, else after the link's latency.
 * 2. `handleArrival` takes it when it is due. It waits in the inbox while the receiver is busy.
 * 3. The receiver's state machine gets it: at once, or in `finishService` if the receiver has a service time.
 *
 * An `Instance` is a running state machine, and `mail` its mailbox if it is a component. Each stage writes a record to
 * the trace; `cause` is the index (ordinal) of the record that led to it.
 */
import type { MessageEntry } from '#model/messages/catalogue.ts'
import { stepInstance } from './machines.ts'
import { enqueueJob, addToQueue, instanceOf, type Sim } from './sim.ts'
import { flightId, sentCounterOf, type Flight, type Instance, type MessageFault, type Route } from './world.ts'
import { consumeFault, drawArrivalTime, forcedArrival, isCut, pairOf } from './links.ts'
import { routeOf } from './routes.ts'

export function sendMessage(sim: Sim, from: Instance, to: string, name: string, body: unknown): void {
  const counter = from.mail?.sent ?? sentCounterOf(sim.world, from.id)
  const number = (counter.count += 1)
  const route = routeOf(sim, from, to, name)
  if (route.isLocal) {
    const at = forcedArrival(sim, from.id, number) ?? sim.world.now // The scenario may dictate a message's arrival.
    addToQueue(sim.world, recordSent(sim, route, number, at, body))
  } else sendOverNetwork(sim, route, number, body)
}

/** Writes the `sent` record and returns the flight, which arrives at `at`. The queue assigns its `seq`. */
function recordSent(sim: Sim, route: Route, number: number, at: number, body: unknown, isLost = false): Flight {
  const { world, recorder, cause } = sim
  const step = route.step === undefined ? 0 : launchStepOf(sim, route.step, route.to, body)
  const due = isLost ? Number.NaN : at
  const sentOrdinal = recorder.sent(world.now, route, cause, number, due, step, sim.recordsBodies ? body : undefined)
  return { kind: 'flight', at, seq: 0, number, route, body, sentOrdinal, step }
}

/** Sends a message to another process, through the network and its faults. */
function sendOverNetwork(sim: Sim, route: Route, number: number, body: unknown): void {
  const { from, to, name } = route
  const fault = consumeFault(sim, from, to, name)
  const why = lossReason(sim, from, to, fault)
  route.pair ??= pairOf(sim, from, to) // The link's random numbers and its last arrival, to keep messages in order.
  const drawn = drawArrivalTime(sim, from, to, fault?.what === 'delay' ? fault.byMs : 0, route.pair)
  const at = forcedArrival(sim, from, number) ?? drawn
  const flight = recordSent(sim, route, number, at, body, /* isLost */ why !== null)
  if (why !== null) return dropFlight(sim, flight, why)
  addToQueue(sim.world, flight)
  if (fault?.what === 'duplicate') addToQueue(sim.world, { ...flight, at: drawArrivalTime(sim, from, to) })
}

function lossReason(sim: Sim, from: string, to: string, fault: MessageFault | null): string | null {
  if (fault?.what === 'lose') return 'lost by an action'
  if (isCut(sim, from, to)) return 'the link is cut'
  return null
}

export function dropFlight(sim: Sim, flight: Flight, why: string): void {
  const { step, sentOrdinal: sent } = flight
  const { from, to, name, depth } = flight.route
  const at = sim.world.now
  sim.recorder.add({ at, type: 'lost', from, to, name, cause: sent, link: sent, depth, step, body: { why } })
}

/**
 * A message reaches another process only while that process runs: the connection ends with it, so a successor under the
 * same id, such as the next leading master, gets none of its messages.
 */
function receiverOf(sim: Sim, { isLocal, receiver, to }: Route): Instance | undefined {
  if (receiver?.gone === false) return receiver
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
  sim.cause = cause
  stepInstance(sim, receiver, { type: flight.route.name, from: flight.route.from, body: flight.body })
}

/** Ends the receiver's service time for a message: the receiver handles it, then the next one from its inbox. */
export function finishService(sim: Sim, receiverId: string, flight: Flight, cause: number): void {
  const receiver = instanceOf(sim, receiverId)
  const mail = receiver?.mail
  if (!receiver || !mail || mail.busyWith !== flightId(flight)) return
  mail.busyWith = null
  handleMessage(sim, receiver, flight, cause)
  const next = mail.inbox?.shift()
  if (next) deliver(sim, receiver, next)
}

const IDLE_OFFER_STEP = 2
const WANTED_OFFER_STEP = 5
const LAUNCH_STEP = 6

/**
 * A message's number among the twelve steps of the DC/OS task launch figure, or 0 for none. An offer is step 2 while
 * the framework has nothing to launch, else step 5.
 */
function launchStepOf(sim: Sim, step: NonNullable<MessageEntry['step']>, to: string, body: unknown): number {
  if (step === LAUNCH_STEP) return isLaunch(body) ? step : 0
  if (step !== 'offer') return step
  const scheduler = to.startsWith('driver:') ? to.slice('driver:'.length) : to
  const tasksToLaunch = (instanceOf(sim, scheduler)?.data as { pending?: number } | null | undefined)?.pending ?? 0
  return tasksToLaunch > 0 ? WANTED_OFFER_STEP : IDLE_OFFER_STEP
}

/** Whether an ACCEPT launches tasks. It may also only reserve or unreserve resources. */
function isLaunch(body: unknown): boolean {
  const { operations } = body as { readonly operations?: readonly { readonly type: string }[] }
  return operations?.some(({ type }) => type.startsWith('LAUNCH')) ?? true
}
