/**
 * Latency and faults of the network. A fault applies to a link, each end of which is a component or a whole host. A
 * `Pair` of sender and receiver is like one TCP connection: it draws its own latencies, and keeps messages in order.
 */
import { getOrAdd } from '#base/collections.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { isExpectedMessage } from '#model/actions/losses.ts'
import type { Span } from '#model/scenario/types.ts'
import { matchesComponent } from '#model/roles.ts'
import { hostOf, type Sim } from './sim.ts'
import type { MessageFault, Pair, Route } from './world.ts'

/** Key of one direction of a link in `faults.cuts`. */
export function directionKey(from: string, to: string): string {
  return `${from}>${to}`
}

export function isCut(sim: Sim, from: string, to: string): boolean {
  const { cuts } = sim.world.faults
  if (cuts.size === 0) return false
  const fromHost = hostOf(sim, from)
  const toHost = hostOf(sim, to)
  return [from, fromHost].some((x) => [to, toHost].some((y) => cuts.has(directionKey(x, y))))
}

function latencyOf(sim: Sim, from: string, to: string): Span {
  const { faults } = sim.world
  if (faults.linkLatencies.length === 0) return faults.latency
  const covers = (name: string, id: string): boolean => name === id || name === hostOf(sim, id)
  const connects = (x: string, y: string): boolean => covers(x, from) && covers(y, to)
  const rule = faults.linkLatencies.findLast(({ between: [x, y] }) => connects(x, y) || connects(y, x))
  return rule ? rule.latency : faults.latency
}

export function pairOf({ world, scenario }: Sim, from: string, to: string): Pair {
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

/** When `to` notices that the OS has closed the HTTP stream of `from`. That takes at most the shortest latency. */
export function drawStreamCloseTime(sim: Sim, from: string, to: string): number {
  const [shortest] = latencyOf(sim, from, to)
  return sim.world.now + nextInt(pairOf(sim, from, to).rng, 0, shortest)
}

function appliesTo(rule: MessageFault, from: string, to: string, name: string): boolean {
  return (
    matchesComponent(rule.from, from) &&
    matchesComponent(rule.to, to) &&
    (rule.name === null || rule.name === name) &&
    rule.messagesLeft > 0
  )
}

export function losesNext({ world }: Sim, from: string, to: string, name: string): boolean {
  return world.faults.pending.some((rule) => rule.what === 'lose' && appliesTo(rule, from, to, name))
}

/** Returns the first pending fault that matches the message, and uses up one of the messages that it applies to. */
export function consumeFault(sim: Sim, from: string, to: string, name: string): MessageFault | null {
  const rules = sim.world.faults.pending
  if (rules.length === 0) return null
  const index = rules.findIndex((rule) => appliesTo(rule, from, to, name))
  const rule = rules[index]
  if (!rule) return null
  rule.messagesLeft -= 1
  if (rule.messagesLeft === 0) rules.splice(index, 1)
  return rule
}

/** Whether a `loseMessage` action names the sender's n-th message. */
export function isChosenForLoss({ world }: Sim, { from, to, name }: Route, number: number): boolean {
  const { losses } = world.faults
  if (losses.length === 0) return false
  return losses.some((loss) => loss.message === `${from}#${number}` && isExpectedMessage(loss, name, to))
}

/** Arrival time that a `deliverAt` action sets for the sender's n-th message, but not before now. */
export function forcedArrival({ world }: Sim, from: string, number: number): number | undefined {
  const { deliverAt } = world.faults
  const planned = deliverAt.size === 0 ? undefined : deliverAt.get(`${from}#${number}`)
  return planned === undefined ? undefined : Math.max(world.now, planned)
}
