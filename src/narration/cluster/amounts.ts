/** Resources as plain numbers, summed over roles: CPUs, MB, GPUs, and the number of ports. */
import { getOrAdd } from '#base/collections.ts'
import { quantities, type Resources, resourcesOf } from '#model/resources.ts'

export const MEASURES = ['cpus', 'mem', 'gpus', 'disk', 'ports'] as const
export type Measure = (typeof MEASURES)[number]
export type Amounts = Readonly<Record<Measure, number>>

export function isStandardResource(name: string): name is Measure {
  return (MEASURES as readonly string[]).includes(name)
}

/** Builds amounts, rounded to thousandths as in Mesos. */
export function mapAmounts(amountOf: (measure: Measure) => number): Amounts {
  const of = (measure: Measure): number => Math.round(amountOf(measure) * 1000) / 1000
  return { cpus: of('cpus'), mem: of('mem'), gpus: of('gpus'), disk: of('disk'), ports: of('ports') }
}

export const NO_AMOUNTS = mapAmounts(() => 0)

export function amountsOf(resources: Resources): Amounts {
  const milli = quantities(resources)
  return mapAmounts((measure) => (milli.get(measure) ?? 0) / 1000)
}

const MAX_PARSED = 20_000
const parsed = new Map<string, Amounts>()

/** Parses text like `cpus:1;mem:128`. Cached, because equal agents and the tasks of an app repeat the same text. */
export function parseAmounts(text: string): Amounts {
  if (parsed.size > MAX_PARSED) parsed.clear()
  return getOrAdd(parsed, text, () => amountsOf(resourcesOf(text)))
}

export function sumAmounts(all: readonly Amounts[]): Amounts {
  const sums = { cpus: 0, mem: 0, gpus: 0, disk: 0, ports: 0 }
  for (const { cpus, mem, gpus, disk, ports } of all) {
    sums.cpus += cpus
    sums.mem += mem
    sums.gpus += gpus
    sums.disk += disk
    sums.ports += ports
  }
  return mapAmounts((measure) => sums[measure])
}

/** No amount goes below 0. */
export function subtractAmounts(from: Amounts, taken: Amounts): Amounts {
  return mapAmounts((measure) => Math.max(0, from[measure] - taken[measure]))
}
