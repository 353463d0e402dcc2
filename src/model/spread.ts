/** The trial behind "Replay with /web spread out": the same fault, with the app's instances on several hosts. */
import type { PatchOperation } from './patch.ts'

/** An app or pod that lost all its instances with one host. */
export interface HostOutage {
  readonly framework: string
  readonly app: string
  readonly faultMs: number
}

/** What the fault cost the app in one run. */
export interface FaultCost {
  /** The time without any serving instance. */
  readonly downMs: number
  /** When all its instances served again; null if they did not within the trial. */
  readonly recoveredAtMs: number | null
}

export interface SpreadTrial {
  /** Adds the constraint to the scenario. */
  readonly patch: readonly PatchOperation[]
  readonly perHost: number
  readonly before: FaultCost
  readonly after: FaultCost
}
