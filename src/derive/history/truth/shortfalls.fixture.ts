/**
 * The checks of each field of a `Shortfall`. The processes bound the service from both sides: no more instances serve
 * than are alive, and no fewer than are alive and have no checks. So for an app without checks the bounds are exact.
 */
import type { Shortfall } from '../service.ts'
import type { Workload } from '../types.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { type Ledger, stateAfter } from './ledger.fixture.ts'

interface Bounds {
  readonly atMs: number
  readonly toMs: number
  readonly least: number
  readonly most: number
  /** Undefined for BCS. */
  readonly wanted: number | undefined
}

export type ServiceBounds = readonly Bounds[]

export function serviceBoundsOf({ id, kind, tasks }: Workload, ledger: Ledger): ServiceBounds {
  const counts = ledger.wanted.get(id) ?? []
  const changes = [...counts, ...tasks.flatMap((task) => ledger.tasks.get(task.id) ?? [])]
  const times = [...new Set([0, ...changes.map(({ atMs }) => atMs)])].sort((a, b) => a - b)
  return times.map((atMs, k) => {
    const states = tasks.map((task) => ({ task, state: stateAfter(ledger.tasks.get(task.id) ?? [], atMs) }))
    const alive = states.filter(({ state }) => state?.isAlive)
    return {
      atMs,
      toMs: times[k + 1] ?? ledger.endMs,
      least: alive.filter(({ state }) => kind === 'app' && state?.marathon?.hasChecks === false).length,
      most: new Set(alive.map(({ task }) => `${task.instance} ${task.acceptOrdinal}`)).size,
      wanted: stateAfter(counts, atMs)?.count,
    }
  })
}

const during = ({ fromMs, toMs, open }: Shortfall, bounds: ServiceBounds): ServiceBounds =>
  bounds.filter(
    (one, k) => (one.atMs < toMs || (open && one.atMs === toMs)) && (bounds[k + 1]?.atMs ?? Infinity) > fromMs,
  )
const isExact = (bounds: ServiceBounds): boolean => bounds.every(({ least, most }) => least === most)
const lowest = (bounds: ServiceBounds, side: 'least' | 'most'): number => Math.min(...bounds.map((one) => one[side]))
const mostBefore = (bounds: ServiceBounds, ms: number): number =>
  Math.max(0, ...bounds.filter(({ atMs }) => atMs < ms).map(({ most }) => most))

function timeWithout(fact: Shortfall, bounds: ServiceBounds, side: 'least' | 'most'): number {
  const lengthOf = ({ atMs, toMs }: Bounds): number => Math.min(toMs, fact.toMs) - Math.max(atMs, fact.fromMs)
  return during(fact, bounds).reduce((sum, one) => sum + (one[side] === 0 ? lengthOf(one) : 0), 0)
}

/** In an outage nothing serves, and in any shortfall fewer instances than once served and are wanted. */
function isShortThroughout(fact: Shortfall, bounds: ServiceBounds): boolean {
  const limitOf = ({ wanted = Infinity, toMs }: Bounds) =>
    Math.min(wanted, fact.fewest === 0 ? 1 : mostBefore(bounds, toMs))
  return during(fact, bounds).every((one) => one.least < limitOf(one))
}

/** Whether more instances may serve, or fewer be wanted, at the time `outside` than at the time `inside`. */
function isEdge(bounds: ServiceBounds, inside: number, outside: number): boolean {
  const [a, b] = [stateAfter(bounds, inside), stateAfter(bounds, outside)]
  return a !== undefined && b !== undefined && (b.most > a.least || (b.wanted ?? 0) < (a.wanted ?? Infinity))
}

export const SHORTFALL_CHECKS: FieldChecks<Shortfall, ServiceBounds> = {
  step: {
    holds: ({ step, fromMs }, bounds) => {
      const { least = 0, most = 0 } = stateAfter(bounds, fromMs) ?? {}
      return step.atMs === fromMs && step.instances >= least && step.instances <= most
    },
    corrupt: ({ step }, bounds) => ({ ...step, instances: mostBefore(bounds, Infinity) + 1 }),
  },
  fromMs: {
    holds: (fact, bounds) => isEdge(bounds, fact.fromMs, fact.fromMs - 1) && isShortThroughout(fact, bounds),
    corrupt: ({ fromMs }, bounds) => (isExact(bounds) ? fromMs - 1 : undefined),
  },
  toMs: {
    holds: (fact, bounds) => (fact.open || isEdge(bounds, fact.toMs - 1, fact.toMs)) && isShortThroughout(fact, bounds),
    corrupt: ({ toMs, open }, bounds) => (isExact(bounds) && !open ? toMs + 1 : undefined),
  },
  open: {
    holds: ({ open, toMs }, bounds) => (open ? toMs === bounds.at(-1)?.toMs : isEdge(bounds, toMs - 1, toMs)),
    corrupt: ({ open }, bounds) => (isExact(bounds) ? !open : undefined),
  },
  fewest: {
    holds: (fact, bounds) =>
      fact.fewest >= lowest(during(fact, bounds), 'least') && fact.fewest <= lowest(during(fact, bounds), 'most'),
    corrupt: ({ fewest }, bounds) => (isExact(bounds) ? fewest + 1 : undefined),
  },
  expected: {
    holds: (fact, bounds) =>
      fact.expected > fact.fewest &&
      fact.expected <= mostBefore(bounds, fact.toMs + 1) &&
      during(fact, bounds).some(({ wanted = Infinity }) => wanted >= fact.expected),
    corrupt: (_fact, bounds) => mostBefore(bounds, Infinity) + 1,
  },
  downMs: {
    holds: (fact, bounds) =>
      fact.downMs >= timeWithout(fact, bounds, 'most') && fact.downMs <= timeWithout(fact, bounds, 'least'),
    corrupt: ({ downMs }, bounds) => (isExact(bounds) ? downMs + 1 : undefined),
  },
}

/** The times at which a wanted app lost the last process that surely served. */
export function certainOutageStarts(bounds: ServiceBounds): readonly number[] {
  const isLoss = (one: Bounds, before?: Bounds) => one.most === 0 && one.wanted && before?.least && before.wanted
  return bounds.flatMap((one, k) => (isLoss(one, bounds[k - 1]) ? one.atMs : []))
}
