/**
 * Sending a message needs several look-ups: the receiver's state machine (an `Instance`), the ids of names in the
 * trace's string table, and the entry in the catalogue of messages. A `Route` holds their results for one sender,
 * receiver and message name. A `Role` is a type of component, such as master or agent.
 *
 * Routes are cached in the sender's mailbox (`mail`), under symbol keys, so that copies of the simulation omit them.
 */
import { getOrAdd } from '#base/collections.ts'
import type { MessageEntry } from '#model/messages/catalogue.ts'
import type { Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { instanceOf, componentRole, type Sim } from './sim.ts'
import { LAST_ROUTE, ROUTE_BY_NAME, type Instance, type Route } from './world.ts'

/** Tries the sender's last route, then its last one for this name, and else makes a new one. */
export function routeOf(sim: Sim, from: Instance, to: string, name: string): Route {
  const { mail } = from
  if (mail === null) return newRoute(sim, from, to, name) // A child machine has no mailbox.
  const newest = mail[LAST_ROUTE]
  if (newest && newest.name === name && isLiveRouteTo(newest, to)) return newest
  const routes = (mail[ROUTE_BY_NAME] ??= new Map())
  let route = routes.get(name)
  if (route === undefined || !isLiveRouteTo(route, to)) {
    route = newRoute(sim, from, to, name)
    routes.set(name, route)
  }
  mail[LAST_ROUTE] = route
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
  const entry = catalogueEntry(sim, name, fromRole, toRole)
  const toId = receiver ? receiver.nameId : recorder.intern(to)
  const nameId = recorder.intern(name)
  const depth: Depth = entry?.depth ?? 3 // Level of detail at which the UI shows the message; 3 is the finest.
  return {
    from: from.id,
    to,
    name,
    receiver,
    isLocal: receiver?.process === from.process,
    fromId: from.nameId,
    toId,
    nameId,
    depth,
    step: entry?.step, // The message's number in the UI's diagram of a task launch.
    pair: null, // The latency state of this sender and receiver, which is filled in when first needed.
  }
}

/** Catalogue entry of a message. Cached, because the same few messages are sent again and again. */
function catalogueEntry(sim: Sim, name: string, from: Role, to: Role): MessageEntry | null {
  const byTo = getOrAdd(sim.catalogueCache, from, () => new Map())
  const byName = getOrAdd(byTo, to, () => new Map())
  return getOrAdd(byName, name, () => sim.cluster.entry(name, from, to) ?? null)
}
