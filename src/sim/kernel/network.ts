/**
 * Messages between components. Within a process a message is a dispatch: it arrives at the same instant, after the
 * entries that are queued already. Between processes it takes a latency drawn from the random stream of the ordered
 * pair, and messages of a pair keep their order, as over one TCP connection. Faults lose, delay, duplicate and reorder
 * messages. A flight is a message under way; `n` is its number among its sender's messages.
 */
import { getOrAdd } from '#base/collections.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import type { MessageEntry } from '#model/messages/catalogue.ts'
import type { Span } from '#model/scenario/types.ts'
import { namesComponent, type Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { stepInstance } from './machines.ts'
import { enqueue, enqueueFlight, hostOf, instanceOf, componentRole, type Sim } from './sim.ts'
import {
  flightId,
  ROUTE,
  ROUTES,
  sentCounterOf,
  type Flight,
  type Instance,
  type MessageFault,
  type Pair,
  type Route,
} from './world.ts'

/** Key of one direction of a link in `faults.cuts`. */
export function directionKey(from: string, to: string): string {
  return `${from}>${to}`
}

function isCut(sim: Sim, from: string, to: string): boolean {
  const { cuts } = sim.world.faults
  if (cuts.size === 0) return false
  const fromHost = hostOf(sim, from)
  const toHost = hostOf(sim, to)
  return [from, fromHost].some((x) => [to, toHost].some((y) => cuts.has(directionKey(x, y))))
}

function latencyOf(sim: Sim, from: string, to: string): Span {
  const { faults } = sim.world
  if (faults.linkLatencies.length === 0) return faults.latency
  const isEnd = (name: string, id: string): boolean => name === id || name === hostOf(sim, id)
  const connects = (x: string, y: string): boolean => isEnd(x, from) && isEnd(y, to)
  const rule = faults.linkLatencies.findLast(({ between: [x, y] }) => connects(x, y) || connects(y, x))
  return rule ? rule.latency : faults.latency
}

function pairOf({ world, scenario }: Sim, from: string, to: string): Pair {
  const pairs = getOrAdd(world.pairs, from, () => new Map())
  return getOrAdd(pairs, to, () => ({ rng: makeRng(scenario.seed, `link ${from}>${to}`), lastArrival: 0 }))
}

/** Returns the arrival time of a message sent now, and advances the pair's random stream. */
export function drawArrivalTime(sim: Sim, from: string, to: string, extraMs = 0, pair = pairOf(sim, from, to)): number {
  const [low, high] = latencyOf(sim, from, to)
  const at = Math.max(sim.world.now + nextInt(pair.rng, low, high) + extraMs, pair.lastArrival)
  pair.lastArrival = at
  return at
}

/** When `to` notices that the stream of `from` is closed. The OS closes it, so within the shortest latency. */
export function drawStreamCloseTime(sim: Sim, from: string, to: string): number {
  const [shortest] = latencyOf(sim, from, to)
  return sim.world.now + nextInt(pairOf(sim, from, to).rng, 0, shortest)
}

/** Returns the first pending fault that matches the message, and uses up one of the messages that it applies to. */
function takeFaultRule(sim: Sim, from: string, to: string, name: string): MessageFault | null {
  const rules = sim.world.faults.next
  if (rules.length === 0) return null
  const index = rules.findIndex(
    (rule) =>
      namesComponent(rule.from, from) &&
      namesComponent(rule.to, to) &&
      (rule.name === null || rule.name === name) &&
      rule.left > 0,
  )
  const rule = rules[index]
  if (!rule) return null
  rule.left -= 1
  if (rule.left === 0) rules.splice(index, 1)
  return rule
}

const IDLE_OFFER_STEP = 2
const WANTED_OFFER_STEP = 5
const LAUNCH_STEP = 6

/** Whether an ACCEPT launches tasks. It may also only reserve or unreserve resources. */
function isLaunch(body: unknown): boolean {
  const { operations } = body as { readonly operations?: readonly { readonly type: string }[] }
  return operations?.some(({ type }) => type.startsWith('LAUNCH')) ?? true
}

/**
 * A message's number among the twelve steps of the DC/OS task launch figure, or 0 for none. An offer is step 2 while
 * the framework has nothing to launch, else step 5.
 */
function stepNumber(sim: Sim, step: NonNullable<MessageEntry['step']>, to: string, body: unknown): number {
  if (step === LAUNCH_STEP) return isLaunch(body) ? step : 0
  if (step !== 'offer') return step
  const scheduler = to.startsWith('driver:') ? to.slice('driver:'.length) : to
  const data = instanceOf(sim, scheduler)?.data as { pending?: number } | null | undefined
  return (data?.pending ?? 0) > 0 ? WANTED_OFFER_STEP : IDLE_OFFER_STEP
}

/** Catalogue entry of a message. Cached, because the same few messages are sent again and again. */
function entryOf(sim: Sim, name: string, from: Role, to: Role): MessageEntry | undefined {
  const byTo = getOrAdd(sim.catalogueCache, from, () => new Map())
  const byName = getOrAdd(byTo, to, () => new Map())
  let entry = byName.get(name)
  if (entry === undefined) byName.set(name, (entry = sim.cluster.entry(name, from, to) ?? null))
  return entry ?? undefined
}

/** Route (resolved receiver and trace ids) of a message. The sender caches its last route, and one per name. */
function routeOf(sim: Sim, from: Instance, to: string, name: string): Route {
  const { mail } = from
  if (mail === null) return newRoute(sim, from, to, name)
  const newest = mail[ROUTE]
  if (newest && newest.name === name && isLiveRouteTo(newest, to)) return newest
  const routes = (mail[ROUTES] ??= new Map())
  let route = routes.get(name)
  if (route === undefined || !isLiveRouteTo(route, to)) routes.set(name, (route = newRoute(sim, from, to, name)))
  mail[ROUTE] = route
  return route
}

function isLiveRouteTo({ to, receiver }: Route, id: string): boolean {
  return to === id && receiver?.gone === false
}

function newRoute(sim: Sim, from: Instance, to: string, name: string): Route {
  const { recorder } = sim
  const receiver = instanceOf(sim, to) ?? null
  const fromRole = from.mail?.role ?? componentRole(sim, from.id)
  const toRole = receiver?.mail?.role ?? componentRole(sim, to)
  const entry = entryOf(sim, name, fromRole, toRole)
  const toId = receiver ? receiver.nameId : recorder.intern(to)
  const nameId = recorder.intern(name)
  const depth: Depth = entry?.depth ?? 3 // Level of detail at which the UI shows the message; 3 is the finest.
  return {
    from: from.id,
    to,
    name,
    receiver,
    local: receiver?.process === from.process,
    fromId: from.nameId,
    toId,
    nameId,
    depth,
    step: entry?.step,
    pair: null,
  }
}

export function sendMessage(sim: Sim, from: Instance, to: string, name: string, body: unknown): void {
  const count = from.mail?.sent ?? sentCounterOf(sim.world, from.id)
  const n = (count.n += 1)
  const route = routeOf(sim, from, to, name)
  if (route.local) {
    const at = plannedAt(sim, from.id, n) ?? sim.world.now
    enqueueFlight(sim, recordSent(sim, route, n, at, at, body))
  } else sendOverNetwork(sim, from, route, n, body)
}

/** Writes the `sent` record and returns the flight, which arrives at `at`. The record gets `due`: NaN if lost. */
function recordSent(sim: Sim, route: Route, n: number, at: number, due: number, body: unknown): Flight {
  const { world, recorder, cause } = sim
  const step = route.step === undefined ? 0 : stepNumber(sim, route.step, route.to, body)
  const sent = recorder.sent(world.now, route, cause, n, due, step, sim.bodies ? body : undefined)
  return { kind: 'flight', at, seq: 0, n, route, body, sent, step }
}

/** Sends a message to another process, through the network and its faults. */
function sendOverNetwork(sim: Sim, from: Instance, route: Route, n: number, body: unknown): void {
  const { id } = from
  const { to, name } = route
  const rule = takeFaultRule(sim, id, to, name)
  const why = lossReason(sim, id, to, rule)
  route.pair ??= pairOf(sim, id, to)
  const drawn = drawArrivalTime(sim, id, to, rule?.what === 'delay' ? rule.byMs : 0, route.pair)
  const at = plannedAt(sim, id, n) ?? drawn
  const flight = recordSent(sim, route, n, at, why === null ? at : Number.NaN, body)
  if (why !== null) return dropFlight(sim, flight, why)
  enqueueFlight(sim, flight)
  if (rule?.what === 'duplicate') enqueueFlight(sim, { ...flight, at: drawArrivalTime(sim, id, to) })
}

/** Arrival time that a `deliverAt` action sets for the sender's n-th message, but not before now. */
function plannedAt({ world }: Sim, from: string, n: number): number | undefined {
  const { deliverAt } = world.faults
  const planned = deliverAt.size === 0 ? undefined : deliverAt.get(`${from}#${n}`)
  return planned === undefined ? undefined : Math.max(world.now, planned)
}

function lossReason(sim: Sim, from: string, to: string, rule: MessageFault | null): string | null {
  if (rule?.what === 'lose') return 'lost by an action'
  if (isCut(sim, from, to)) return 'the link is cut'
  return null
}

export function dropFlight(sim: Sim, flight: Flight, why: string): void {
  const { step, sent } = flight
  const { from, to, name, depth } = flight.route
  const at = sim.world.now
  sim.recorder.add({ at, type: 'lost', from, to, name, cause: sent, link: sent, depth, step, body: { why } })
}

/**
 * A message reaches another process only while that process runs: the connection ends with it, so a successor under the
 * same id, such as the next leading master, gets none of its messages.
 */
function receiverOf(sim: Sim, { local, receiver, to }: Route): Instance | undefined {
  if (receiver?.gone === false) return receiver
  return local ? instanceOf(sim, to) : undefined
}

/** Delivers an arrived message, or puts it into the inbox while the receiver is busy. */
export function handleArrival(sim: Sim, flight: Flight): void {
  const { route } = flight
  const receiver = receiverOf(sim, route)
  if (!receiver) return dropFlight(sim, flight, 'nobody there')
  if (!route.local && isCut(sim, route.from, route.to)) return dropFlight(sim, flight, 'the link is cut')
  const { mail } = receiver
  if (mail !== null && mail.busyWith !== null) (mail.inbox ??= []).push(flight)
  else deliver(sim, receiver, flight)
}

function deliver(sim: Sim, receiver: Instance, flight: Flight): void {
  const delivered = sim.recorder.delivered(sim.world.now, flight.route, receiver.nameId, flight.sent, flight.step)
  const { mail } = receiver
  if (mail === null || mail.serviceMs === 0) return handleMessage(sim, receiver, flight, delivered)
  mail.busyWith = flightId(flight)
  enqueue(sim, sim.world.now + mail.serviceMs, { kind: 'service', receiver: receiver.id, flight, cause: delivered })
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
