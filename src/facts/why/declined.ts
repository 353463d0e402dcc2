/**
 * Chooses which of Marathon's reasons for declining offers to report if an instance fits on no agent. A misfit is one
 * need that an agent does not meet. If agent A lacks only memory, and agent B lacks CPUs and ports, the reason is
 * InsufficientMemory, because A is closest to fitting. Offers that other frameworks hold count as free
 * (`ifOffersReturn`). An `AgentFit` is the result of testing one agent.
 */
import { dependsOnOtherInstances } from '#model/demand.ts'
import type { Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { declineFacts } from './declineFacts.ts'
import {
  acceptingAnyRole,
  preferActiveAgents,
  fitsIfOffersReturn,
  fitsWhenEmpty,
  isActive,
  isOpenToRoles,
  type FitSearch,
  type AgentFit,
} from './search.ts'
import type { Cause } from './cause.ts'

const roleMisfitOf = (fit: AgentFit) => fit.ifOffersReturn.misfits.find(({ reason }) => reason === 'UnfulfilledRole')

/** Null if an agent fits. If the closest agents have several misfits, the first in `NO_MATCH_REASONS` wins. */
export function declinedOffersCause(search: FitSearch): Cause | null {
  const fits = preferActiveAgents(search.agentFits)
  if (fits.some(fitsIfOffersReturn)) return null
  const misfitsByAgent = relevantAgents(search, fits).map((fit) => independentMisfits(search, fit))
  const fewest = misfitsByAgent.reduce((min, { length }) => Math.min(min, length), Infinity)
  const misfitsOfClosest = misfitsByAgent.filter(({ length }) => length === fewest).flat()
  const why = NO_MATCH_REASONS.find((reason) => misfitsOfClosest.some((misfit) => misfit.reason === reason))
  if (!why) return null
  const facts = declineFacts(search, why, fits)
  const example = fits.find(({ snapshot }) => snapshot.agent === facts.agent)
  if (!example || isActive(example)) return { why, facts }
  return { why, facts: { ...facts, unusable: example.snapshot.availability } }
}

/** An agent's misfits, without the shortages that arise only because the app does not accept its resources' role. */
export function independentMisfits({ misfitsOn, demand }: FitSearch, fit: AgentFit): readonly Misfit[] {
  const { free, misfits } = fit.ifOffersReturn
  const roleMisfit = roleMisfitOf(fit)
  return roleMisfit ? [roleMisfit, ...misfitsOn(fit.snapshot, free, acceptingAnyRole(demand))] : misfits
}

function isOnlyTooSmallOrBusy(search: FitSearch, fit: AgentFit): boolean {
  if (fit.ifOffersReturn.misfits.every(({ reason }) => insufficientResource(reason))) return true
  // On an empty agent, constraints such as UNIQUE are met too.
  const constraints = search.demand.constraints.filter((constraint) => !dependsOnOtherInstances(constraint))
  return fitsWhenEmpty(search, fit, { ...search.demand, constraints })
}

/**
 * Leaves out the agents with a role misfit, because users usually restrict `acceptedResourceRoles` on purpose. They
 * stay if there are no others, or if accepting their role would help and more room on the others would not.
 */
function relevantAgents(search: FitSearch, fits: readonly AgentFit[]): readonly AgentFit[] {
  // An agent that is wholly reserved for another role offers nothing, and so has no role misfit.
  const isOffered = ({ snapshot }: AgentFit) =>
    snapshot.total.some(({ role }) => isOpenToRoles(search.workload.roles, role))
  const inAcceptedRole = fits.filter((fit) => !roleMisfitOf(fit) && isOffered(fit))
  if (inAcceptedRole.length === 0) return fits
  const hasOnlyRoleMisfit = (fit: AgentFit) => roleMisfitOf(fit) && independentMisfits(search, fit).length === 1
  if (!fits.some(hasOnlyRoleMisfit)) return inAcceptedRole
  const wouldRoomHelp = inAcceptedRole.some((fit) => isOnlyTooSmallOrBusy(search, fit))
  return wouldRoomHelp ? inAcceptedRole : fits
}
