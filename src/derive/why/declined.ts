/** Finds the cause in Marathon's own reasons for offers that it declined. */
import type { Misfit, WhyFacts } from '#model/questions.ts'
import { portRanges, quantities, resourcesOf } from '#model/resources.ts'
import { NO_MATCH_REASONS, type NoMatchReason, type UnusedOffer } from '#model/trace/series.ts'
import { shortResource } from '#model/shortages.ts'
import { shortScalars } from './demand.ts'
import type { Cause } from './moment.ts'
import { openTo } from './candidates.ts'
import { fits, isActive, lackOf, type Search, type Trial } from './search.ts'

interface Declined {
  readonly agent: string
  readonly misfit: Misfit
}

/**
 * Whether another app used the whole offer before this one was considered. Marathon's reason then does not concern
 * this app.
 */
function isUsedUp({ resources }: UnusedOffer): boolean {
  return resources === ''
}

/** Whether an agent on which the instance fits now has more free resources than in its last offer. */
function isOutdated({ agent, resources }: UnusedOffer, ready: ReadonlyMap<string, Trial>): boolean {
  const now = ready.get(agent)
  if (!now) return false
  const [free, offered] = [quantities(now.free), quantities(resourcesOf(resources))]
  return [...free].some(([name, amount]) => amount > (offered.get(name) ?? 0))
}

/**
 * Whether an offer was refused for maintenance. Marathon also counts an unfulfilled constraint then, which the app
 * need not have.
 */
function isForMaintenance({ reasons }: UnusedOffer): boolean {
  return reasons.some(({ reason }) => reason === 'AgentMaintenance')
}

/** Once any agent fits, a shortage or a constraint is no obstacle, whatever earlier offers lacked. */
function stillHolds({ agent, misfit: { reason } }: Declined, ready: ReadonlyMap<string, Trial>): boolean {
  return ready.size === 0 || (ready.has(agent) && !shortResource(reason) && reason !== 'UnfulfilledConstraint')
}

function firstReason(all: readonly Declined[]): NoMatchReason | undefined {
  return NO_MATCH_REASONS.find((one) => all.some(({ misfit }) => misfit.reason === one))
}

/** An agent's misfits. Where the app refuses its role, the others are those that would remain if it accepted the role. */
export function obstaclesOf({ fit, demand }: Search, { candidate, returned }: Trial): readonly Misfit[] {
  const role = returned.misfits.find(({ reason }) => reason === 'UnfulfilledRole')
  return role ? [role, ...fit(candidate, returned.free, { ...demand, accepted: null })] : returned.misfits
}

/** Whether an agent would take an instance if no task ran on it. */
function fitsWhenEmpty({ fit, demand, pendingWorkload }: Search, { candidate }: Trial): boolean {
  const constraints = demand.constraints.filter(({ operator }) => !/^(?:UNIQUE|MAX_PER|GROUP_BY)$/.test(operator))
  return (
    fit(candidate, openTo(pendingWorkload.roles, candidate.total, demand.resident), { ...demand, constraints })
      .length === 0
  )
}

/**
 * The reason whose removal helps: one of an agent with the fewest obstacles. The role of an agent is blamed only if
 * every agent of an accepted role is ruled out by more than its size and its running tasks.
 */
function decisiveReason(search: Search, trials: readonly Trial[]): NoMatchReason | undefined {
  const all = trials.map((trial) => ({ trial, obstacles: obstaclesOf(search, trial) }))
  const accepted = all.filter(({ obstacles }) => obstacles[0]?.reason !== 'UnfulfilledRole')
  const fewest = (some: typeof all): number =>
    some.reduce((min, { obstacles }) => Math.min(min, obstacles.length), Infinity)
  const isRoleEnough = all.some(({ obstacles }) => obstacles.length === 1 && obstacles[0]?.reason === 'UnfulfilledRole')
  const blamesRole = isRoleEnough
    ? !accepted.some(
        ({ trial, obstacles }) =>
          obstacles.every(({ reason }) => shortResource(reason)) || fitsWhenEmpty(search, trial),
      )
    : accepted.length === 0
  const considered = blamesRole ? all : accepted
  const least = fewest(considered)
  const closest = considered.filter(({ obstacles }) => obstacles.length === least)
  return firstReason(
    closest.flatMap(({ trial, obstacles }) => obstacles.map((misfit) => ({ agent: trial.candidate.agent, misfit }))),
  )
}

/** Facts of the agent that has the most of the missing resource. */
function factsFor(reason: NoMatchReason, all: readonly Declined[]): WhyFacts {
  const same = all.filter(({ misfit }) => misfit.reason === reason)
  const size = ({ misfit }: Declined): number => Number(misfit.offered ?? 0) || 0
  const best = same.toSorted((a, b) => size(b) - size(a))[0]
  if (!best) return {}
  const { needed = '', offered = '', disk } = best.misfit
  return { agent: best.agent, needed, offered, ...(disk === undefined ? {} : { disk }) }
}

/**
 * Facts of the agent with the best fit, which are more helpful than the first reason if agents lack different
 * resources. An unfulfilled constraint or role applies to every agent with room.
 */
function nearFacts(reason: NoMatchReason, trials: readonly Trial[]): WhyFacts {
  if (reason === 'UnfulfilledConstraint' || reason === 'UnfulfilledRole') return {}
  const others = trials.filter(
    ({ returned: { misfits } }) =>
      misfits.length > 0 && misfits.every((misfit) => misfit.reason !== reason && misfit.reason !== 'UnfulfilledRole'),
  )
  const near = others.toSorted((a, b) => lackOf(a) - lackOf(b))[0]
  const [first] = near?.returned.misfits ?? []
  if (!near || !first) return {}
  return { agent: near.candidate.agent, near: first.reason, needed: first.needed ?? '', offered: first.offered ?? '' }
}

/** Facts of an agent on which only a port in use is missing. */
function takenPort(trials: readonly Trial[]): WhyFacts | null {
  for (const { candidate, returned } of trials) {
    const [only, ...more] = returned.misfits
    if (only?.reason !== 'InsufficientPorts' || more.length > 0) continue
    const needed = (only.needed ?? '').split(', ').filter((port) => /^\d+$/.test(port))
    const ranges = portRanges(candidate.total)
    const isThere = needed.every((port) => ranges.some(([low, high]) => low <= Number(port) && Number(port) <= high))
    if (needed.length > 0 && isThere) return { agent: candidate.agent, needed: needed.join(', '), how: 'taken' }
  }
  return null
}

/**
 * An agent that has room without its running tasks. Marathon gives an offer to the waiting apps in random order, so
 * that small instances can take an agent that was added for a large one. Source: docs/reference/marathon.md#matching-offers.
 */
function busyAgent({ trials, pendingWorkload, demand, fit }: Search): WhyFacts {
  const found = trials.find(
    ({ candidate }) =>
      candidate.standing === 'active' &&
      shortScalars(demand, candidate.total).length === 0 &&
      fit(candidate, openTo(pendingWorkload.roles, candidate.total, demand.resident)).length === 0,
  )
  return found ? { busy: found.candidate.agent } : {}
}

/** An agent whose only obstacle is the role of its resources: a shortage is then one of the accepted roles. */
function unacceptedAgent(search: Search, trials: readonly Trial[]): WhyFacts {
  const found = trials.find((trial) => {
    const [first, ...others] = obstaclesOf(search, trial)
    return first?.reason === 'UnfulfilledRole' && others.length === 0
  })
  return found ? { unaccepted: found.candidate.agent } : {}
}

/**
 * Cause from Marathon's newest reasons for each agent; if offers were used up, from the misfits of the free
 * resources.
 */
export function declined(search: Search): Cause | null {
  const { pendingWorkload, trials } = search
  const ready = new Map(trials.filter((one) => isActive(one) && fits(one)).map((one) => [one.candidate.agent, one]))
  const offers = (pendingWorkload.point?.offers ?? []).filter(
    (offer) => !isUsedUp(offer) && !isOutdated(offer, ready) && !isForMaintenance(offer),
  )
  const said = offers
    .flatMap(({ agent, reasons }) => reasons.map((misfit) => ({ agent, misfit })))
    .filter((one) => trials.length > 0 && stillHolds(one, ready))
  const available = trials.filter(isActive)
  const active = available.length > 0 ? available : trials
  const now = active.flatMap(({ candidate, returned }) =>
    returned.misfits.map((misfit) => ({ agent: candidate.agent, misfit })),
  )
  if (said.length === 0 && active.some(fits)) return null
  const reported = firstReason(said)
  // The free resources do not show whether a resident instance waits for its own reservation.
  const isResident = said.some(({ misfit }) => misfit.reason === 'NoCorrespondingReservationFound')
  const isSeen = !isResident && active.every(({ returned }) => returned.misfits.length > 0)
  const why = (isSeen ? decisiveReason(search, active) : undefined) ?? reported ?? firstReason(now)
  if (why === undefined) return null
  const facts = factsFor(why, now.some(({ misfit }) => misfit.reason === why) ? now : said)
  const taken = why === 'InsufficientPorts' ? takenPort(active) : null
  const busy = shortResource(why) && !active.some(fits) ? busyAgent(search) : {}
  const role = shortResource(why) ? unacceptedAgent(search, active) : {}
  return { why, facts: { ...facts, ...(taken ?? nearFacts(why, active)), ...busy, ...role } }
}
