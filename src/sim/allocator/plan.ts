/** Result of an allocation run: the grants (resources picked for offers), and the refusals with their reasons. */
import type { Resources } from '#model/resources.ts'

/**
 * Reasons for not offering an agent to a framework in a role, in the order of the checks.
 * - `Inactive`, `Suppressed`: the framework is not in the role's order (noted once per agent and role, in stage 2);
 * - `OfferConstraints`: the framework's constraints exclude the agent;
 * - `NothingAllocatable`: no free resources that the role may use; the role's further frameworks are not visited;
 * - `MinAllocatable`: the free resources are less than the smallest offer;
 * - `Gpus`: the agent has gpus, the framework lacks GPU_RESOURCES; `Region`: the agent is in another region;
 * - `Incapable`: without the revocable resources that the framework cannot use, too little is left;
 * - `GuaranteeUnserved`: stage 1, no free resources that the role's guarantee still lacks;
 * - `QuotaLimit`: the role's limit leaves too little; `Headroom`: too little is left besides the guarantees of other
 * roles;
 * - `AgentCapability`: the agent lacks MULTI_ROLE or HIERARCHICAL_ROLE; `Filtered`: a filter contains the offer.
 */
export const REASONS = [
  'Inactive',
  'Suppressed',
  'OfferConstraints',
  'NothingAllocatable',
  'MinAllocatable',
  'Gpus',
  'Region',
  'Incapable',
  'GuaranteeUnserved',
  'QuotaLimit',
  'Headroom',
  'AgentCapability',
  'Filtered',
] as const

export type Reason = (typeof REASONS)[number]

/** The result of the checks for one offer. */
export type Verdict = 'Granted' | Reason

export interface Grant {
  readonly framework: string
  readonly role: string
  readonly agent: string
  readonly resources: Resources
  /** 1: for the role's guarantee; 2: fair share. */
  readonly stage: 1 | 2
}

export interface Refusal extends Omit<Grant, 'resources'> {
  readonly reason: Reason
}

export interface AllocationPlan {
  /** Number of the run, from 1. */
  readonly run: number
  /** Triggers that queued the run, joined by ` + `. */
  readonly trigger: string
  /** Sorted by framework, agent, then order of granting. Grants with equal framework, role and agent form one offer. */
  readonly grants: readonly Grant[]
  /** For each of `grants`, its position in the order of granting. */
  readonly turns: readonly number[]
  /** The first `MAX_REFUSALS` refusals, in the order in which they happened. */
  readonly refusals: readonly Refusal[]
  readonly refusalsOmitted: number
}

/** Limits the size of a plan: a large cluster can have a refusal for every pair of agent and framework. */
export const MAX_REFUSALS = 1000
