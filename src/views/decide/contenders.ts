/**
 * Data for the exercise "Now you decide", in which the user plays the allocator and picks the framework that gets the
 * next offer. The contenders are the competing frameworks, with their DRF shares.
 */
import type { Scenario } from '#model/scenario/types.ts'
import type { Grant } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { firstGrantIndex, drfOrderForGrant, type RankedFramework } from '#facts/drf/order.ts'
import type { CpusAndMemory } from '#narration/launchSteps/amount.ts'

export interface Contender {
  readonly framework: string
  readonly role: string
  /** Resources of the framework's tasks and open offers. */
  readonly used: CpusAndMemory
  /** Dominant share, 0..1. It is not divided by the role's weight. */
  readonly share: number
  /** The dominant resource. */
  readonly resource: keyof CpusAndMemory
}

export interface Contenders {
  readonly total: CpusAndMemory
  /** In the order in which they are served. */
  readonly frameworks: readonly Contender[]
}

/** What a framework holds, or the cluster's `total`, which is the same in every entry. */
function cpusAndMemoryOf(entry: RankedFramework | undefined, part: 'held' | 'total'): CpusAndMemory {
  const of = (name: string): number => entry?.amounts.find(({ resource }) => resource === name)?.[part] ?? 0
  return { cpus: of('cpus'), memMb: of('mem') }
}

/** The DRF order at the start of the allocation run with this index in the trace. Only CPUs and memory are listed. */
export function contendersAt(trace: TraceStore, ordinal: number): Contenders {
  const entries = drfOrderForGrant(trace, ordinal, firstGrantIndex(trace, ordinal))?.entries ?? []
  const frameworks = entries.map((entry): Contender => {
    const { framework, role, share, dominant } = entry
    return {
      framework,
      role,
      used: cpusAndMemoryOf(entry, 'held'),
      share,
      resource: dominant === 'mem' ? 'memMb' : 'cpus',
    }
  })
  return { total: cpusAndMemoryOf(entries[0], 'total'), frameworks }
}

/** A weight must be set this long before an allocation: the master stores it before it informs the allocator. */
export const WEIGHT_AHEAD_MS = 5

/**
 * A whole weight that gets a framework's role served first, assuming that its rivals have the weight 1. With a share of
 * 0.5 against 0.2 it is 3, because 0.5 / 3 < 0.2. Null if the framework is first anyway, or if no weight helps because
 * a rival shares its role or uses nothing. Source: docs/reference/mesos.md#fair-shares.
 */
export function weightToBeFirst({ frameworks }: Contenders, favouredId: string, { roles }: Scenario): number | null {
  const favoured = frameworks.find(({ framework }) => framework === favouredId)
  const rivals = frameworks.filter(({ framework }) => framework !== favouredId)
  if (!favoured || rivals.length === 0 || rivals.some(({ role }) => role === favoured.role)) return null
  const lowestShare = Math.min(...rivals.map(({ share }) => share))
  if (lowestShare === 0 || favoured.share < lowestShare) return null
  const currentWeight = roles[favoured.role]?.weight ?? 1
  return Math.floor((currentWeight * favoured.share) / lowestShare) + 1
}

/** Framework that is offered the agent next after a record; null if the run is not computed that far. */
export function nextOfferedFramework(trace: TraceStore, ordinal: number, agent: string): string | null {
  for (let i = Math.max(0, ordinal); i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'allocation') continue
    const { grants } = trace.body(i) as { readonly grants: readonly Grant[] }
    const grant = grants.find((one) => one.agent === agent)
    if (grant) return grant.framework
  }
  return null
}
