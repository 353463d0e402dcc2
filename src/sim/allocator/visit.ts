/**
 * Decides what one agent can offer to the frameworks of one role. We call this a visit. For each agent and role,
 * `run.ts` calls `beginVisit`, then asks for each framework's verdict: `Granted`, or the name of the failed check.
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
import { allocatableRest, isAllocatable, isEmpty, withoutRevocable } from './amounts.ts'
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
  /** A cache for `FilterLookup`: the id of the declined resources that it last compared with this offer, or -1. */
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
  /** By set of abilities; null if not computed yet. */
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

/** Verdict for frameworks with these abilities, without filters and constraints. */
export function cachedVerdict(state: AllocatorState, visit: Visit, abilities: number): Verdict {
  return (visit.verdicts[abilities] ??= buildAndCheckOffer(state, visit, abilities, state.options.minAllocatable))
}

/**
 * Fills the visit's candidate offer for these abilities, and checks it. `minima` is `--min_allocatable_resources`:
 * an offer is allocatable if it is at least as large as one of them.
 */
export function buildAndCheckOffer(
  state: AllocatorState,
  visit: Visit,
  abilities: number,
  minima: readonly Quantities[],
): Verdict {
  const { agents, width, options } = state
  if (isEmpty(state, visit.free)) return 'NothingAllocatable'
  if (!isAllocatable(state, visit.free, minima)) return 'MinAllocatable'
  if (options.filterGpuResources && agents.gpu[visit.agent] === 1 && !(abilities & ABILITY.GPU_RESOURCES)) return 'Gpus'
  if (agents.remote[visit.agent] === 1 && !(abilities & ABILITY.REGION_AWARE)) return 'Region'

  const candidate = candidateOfferFor(visit, abilities)
  candidate.lastFilterShape = -1 // The offer changes, so the cached comparison is void.
  candidate.rest = abilities & ABILITY.REVOCABLE_RESOURCES ? visit.free.rest : withoutRevocable(visit.free.rest)
  for (let col = 0; col < width; col += 1) candidate.plain[col] = visit.free.plain[col] as number
  const wereRevocableRemoved = candidate.rest !== visit.free.rest
  if (wereRevocableRemoved && !isAllocatable(state, candidate, minima)) return 'Incapable'

  const quotaVerdict = applyQuota(state, visit, candidate, minima)
  if (quotaVerdict !== 'Granted') return quotaVerdict
  if (abilities & ABILITY.MULTI_ROLE && agents.multiRole[visit.agent] === 0) return 'AgentCapability'
  const isNestedRole = state.roles[visit.role]?.topLevelRow !== visit.role
  return isNestedRole && agents.hierarchicalRole[visit.agent] === 0 ? 'AgentCapability' : 'Granted'
}

/** Reduces the candidate as quota requires. Returns the name of the reduction that left too little, or `Granted`. */
function applyQuota(
  state: AllocatorState,
  visit: Visit,
  candidate: CandidateOffer,
  minima: readonly Quantities[],
): Verdict {
  const { runQuota, quota } = visit
  const { plain } = candidate
  if (visit.stage === 1 && !computeGuaranteed(visit, candidate)) return 'GuaranteeUnserved'
  if (quota?.hasLimits) {
    const consumed = runQuota.consumed.get(visit.role) ?? []
    for (let col = 0; col < plain.length; col += 1) {
      const roomBelowLimit = (quota.limits[col] ?? Infinity) - (consumed[col] ?? 0)
      plain[col] = Math.min(plain[col] as number, Math.max(guaranteedPart(visit, candidate, col), roomBelowLimit))
    }
    if (!isAllocatable(state, candidate, minima)) return 'QuotaLimit'
  }
  if (runQuota.needsHeadroom) {
    for (let col = 0; col < plain.length; col += 1) {
      const surplus = Math.max(0, (runQuota.availableHeadroom[col] ?? 0) - (runQuota.requiredHeadroom[col] ?? 0))
      plain[col] = Math.min(plain[col] as number, guaranteedPart(visit, candidate, col) + surplus)
    }
    if (!isAllocatable(state, candidate, minima)) return 'Headroom'
  }
  return 'Granted'
}

/** Stage 1: fills `candidate.guaranteed`. Returns false if the agent has nothing that the guarantee lacks. */
function computeGuaranteed(visit: Visit, candidate: CandidateOffer): boolean {
  let servesGuarantee = false
  for (let col = 0; col < candidate.plain.length; col += 1) {
    const part = Math.min(candidate.plain[col] as number, visit.unmet[col] as number)
    candidate.guaranteed[col] = part
    if (part > 0) servesGuarantee = true
  }
  return servesGuarantee
}

/** The amount of one resource that neither a limit nor the headroom may take away. */
function guaranteedPart({ stage }: Visit, { guaranteed }: CandidateOffer, col: number): number {
  return stage === 1 ? (guaranteed[col] as number) : 0
}
