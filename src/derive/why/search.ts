/** Tests on each agent whether one more waiting instance would fit. A misfit is a need that an agent does not meet. */
import { once } from '#base/once.ts'
import { hostnamesAt } from '#model/marathon/hosts.ts'
import type { Findings, Misfit, Why } from '#model/questions.ts'
import { addResources, type Resources } from '#model/resources.ts'
import { type Demand, misfitsOf } from '#model/demand.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type QuotaCheck, makeQuotaCheck } from './quota.ts'
import { allocatorRefusals } from './refusals.ts'
import { allocatableToRoles, type AgentSnapshot, agentSnapshots, sitesOfAgents } from './agentSnapshots.ts'
import { type PendingWorkload } from './pendingWorkload.ts'

/** An agent, and whether one more instance would fit into its free resources. */
export interface AgentFit {
  readonly candidate: AgentSnapshot
  /** Unused resources that the framework's roles may use. */
  readonly free: Resources
  readonly misfits: readonly Misfit[]
  /** Free resources and misfits once other frameworks have answered their offers. */
  readonly withHeldOffers: { readonly free: Resources; readonly misfits: readonly Misfit[] }
}

export interface FitSearch {
  readonly moment: TraceMoment
  readonly pending: PendingWorkload
  readonly demand: Demand
  readonly agentFits: readonly AgentFit[]
  /** The allocator's newest refusal of an agent, if a user can remove its reason. */
  readonly hardRefusal: (agent: string) => Why | undefined
  readonly checkQuota: QuotaCheck
  /** Reasons why an instance does not fit into resources of an agent. */
  readonly misfitsOn: (candidate: AgentSnapshot, free: Resources, demand?: Demand) => readonly Misfit[]
}

/** The allocator's reasons that a user can remove; the others follow from calls of the framework itself. */
const HARD_REFUSALS = ['Gpus', 'Region', 'OfferConstraints', 'MinAllocatable', 'AgentCapability', 'Incapable'] as const

/** Ignores a refusal for too few resources if a task on the agent has ended since, which may have freed enough. */
function hardReason(moment: TraceMoment, refusal: Findings['refusals'][number] | undefined): Why | undefined {
  const why = HARD_REFUSALS.find((reason) => reason === refusal?.reason)
  if (!refusal || why !== 'MinAllocatable') return why
  const steps = historyOf(moment)
    .tasksOn(refusal.agent)
    .map((task) => stepAt(task.steps, moment.ordinal))
  return steps.some((step) => step?.state === 'ended' && step.atMs >= refusal.at) ? undefined : why
}

/** An instance with a reservation has its resources already; only its constraints are checked again. */
function onReservation(demand: Demand): Demand {
  const scalars = { cpus: 0, mem: 0, disk: 0, gpus: 0 }
  return { ...demand, scalars, disks: [], fixedPorts: [], anyPorts: 0, accepted: null, sparesGpus: false }
}

function agentFitsOf(
  candidates: readonly AgentSnapshot[],
  { demand, misfitsOn, pending }: FitSearch,
): readonly AgentFit[] {
  const { bound, point, roles } = pending
  // Most agents of a large cluster are alike, and share the object of their unused resources.
  const alike = new Map<Resources, AgentFit>()
  const isUnconstrained = demand.constraints.length === 0 && point?.excluded === undefined
  return (bound ? candidates.filter(({ agent }) => agent === bound.agent) : candidates).map((one) => {
    const isAvoided = one.standing === 'active' && point?.avoided?.includes(one.agent)
    const candidate: AgentSnapshot = isAvoided ? { ...one, standing: 'avoided' } : one
    const isCacheable = isUnconstrained && candidate.held.length === 0 && candidate.site.region === null
    const known = isCacheable ? alike.get(candidate.unused) : undefined
    if (known) return { candidate, free: known.free, misfits: known.misfits, withHeldOffers: known.withHeldOffers }
    const [free, held] = [allocatableToRoles(roles, candidate.unused), allocatableToRoles(roles, candidate.held)]
    const [misfits, both] = [misfitsOn(candidate, free), addResources(free, held)]
    const withHeldOffers = { free: both, misfits: held.length === 0 ? misfits : misfitsOn(candidate, both) }
    const agentFit = { candidate, free, misfits, withHeldOffers }
    if (isCacheable) alike.set(candidate.unused, agentFit)
    return agentFit
  })
}

/** The agents are looked at only when a cause needs them: a suppressed role or a backoff does not. */
export function makeFitSearch(
  moment: TraceMoment,
  pending: PendingWorkload,
  asks: Demand,
  given?: readonly AgentSnapshot[],
): FitSearch {
  const demand = pending.bound ? onReservation(asks) : asks
  const candidates = once(() => given ?? agentSnapshots(moment, pending.framework, null))
  const placed = once(() => sitesOfAgents(moment, pending.placedOn))
  const mastersRegion = moment.scenario.master.domain?.region ?? null
  const hosts = once(() => hostnamesAt(moment.scenario, moment.at))
  // Agents that the scheduler itself has ruled out, each with the constraint that it fails.
  const excluded = new Map(Object.entries(pending.point?.excluded ?? {}))
  const lazyAgentFits = once(() => agentFitsOf(candidates(), search))
  const refusals = once(() => new Map(allocatorRefusals(moment, pending.framework).map((one) => [one.agent, one])))
  const lazyQuotaCheck = once(() => makeQuotaCheck(moment, candidates()))
  const search: FitSearch = {
    moment,
    pending,
    demand,
    misfitsOn: ({ agent, site }, free, asked = demand) => {
      const misfits = misfitsOf(asked, free, { site, placed: placed(), hosts: hosts(), mastersRegion })
      const needed = excluded.get(agent)
      const isNew = needed !== undefined && misfits.every(({ reason }) => reason !== 'UnfulfilledConstraint')
      return isNew ? [{ reason: 'UnfulfilledConstraint', needed }, ...misfits] : misfits
    },
    hardRefusal: (agent) => hardReason(moment, refusals().get(agent)),
    checkQuota: (...args) => lazyQuotaCheck()(...args),
    get agentFits() {
      return lazyAgentFits()
    },
  }
  return search
}

export const isAgentOffered = ({ candidate }: AgentFit): boolean => candidate.standing === 'active'
export const fits = ({ misfits }: AgentFit): boolean => misfits.length === 0

/** Whether the next offer of an agent can be used. */
export const canTakeInstance = (agentFit: AgentFit): boolean => isAgentOffered(agentFit) && fits(agentFit)

/** Total lack of an agent: 0 if the instance fits, and up to 1 for each misfit. */
export function shortfallScore({ withHeldOffers }: AgentFit): number {
  return withHeldOffers.misfits.reduce((sum, { needed = '', offered = '' }) => {
    const share = Number(offered) / Number(needed)
    return sum + (Number.isFinite(share) ? 1 - share : 1)
  }, 0)
}
