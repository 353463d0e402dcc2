/** The figures of an app's service in a period. `facts/history/service.ts` counts them, and `explain` prints them. */

/** A period with fewer serving instances. `toMs` is null if it lasts as far as the run was simulated. */
export interface ServicePeriod {
  readonly fromMs: number
  readonly toMs: number | null
  /** The lowest count. `varies` is set if more instances served for part of the period. */
  readonly serving: number
  readonly wanted: number
  readonly varies?: true
}

/** The lowest count of a period's shortfalls. If it is 0, these are the figures of the outages. */
export interface LowestService {
  readonly serving: number
  /** If the app was scaled meanwhile, what it wanted for the longest part of `totalMs`. */
  readonly wanted: number
  readonly firstMs: number
  /** How often the app fell to this count, and how long it stayed there in all. */
  readonly times: number
  readonly totalMs: number
}

/** A shortfall that is under way at the period's start counts from there. */
export interface ServiceFigures {
  /** Null if there was no shortfall. */
  readonly lowest: LowestService | null
  /** The start of the first shortfall, and the number of shortfalls. */
  readonly firstFallMs: number | null
  readonly falls: number
  /** The time without any instance, and the time with too few, which includes the former. */
  readonly downMs: number
  readonly shortMs: number
  /** Wanted instances that did not serve, times the milliseconds. It includes those that had not started yet. */
  readonly missedInstanceMs: number
  /** The period's end, and the counts then. */
  readonly toMs: number
  readonly serving: number
  readonly finalWanted: number
}

/** Serving instances that are not as wanted. Each counts under the first kind that applies. */
export interface Remainder {
  readonly kind: 'old' | 'surplus' | 'cutOff' | 'stopping'
  readonly count: number
  /** Their agents, if all of them are out of the master's reach. */
  readonly cutOffOn?: readonly string[]
  /** Set if all of them stop much later after all, as when their executors stop waiting for a crashed agent. */
  readonly untilMs?: number
}

/** The instances that really serve at the end of a simulated future, of any version and on any host. */
export interface FinalService {
  /** Since when these instances, and no others, have served. Null if they already did when that future began. */
  readonly fromMs: number | null
  readonly serving: number
  readonly wanted: number
  readonly remains: readonly Remainder[]
  /** Set if too many instances served until `fromMs`. */
  readonly followsSurplus?: true
  /** Set if the budget ended the run at this time, so that it is unknown whether the `remains` last. */
  readonly stoppedAtMs?: number
}

export const isAsWanted = ({ serving, wanted, remains }: FinalService): boolean =>
  serving === wanted && remains.length === 0

/** Whether instances keep serving that should have stopped. */
export const hasLeftovers = (service: FinalService | undefined): boolean =>
  service?.remains.some(({ kind }) => kind === 'old' || kind === 'surplus') ?? false
