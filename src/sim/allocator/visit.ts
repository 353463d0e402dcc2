/**
 * Decides what one agent can offer to the frameworks of one role. We call this a visit. For each agent and role,
 * `run.ts` calls `beginVisit`, then asks for each framework's verdict: `Granted`, or a reason from `plan.ts`.
 * If granted, `candidateOfferFor` returns the resources. Filters and offer constraints are checked by `run.ts`.
 *
 * This is hot code, so it avoids objects and repeated work:
 * - Agents and roles are row numbers in tables, whose flags are 0 or 1: `agents.gpu[row] === 1` if the agent has GPUs.
 * - Resources are split into `plain` and `rest`. `plain` holds the unreserved scalars in `width` columns, one for each
 *   resource name. `rest` lists everything else, such as ports and reservations.
 * - A verdict depends on only four capabilities of the framework, the bit set `abilities`, and is cached by that.
 *
 * Source: hierarchical.cpp, __generateOffers.
 */
import type { Resources } from '#model/resources.ts'
import { allocatableRest, isAllocatable, isEmpty, isEmptyRow, withoutRevocable } from './amounts.ts'
import type { Verdict } from './plan.ts'
import type { Quantities } from './quantities.ts'
import { type AllocatorState, roleAt } from './state.ts'
import { ABILITY, type Quota } from './tables.ts'

const ABILITY_COMBINATIONS = 2 ** 4

/** Amounts are by column, in thousandths. Headroom is what must stay unallocated so that guarantees can be met. */
export interface RunQuotaState {
  /** Consumed quota by role; only roles with quota. */
  readonly consumed: ReadonlyMap<number, number[]>
  readonly requiredHeadroom: number[]
  readonly availableHeadroom: number[]
  /** Whether some guarantee is not met yet, so that headroom must be kept. */
  needsHeadroom: boolean
}

/** Resources that a framework would be offered. */
export class CandidateOffer {
  readonly plain: Float64Array
  /** Stage 1: the part of `plain` that is for the guarantee. */
  readonly guaranteed: Float64Array
  rest: Resources = []
  /** `FilterLookup` caches here which refused resources (by id; -1: none) it last compared, and with what result. */
  lastFilterShape = -1
  isHiddenByLastFilter = false

  constructor(width: number) {
    this.plain = new Float64Array(width)
    this.guaranteed = new Float64Array(width)
  }
}

/** One object is reused for all visits of a run, to avoid garbage. `run.ts` sets `stage` and `unmet`. */
export class Visit {
  agent = -1
  role = -1
  /** Stage 1 serves quota guarantees, and stage 2 fair shares. */
  stage: 1 | 2 = 1
  quota: Quota | null = null
  /** Stage 1: resources that the role's guarantee still lacks. */
  readonly unmet: Float64Array
  /** The agent's free resources that the role may use. */
  readonly free: { readonly plain: Float64Array; rest: Resources }
  readonly runQuota: RunQuotaState
  /** The cache of `cachedVerdict`, indexed by `abilities`. `Granted` implies that the offer below is filled in. */
  readonly verdicts: (Verdict | null)[] = Array(ABILITY_COMBINATIONS).fill(null)
  readonly offerWithRevocable: CandidateOffer
  readonly offerWithoutRevocable: CandidateOffer

  constructor({ width }: AllocatorState, runQuota: RunQuotaState) {
    this.unmet = new Float64Array(width)
    this.runQuota = runQuota
    this.free = { plain: new Float64Array(width), rest: [] }
    this.offerWithRevocable = new CandidateOffer(width)
    this.offerWithoutRevocable = new CandidateOffer(width)
  }
}

/** Sets the agent and role of the visit and reads the free resources. Called again after each grant. */
export function beginVisit(state: AllocatorState, visit: Visit, agent: number, role: number): void {
  const { agents, width } = state
  const { name, quota } = roleAt(state, role)
  visit.agent = agent
  visit.role = role
  visit.quota = quota
  for (let col = 0; col < width; col += 1) visit.free.plain[col] = agents.freePlain[agent * width + col] as number
  visit.free.rest = allocatableRest(agents.freeRest[agent] as Resources, name)
  visit.verdicts.fill(null)
}

/** Two offers serve all frameworks, because only REVOCABLE_RESOURCES changes what an offer contains. */
export function candidateOfferFor(visit: Visit, abilities: number): CandidateOffer {
  return abilities & ABILITY.REVOCABLE_RESOURCES ? visit.offerWithRevocable : visit.offerWithoutRevocable
}

/** The verdict for all frameworks with these abilities that use the master's `--min_allocatable_resources`. */
export function cachedVerdict(state: AllocatorState, visit: Visit, abilities: number): Verdict {
  return (visit.verdicts[abilities] ??= buildAndCheckOffer(state, visit, abilities, state.options.minAllocatable))
}

/** An offer is allocatable if it is at least as large as one of these. */
type Minima = readonly Quantities[]

/** The verdict for a framework with its own minima. It overwrites the shared offer, so cached verdicts are dropped. */
export function uncachedVerdict(state: AllocatorState, visit: Visit, abilities: number, minima: Minima): Verdict {
  visit.verdicts.fill(null)
  return buildAndCheckOffer(state, visit, abilities, minima)
}

/** Starts with all free resources, and takes away what the framework may not get. Refuses once too little is left. */
function buildAndCheckOffer(state: AllocatorState, visit: Visit, abilities: number, minima: Minima): Verdict {
  const { agents, options } = state
  if (isEmpty(state, visit.free)) return 'NothingAllocatable'
  if (!isAllocatable(state, visit.free, minima)) return 'MinAllocatable'
  if (options.filterGpuResources && agents.gpu[visit.agent] === 1 && !(abilities & ABILITY.GPU_RESOURCES)) return 'Gpus'
  if (agents.remote[visit.agent] === 1 && !(abilities & ABILITY.REGION_AWARE)) return 'Region'

  const candidate = candidateOfferFor(visit, abilities)
  fillWithFreeResources(visit, candidate, abilities)
  const wereRevocableRemoved = candidate.rest.length < visit.free.rest.length
  if (wereRevocableRemoved && !isAllocatable(state, candidate, minima)) return 'Incapable'

  const quotaVerdict = applyQuota(state, visit, candidate, minima)
  if (quotaVerdict !== 'Granted') return quotaVerdict
  if (abilities & ABILITY.MULTI_ROLE && agents.multiRole[visit.agent] === 0) return 'AgentCapability'
  const isNestedRole = state.roles[visit.role]?.topLevelRow !== visit.role
  return isNestedRole && agents.hierarchicalRole[visit.agent] === 0 ? 'AgentCapability' : 'Granted'
}

function fillWithFreeResources({ free }: Visit, candidate: CandidateOffer, abilities: number): void {
  for (let col = 0; col < free.plain.length; col += 1) candidate.plain[col] = free.plain[col] as number
  candidate.rest = abilities & ABILITY.REVOCABLE_RESOURCES ? free.rest : withoutRevocable(free.rest)
  candidate.lastFilterShape = -1 // The offer has changed, so filters must be compared with it again.
}

/** Reduces the candidate as quota requires. Returns the name of the reduction that left too little, or `Granted`. */
function applyQuota(state: AllocatorState, visit: Visit, candidate: CandidateOffer, minima: Minima): Verdict {
  if (visit.stage === 1) {
    fillGuaranteedPart(visit, candidate)
    if (isEmptyRow(state, candidate.guaranteed, /* row */ 0)) return 'GuaranteeUnserved'
  }
  if (visit.quota?.hasLimits) {
    shrinkToLimits(visit, candidate, visit.quota)
    if (!isAllocatable(state, candidate, minima)) return 'QuotaLimit'
  }
  if (visit.runQuota.needsHeadroom) {
    shrinkToKeepHeadroom(visit, candidate)
    if (!isAllocatable(state, candidate, minima)) return 'Headroom'
  }
  return 'Granted'
}

function fillGuaranteedPart({ unmet }: Visit, { plain, guaranteed }: CandidateOffer): void {
  for (let col = 0; col < plain.length; col += 1) guaranteed[col] = Math.min(plain[col] as number, unmet[col] as number)
}

/** A role that is limited to 10 CPUs and consumes 7 is offered at most 3. */
function shrinkToLimits(visit: Visit, candidate: CandidateOffer, { limits }: Quota): void {
  const consumed = visit.runQuota.consumed.get(visit.role) ?? []
  for (let col = 0; col < candidate.plain.length; col += 1) {
    const roomBelowLimit = (limits[col] ?? Infinity) - (consumed[col] ?? 0)
    const allowed = Math.max(guaranteedPart(visit, candidate, col), roomBelowLimit)
    candidate.plain[col] = Math.min(candidate.plain[col] as number, allowed)
  }
}

/** If the cluster has 8 free CPUs and all guarantees still lack 6, a role gets at most 2 beyond its own guarantee. */
function shrinkToKeepHeadroom(visit: Visit, candidate: CandidateOffer): void {
  const { availableHeadroom, requiredHeadroom } = visit.runQuota
  for (let col = 0; col < candidate.plain.length; col += 1) {
    const surplus = Math.max(0, (availableHeadroom[col] ?? 0) - (requiredHeadroom[col] ?? 0))
    const allowed = guaranteedPart(visit, candidate, col) + surplus
    candidate.plain[col] = Math.min(candidate.plain[col] as number, allowed)
  }
}

/** The amount of one resource that neither a limit nor the headroom may take away. */
function guaranteedPart({ stage }: Visit, { guaranteed }: CandidateOffer, col: number): number {
  return stage === 1 ? (guaranteed[col] as number) : 0
}
