/**
 * Decides what one agent can offer to the frameworks of one role; an allocation run calls this a visit. Stage 1 serves
 * quota guarantees, and stage 2 fair shares. Amounts are split into `plain` (unreserved scalars, one column per
 * resource name) and `rest` (everything else).
 *
 * A verdict is `GRANTED`, or the code of the check that refuses the offer. It depends only on a framework's abilities (four
 * capabilities, as bits), so it is cached for each of the 16 combinations. `run.ts` checks filters and constraints.
 * Source: hierarchical.cpp, __generateOffers.
 */
import type { Resources } from '#model/resources.ts'
import { allocatableRest, isAllocatable, isEmptyRow, withoutRevocable } from './amounts.ts'
import { REASON_CODE } from './plan.ts'
import type { Quantities } from './quantities.ts'
import type { AllocatorState } from './state.ts'
import { ABILITY, type Quota } from './tables.ts'

export const GRANTED = REASON_CODE.Granted

/** Headroom and consumed quota of one run; vectors by column, in thousandths. Source: hierarchical.cpp. */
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
  /**
   * Most offer filters decline the same set of resources (a "shape"). `FilterLookup` caches here the id of the
   * shape that it last compared with this offer (-1: none), and the result.
   */
  lastShape = -1
  isHiddenByLastShape = false

  constructor(width: number) {
    this.plain = new Float64Array(width)
    this.guaranteed = new Float64Array(width)
  }
}

export class Visit {
  agent = -1
  role = -1
  stage: 1 | 2 = 1
  quota: Quota | null = null
  /** Stage 1: resources that the role's guarantee still lacks. */
  readonly unmet: Float64Array
  /** The rest (see amounts.ts) of the free resources that the role may use. */
  rest: Resources = []
  /** Whether there are no free resources that the role may use. */
  hasNoFreeResources = true
  readonly runQuota: RunQuotaState
  /** Reason code (see `REASONS`) for each set of abilities, or -1 if not computed yet. */
  readonly verdicts: Int8Array = new Int8Array(16).fill(-1)
  /** Candidate without and candidate with revocable resources. */
  readonly candidates: readonly [CandidateOffer, CandidateOffer]

  constructor({ width }: AllocatorState, runQuota: RunQuotaState) {
    this.unmet = new Float64Array(width)
    this.runQuota = runQuota
    this.candidates = [new CandidateOffer(width), new CandidateOffer(width)]
  }
}

/** Sets the agent and role of the visit and reads the free resources. Called again after each grant. */
export function beginVisit(state: AllocatorState, visit: Visit, agent: number, role: number): void {
  const roleState = state.roles[role]
  visit.agent = agent
  visit.role = role
  visit.quota = roleState?.quota ?? null
  visit.rest = allocatableRest(state.agents.freeRest[agent] as Resources, roleState?.name ?? '')
  visit.hasNoFreeResources =
    visit.rest.length === 0 && isEmptyRow(state.agents.freePlain, agent * state.width, state.width)
  visit.verdicts.fill(-1)
}

export function candidateFor(visit: Visit, abilities: number): CandidateOffer {
  return visit.candidates[abilities & ABILITY.REVOCABLE_RESOURCES ? 1 : 0]
}

/** Verdict for frameworks with these abilities, without filters and constraints. */
export function cachedVerdict(state: AllocatorState, visit: Visit, abilities: number): number {
  const known = visit.verdicts[abilities] as number
  if (known >= 0) return known
  const verdict = buildAndCheckOffer(state, visit, abilities, state.options.minAllocatable)
  visit.verdicts[abilities] = verdict
  return verdict
}

/** Overwrites the visit's candidate offer for these abilities, and returns the verdict on it. */
export function buildAndCheckOffer(
  state: AllocatorState,
  visit: Visit,
  abilities: number,
  minima: readonly Quantities[],
): number {
  const { agents, width, options } = state
  if (visit.hasNoFreeResources) return REASON_CODE.NothingAllocatable
  const base = visit.agent * width
  if (!isAllocatable(state, minima, agents.freePlain, base, visit.rest)) return REASON_CODE.MinAllocatable
  if (options.filterGpuResources && agents.gpu[visit.agent] === 1 && !(abilities & ABILITY.GPU_RESOURCES))
    return REASON_CODE.Gpus
  if (agents.remote[visit.agent] === 1 && !(abilities & ABILITY.REGION_AWARE)) return REASON_CODE.Region
  const candidate = candidateFor(visit, abilities)
  candidate.lastShape = -1
  candidate.rest = abilities & ABILITY.REVOCABLE_RESOURCES ? visit.rest : withoutRevocable(visit.rest)
  for (let col = 0; col < width; col += 1) candidate.plain[col] = agents.freePlain[base + col] as number
  const quotaVerdict = applyQuota(state, visit, candidate, minima)
  if (quotaVerdict !== GRANTED) return quotaVerdict
  if (abilities & ABILITY.MULTI_ROLE && agents.multiRole[visit.agent] === 0) return REASON_CODE.AgentCapability
  const isNested = state.roles[visit.role]?.top !== visit.role
  return isNested && agents.hierarchicalRole[visit.agent] === 0 ? REASON_CODE.AgentCapability : GRANTED
}

/** Reduces the candidate as quota requires. Returns the code of the reduction that left too little, or `GRANTED`. */
function applyQuota(
  state: AllocatorState,
  visit: Visit,
  candidate: CandidateOffer,
  minima: readonly Quantities[],
): number {
  const { runQuota, quota } = visit
  const isEnough = () => isAllocatable(state, minima, candidate.plain, /* base */ 0, candidate.rest)
  const wereRevocableRemoved = candidate.rest !== visit.rest
  if (wereRevocableRemoved && !isEnough()) return REASON_CODE.Incapable
  if (visit.stage === 1 && !computeGuaranteed(visit, candidate)) return REASON_CODE.GuaranteeUnserved
  if (quota?.hasLimits) {
    const consumed = runQuota.consumed.get(visit.role) ?? []
    // The guaranteed part counts towards the limit too.
    const belowLimit = (col: number) => (quota.limits[col] ?? Infinity) - (consumed[col] ?? 0)
    capExtra(visit, candidate, (col, guaranteed) => belowLimit(col) - guaranteed)
    if (!isEnough()) return REASON_CODE.QuotaLimit
  }
  if (runQuota.needsHeadroom) {
    capExtra(visit, candidate, (col) => (runQuota.availableHeadroom[col] ?? 0) - (runQuota.requiredHeadroom[col] ?? 0))
    if (!isEnough()) return REASON_CODE.Headroom
  }
  return GRANTED
}

/**
 * Stage 1: computes the part for the guarantee, which is granted regardless of headroom. Returns false if that part is
 * empty.
 */
function computeGuaranteed(visit: Visit, candidate: CandidateOffer): boolean {
  let serves = false
  for (let col = 0; col < candidate.plain.length; col += 1) {
    const part = Math.min(candidate.plain[col] as number, visit.unmet[col] as number)
    candidate.guaranteed[col] = part
    if (part > 0) serves = true
  }
  return serves
}

/** Reduces the part of each resource that exceeds the guarantee to what is `allowed`. */
function capExtra(visit: Visit, candidate: CandidateOffer, allowed: (col: number, guaranteed: number) => number): void {
  for (let col = 0; col < candidate.plain.length; col += 1) {
    const guaranteedPart = visit.stage === 1 ? (candidate.guaranteed[col] as number) : 0
    const extra = (candidate.plain[col] as number) - guaranteedPart
    candidate.plain[col] = guaranteedPart + Math.min(extra, Math.max(0, allowed(col, guaranteedPart)))
  }
}
