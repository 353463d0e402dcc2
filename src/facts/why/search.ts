/** Tests on each agent whether one more waiting instance would fit. A misfit is a need that an agent does not meet. */
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import type { Findings, Misfit, Why } from '#model/explanation.ts'
import { undedicatedResources } from '#model/reservations.ts'
import { addResources, type Resources } from '#model/resources.ts'
import { type Demand, misfitsOf } from '#model/demand.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type QuotaCheck, makeQuotaCheck } from './quota.ts'
import { allocatorRefusals } from './refusals.ts'
import { type AgentSnapshot, agentSnapshots, sitesOfAgents } from './agentSnapshots.ts'
import type { PendingWorkload } from './pendingWorkload.ts'

/** The allocator records a refusal when it skips an agent. These reasons are vetoes; a decline filter is not. */
const VETOES = ['Gpus', 'Region', 'OfferConstraints', 'MinAllocatable', 'AgentCapability', 'Incapable'] as const

/** An agent, and whether one more instance would fit into its free resources. */
export interface AgentFit {
  readonly snapshot: AgentSnapshot
  /** Unused resources that the framework's roles may use. */
  readonly free: Resources
  readonly misfits: readonly Misfit[]
  /** Free resources and misfits once other frameworks have answered their offers. */
  readonly ifOffersReturn: { readonly free: Resources; readonly misfits: readonly Misfit[] }
}

export interface FitSearch {
  readonly moment: TraceMoment
  readonly workload: PendingWorkload
  /** What one instance needs from an offer: resources, ports and constraints. */
  readonly demand: Demand
  readonly agentFits: readonly AgentFit[]
  /** The reason from `VETOES` for which the allocator last refused to offer an agent to the framework. */
  readonly allocatorVeto: (agent: string) => Why | undefined
  readonly checkQuota: QuotaCheck
  /** Reasons why an instance does not fit into resources of an agent. Pass `demand` to try out other needs. */
  readonly misfitsOn: (snapshot: AgentSnapshot, free: Resources, demand?: Demand) => readonly Misfit[]
}

/** `once` defers each costly part until it is read. To ask "what if", pass `assumedAgents` for the real ones. */
export function makeFitSearch(
  moment: TraceMoment,
  workload: PendingWorkload,
  appDemand: Demand,
  assumedAgents?: readonly AgentSnapshot[],
): FitSearch {
  // An instance of a resident app that has a reservation owns its resources already.
  const demand = workload.instanceWithReservation ? onlyConstraintsOf(appDemand) : appDemand
  const snapshots = once(() => assumedAgents ?? agentSnapshots(moment, workload.framework, 'registered'))
  const misfitsOn = makeMisfitTest(moment, workload, demand)
  const lazyAgentFits = once(() => agentFitsOf(asSchedulerSees(snapshots(), workload), search))
  const refusals = once(() => new Map(allocatorRefusals(moment, workload.framework).map((last) => [last.agent, last])))
  const lazyQuotaCheck = once(() => makeQuotaCheck(moment, snapshots()))
  const search: FitSearch = {
    moment,
    workload,
    demand,
    misfitsOn,
    allocatorVeto: (agent) => vetoOf(moment, refusals().get(agent)),
    checkQuota: (...args) => lazyQuotaCheck()(...args),
    get agentFits() {
      return lazyAgentFits()
    },
  }
  return search
}

/** An instance with a reservation is bound to its agent, and Tencent's scheduler BCS avoids recently lost agents. */
function asSchedulerSees(snapshots: readonly AgentSnapshot[], { instanceWithReservation, appState }: PendingWorkload) {
  const eligible = snapshots.filter(({ agent }) => !instanceWithReservation || agent === instanceWithReservation.agent)
  return eligible.map((snapshot): AgentSnapshot => {
    const isAvoided = snapshot.availability === 'active' && appState?.avoided?.includes(snapshot.agent)
    return isAvoided ? { ...snapshot, availability: 'avoided' } : snapshot
  })
}

function agentFitsOf(snapshots: readonly AgentSnapshot[], search: FitSearch): readonly AgentFit[] {
  // Most agents of a large cluster are alike, and share one `Resources` object. We test only one of them, unless
  // constraints, offers that other frameworks hold, or the agent's region can make a difference.
  const fitByResources = new Map<Resources, AgentFit>()
  const isUnconstrained = search.demand.constraints.length === 0 && search.workload.appState?.excluded === undefined
  return snapshots.map((snapshot) => {
    const dependsOnlyOnResources = isUnconstrained && snapshot.held.length === 0 && snapshot.site.region === null
    if (!dependsOnlyOnResources) return fitOf(snapshot, search)
    const { free, misfits, ifOffersReturn } = getOrAdd(fitByResources, snapshot.freeInAnyRole, () =>
      fitOf(snapshot, search),
    )
    return { snapshot, free, misfits, ifOffersReturn }
  })
}

function fitOf(snapshot: AgentSnapshot, { workload, misfitsOn }: FitSearch): AgentFit {
  const free = allocatableToRoles(workload.roles, snapshot.freeInAnyRole)
  const offeredToOthers = allocatableToRoles(workload.roles, snapshot.held)
  const misfits = misfitsOn(snapshot, free)
  const freeWithOffers = addResources(free, offeredToOthers)
  const misfitsWithOffers = offeredToOthers.length === 0 ? misfits : misfitsOn(snapshot, freeWithOffers)
  return { snapshot, free, misfits, ifOffersReturn: { free: freeWithOffers, misfits: misfitsWithOffers } }
}

/** Tests resources and constraints. The latter compare the agent's site (host, zone…) with the other instances'. */
function makeMisfitTest(moment: TraceMoment, workload: PendingWorkload, demand: Demand): FitSearch['misfitsOn'] {
  const placed = once(() => sitesOfAgents(moment, workload.placedOn))
  const hosts = once(() => hostnamesAt(moment.scenario, moment.at))
  // Agents that the scheduler itself has ruled out, each with the constraint that it fails.
  const excluded = new Map(Object.entries(workload.appState?.excluded ?? {}))
  return ({ agent, site }, free, testedDemand = demand) => {
    // An agent with a region is of use only once the master has one too. We assume that it gets the same.
    const mastersRegion = moment.scenario.master.domain?.region ?? site.region
    const misfits = misfitsOf(testedDemand, free, { site, placed: placed(), hosts: hosts(), mastersRegion })
    const constraint = excluded.get(agent)
    if (constraint === undefined || misfits.some(({ reason }) => reason === 'UnfulfilledConstraint')) return misfits
    return [{ reason: 'UnfulfilledConstraint', needed: constraint }, ...misfits]
  }
}

/** Ignores a refusal for too few resources if a task on the agent has ended since, which may have freed enough. */
function vetoOf(moment: TraceMoment, refusal: Findings['refusals'][number] | undefined): Why | undefined {
  const why = VETOES.find((reason) => reason === refusal?.reason)
  if (!refusal || why !== 'MinAllocatable') return why
  const tasks = historyOf(moment).tasksOn(refusal.agent)
  const steps = tasks.map((task) => stepAt(task.steps, moment.ordinal))
  return steps.some((step) => step?.state === 'ended' && step.atMs >= refusal.at) ? undefined : why
}

function onlyConstraintsOf(demand: Demand): Demand {
  const scalars = { cpus: 0, mem: 0, disk: 0, gpus: 0 }
  return { ...acceptingAnyRole(demand), scalars, disks: [], fixedPorts: [], anyPorts: 0, avoidsGpuAgents: false }
}

/** Roles may use unreserved, own and ancestors' resources. Source: docs/reference/mesos.md#allocation-round. */
export function isOpenToRoles(roles: readonly string[], reservedFor: string): boolean {
  return reservedFor === '*' || roles.some((role) => role === reservedFor || role.startsWith(`${reservedFor}/`))
}

/** The resources that roles may use for a new instance: not volumes, nor what is reserved for another instance. */
export function allocatableToRoles(roles: readonly string[], resources: Resources): Resources {
  return undedicatedResources(resources).filter(({ role, revocable }) => isOpenToRoles(roles, role) && !revocable)
}

export const isActive = ({ snapshot }: AgentFit): boolean => snapshot.availability === 'active'
export const fitsIfOffersReturn = ({ ifOffersReturn }: AgentFit): boolean => ifOffersReturn.misfits.length === 0

/** Whether the next offer of an agent can be used. */
export const canTakeInstance = (agentFit: AgentFit): boolean => isActive(agentFit) && agentFit.misfits.length === 0

export function preferActiveAgents(agentFits: readonly AgentFit[]): readonly AgentFit[] {
  return agentFits.some(isActive) ? agentFits.filter(isActive) : agentFits
}

/** Whether an agent would take an instance if no task used its resources. */
export function fitsWhenEmpty(search: FitSearch, { snapshot }: AgentFit, demand = search.demand): boolean {
  return search.misfitsOn(snapshot, allocatableToRoles(search.workload.roles, snapshot.total), demand).length === 0
}

export const acceptingAnyRole = (demand: Demand): Demand => ({ ...demand, acceptedRoles: null })

/** How far an agent is from fitting: 3 of 4 needed CPUs add 0.25; a misfit without amounts (a constraint) adds 1. */
export function shortfallScore({ ifOffersReturn }: AgentFit): number {
  return ifOffersReturn.misfits.reduce((sum, { needed = '', offered = '' }) => {
    const fraction = Number(offered) / Number(needed)
    return sum + (Number.isFinite(fraction) ? 1 - fraction : 1)
  }, 0)
}
