/**
 * The checks of each field of a `Shortfall`, against the instances that serve in the simulator at each millisecond.
 * That count is exact, except for a pod between the exit of a container and its executor's noticing.
 */
import type { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import type { Shortfall } from '#facts/history/service.ts'
import type { Workload } from '#facts/history/types.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { type Ledger, stateAfter } from './ledger.fixture.ts'
import { Observer } from './service.fixture.ts'

interface Bounds {
  readonly atMs: number
  readonly toMs: number
  readonly least: number
  readonly most: number
  /** Undefined before the scheduler has the app. */
  readonly wanted: number | undefined
}

export type ServiceBounds = readonly Bounds[]

/** Repeats the run of `trace`, and stops after each millisecond in which it has a record. */
export function serviceBoundsOf(workloads: readonly Workload[], trace: TraceStore, ledger: Ledger) {
  const run = startRun(ledger.scenario, { bodies: false, recordsSeries: false })
  const observer = new Observer(trace, ledger.scenario)
  const apps = workloads.filter(({ kind }) => kind !== 'job' && kind !== 'tasks')
  const changes = new Map(apps.map((app) => [app, [] as Omit<Bounds, 'toMs'>[]]))
  for (const atMs of new Set([0, ...trace.at.slice(0, trace.count)])) {
    run.advance({ untilMs: atMs })
    const view = run.view()
    observer.readResponses(trace, trace.ordinalAt(atMs) + 1)
    for (const [{ id, kind, tasks: all }, steps] of changes) {
      const tasks = all.filter(({ acceptOrdinal }) => acceptOrdinal < observer.recordsRead)
      const least = observer.count(view, { kind, tasks })
      const unnoticed = kind === 'pod' ? tasks.filter((task) => view.stateOf(`task:${task.id}`) === 'ended') : []
      const most = least + new Set(unnoticed.map(({ instance }) => instance)).size
      const [wanted, last] = [stateAfter(ledger.wanted.get(id) ?? [], atMs)?.count, steps.at(-1)]
      if (least !== last?.least || most !== last.most || wanted !== last.wanted)
        steps.push({ atMs, least, most, wanted })
    }
  }
  const withEnds = (steps: readonly Omit<Bounds, 'toMs'>[]): ServiceBounds =>
    steps.map((one, k) => ({ ...one, toMs: steps[k + 1]?.atMs ?? ledger.endMs }))
  return new Map([...changes].map(([app, steps]) => [app, withEnds(steps)]))
}

const during = ({ fromMs, toMs, open }: Shortfall, bounds: ServiceBounds): ServiceBounds =>
  bounds.filter(
    (one, k) => (one.atMs < toMs || (open && one.atMs === toMs)) && (bounds[k + 1]?.atMs ?? Infinity) > fromMs,
  )
const isExact = (bounds: ServiceBounds): boolean => bounds.every(({ least, most }) => least === most)
const lowest = (bounds: ServiceBounds, side: 'least' | 'most'): number => Math.min(...bounds.map((one) => one[side]))
const mostBefore = (bounds: ServiceBounds, ms: number): number =>
  Math.max(0, ...bounds.filter(({ atMs }) => atMs < ms).map(({ most }) => most))

function timeWith(count: number, fact: Shortfall, bounds: ServiceBounds, side: 'least' | 'most'): number {
  const lengthOf = ({ atMs, toMs }: Bounds): number => Math.min(toMs, fact.toMs) - Math.max(atMs, fact.fromMs)
  return during(fact, bounds).reduce((sum, one) => sum + (one[side] === count ? lengthOf(one) : 0), 0)
}

/** In an outage nothing serves, and in any shortfall fewer instances than once served and are wanted. */
function isShortThroughout(fact: Shortfall, bounds: ServiceBounds): boolean {
  const isOutage = fact.fewest === 0 && fact.toMs - fact.fromMs === fact.downMs
  const limitOf = ({ wanted = Infinity, toMs }: Bounds) => Math.min(wanted, isOutage ? 1 : mostBefore(bounds, toMs))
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
  wanted: {
    holds: (fact, bounds) =>
      fact.wanted > fact.fewest && during(fact, bounds).some(({ wanted = fact.wanted }) => wanted === fact.wanted),
    corrupt: ({ fewest }) => fewest,
  },
  downMs: {
    holds: (fact, bounds) =>
      fact.downMs >= timeWith(0, fact, bounds, 'most') && fact.downMs <= timeWith(0, fact, bounds, 'least'),
    corrupt: ({ downMs }, bounds) => (isExact(bounds) ? downMs + 1 : undefined),
  },
}

/** The times at which a wanted app lost the last process that surely served. */
export function certainOutageStarts(bounds: ServiceBounds): readonly number[] {
  const isLoss = (one: Bounds, before?: Bounds) => one.most === 0 && one.wanted && before?.least && before.wanted
  return bounds.flatMap((one, k) => (isLoss(one, bounds[k - 1]) ? one.atMs : []))
}
