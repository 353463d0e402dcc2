/**
 * Bodies of the calls between master and allocator. They are two actors in one process, and each call is dispatched.
 * Resources, also `total`, `from` and `to`, are texts such as `cpus:1;mem:128`. Source: allocator.hpp.
 */
import type { FrameworkSettings } from './bodies.ts'
import type { AgentInfo, Filters, Unavailability } from './objects.ts'

export interface UsedPart {
  readonly frameworkId: string
  readonly role: string
  readonly resources: string
}

/** Resources of a framework on one agent. In all calls, `agent` is a name such as `agent-1`, and not a slave id. */
type Allocated = UsedPart & { readonly agent: string }

export interface AllocatorCalls {
  addFramework: FrameworkSettings & {
    readonly frameworkId: string
    readonly used: readonly Omit<Allocated, 'frameworkId'>[]
    readonly active: boolean
  }
  removeFramework: { readonly frameworkId: string }
  activateFramework: { readonly frameworkId: string }
  deactivateFramework: { readonly frameworkId: string }
  updateFramework: FrameworkSettings & { readonly frameworkId: string }
  addSlave: {
    readonly agent: string
    readonly slaveInfo: AgentInfo
    readonly capabilities: readonly string[]
    readonly total: string
    readonly used: readonly UsedPart[]
    readonly unavailability?: Unavailability
  }
  removeSlave: { readonly agent: string }
  updateSlave: { readonly agent: string; readonly slaveInfo: AgentInfo; readonly total: string }
  activateSlave: { readonly agent: string }
  deactivateSlave: { readonly agent: string }
  recoverResources: Allocated & {
    readonly filters?: Filters
    /** True if the resources were in use, false if they were only offered. */
    readonly isAllocated: boolean
  }
  updateAllocation: Omit<Allocated, 'resources'> & { readonly from: string; readonly to: string }
  updateAvailable: { readonly agent: string; readonly from: string; readonly to: string }
  transitionOfferedToAllocated: Allocated
  suppressOffers: { readonly frameworkId: string; readonly roles: readonly string[] }
  reviveOffers: { readonly frameworkId: string; readonly roles: readonly string[] }
  requestResources: { readonly frameworkId: string; readonly requests: readonly { readonly resources: string }[] }
  updateQuota: { readonly role: string; readonly guarantees: string; readonly limits: string }
  updateWeights: { readonly role: string; readonly weight: number }
  updateWhitelist: { readonly hostnames: readonly string[] | null }
  /** Null if no maintenance is scheduled any more. */
  updateUnavailability: { readonly agent: string; readonly unavailability: Unavailability | null }
  /** `status` is absent if the inverse offer was rescinded. */
  updateInverseOffer: {
    readonly frameworkId: string
    readonly agent: string
    readonly status?: 'ACCEPT' | 'DECLINE'
    readonly filters?: Filters
  }
  pause: Record<string, never>
  resume: Record<string, never>
  recover: { readonly expectedAgents: number }
}

/** Offers of one allocation run to one framework. Source: hierarchical.cpp, __generateOffers. */
export interface OfferCallback {
  readonly framework: string
  readonly frameworkId: string
  readonly offers: readonly { readonly agent: string; readonly role: string; readonly resources: string }[]
}

/** Inverse offers to one framework, by agent. Source: hierarchical.cpp, generateInverseOffers. */
export interface InverseOfferCallback {
  readonly framework: string
  readonly frameworkId: string
  readonly agents: readonly { readonly agent: string; readonly unavailability: Unavailability }[]
}
