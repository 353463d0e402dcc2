/** The search for room: each agent, and whether one more waiting instance would fit on it. */
import { once } from '#base/once.ts'
import { hostsAt } from '#model/marathon/hosts.ts'
import type { Misfit } from '#model/questions.ts'
import { addResources, type Resources } from '#model/resources.ts'
import { type Demand, misfitsOf } from './demand.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type QuotaView, quotaView } from './quota.ts'
import { type Refused, refusalsOf } from './refusals.ts'
import { openTo, type Candidate, candidatesOf } from './candidates.ts'
import { sitesOf, type PendingWorkload } from './pendingWorkload.ts'

/** An agent, and whether one more instance would fit into its free resources. */
export interface Trial {
  readonly candidate: Candidate
  /** Unused resources that the framework's roles may use. */
  readonly free: Resources
  readonly misfits: readonly Misfit[]
  /** Free resources and misfits once other frameworks have answered their offers. */
  readonly returned: { readonly free: Resources; readonly misfits: readonly Misfit[] }
}

export interface Search {
  readonly moment: TraceMoment
  readonly pendingWorkload: PendingWorkload
  readonly demand: Demand
  readonly trials: readonly Trial[]
  readonly refusals: readonly Refused[]
  /** By agent. */
  readonly hardRefusals: ReadonlyMap<string, Refused>
  readonly quota: QuotaView
  /** Reasons why an instance does not fit into resources of an agent. */
  readonly fit: (candidate: Candidate, free: Resources, demand?: Demand) => readonly Misfit[]
}

/** The agents are looked at only when a cause needs them: a suppressed role or a backoff does not. */
export function searchOf(
  moment: TraceMoment,
  pendingWorkload: PendingWorkload,
  demand: Demand,
  given?: readonly Candidate[],
): Search {
  const candidates = once(() => given ?? candidatesOf(moment, pendingWorkload.framework))
  const placed = once(() => sitesOf(pendingWorkload, new Map(candidates().map(({ agent, site }) => [agent, site]))))
  const mastersRegion = moment.scenario.master.domain?.region ?? null
  const hosts = once(() => hostsAt(moment.scenario, moment.at))
  const fit: Search['fit'] = ({ site }, free, asked = demand) =>
    misfitsOf(asked, free, { site, placed: placed(), hosts: hosts(), mastersRegion })
  // Most agents of a large cluster are alike, and share the object of their unused resources.
  const alike = new Map<Resources, Omit<Trial, 'candidate'>>()
  const trialOf = (candidate: Candidate): Trial => {
    const isPlain = demand.constraints.length === 0 && candidate.held.length === 0 && candidate.site.region === null
    const known = isPlain ? alike.get(candidate.unused) : undefined
    if (known) return { candidate, free: known.free, misfits: known.misfits, returned: known.returned }
    const free = openTo(pendingWorkload.roles, candidate.unused, demand.resident)
    const misfits = fit(candidate, free)
    const held = openTo(pendingWorkload.roles, candidate.held, demand.resident)
    const both = addResources(free, held)
    const trial = {
      free,
      misfits,
      returned: { free: both, misfits: held.length === 0 ? misfits : fit(candidate, both) },
    }
    if (isPlain) alike.set(candidate.unused, trial)
    return { ...trial, candidate }
  }
  const trials = once(() => candidates().map(trialOf))
  const refusals = once(() => refusalsOf(moment, pendingWorkload.framework))
  const hard = once(() => new Map(refusals().flatMap((one) => (HARD.has(one.reason) ? [[one.agent, one]] : []))))
  const quota = once(() => quotaView(moment, candidates()))
  return {
    moment,
    pendingWorkload,
    demand,
    fit,
    get trials() {
      return trials()
    },
    get refusals() {
      return refusals()
    },
    get hardRefusals() {
      return hard()
    },
    get quota() {
      return quota()
    },
  }
}

export const isActive = ({ candidate }: Trial): boolean => candidate.standing === 'active'
export const fits = ({ misfits }: Trial): boolean => misfits.length === 0

/** The allocator's reasons that a user can remove; the others follow from calls of the framework itself. */
const HARD: ReadonlySet<string> = new Set([
  'Gpus',
  'Region',
  'OfferConstraints',
  'MinAllocatable',
  'AgentCapability',
  'Incapable',
])

export function hardRefusal({ hardRefusals }: Search, agent: string): Refused | null {
  return hardRefusals.get(agent) ?? null
}

/** Agents on which the instance fits without any obstacle: the next offer can be used. */
export function readyCandidates({ trials }: Search): readonly Candidate[] {
  return trials.flatMap((trial) => (isActive(trial) && fits(trial) ? [trial.candidate] : []))
}

/** Total lack of an agent: 0 if the instance fits, and up to 1 for each misfit. */
export function lackOf({ returned }: Trial): number {
  return returned.misfits.reduce((sum, { needed = '', offered = '' }) => {
    const share = Number(offered) / Number(needed)
    return sum + (Number.isFinite(share) ? 1 - share : 1)
  }, 0)
}
