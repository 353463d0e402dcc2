/** Resources as plain numbers, summed over roles: CPUs, MB, GPUs, and the number of ports. */
import { quantities, type Resources, resourcesOf } from '#model/resources.ts'

export const MEASURES = ['cpus', 'mem', 'gpus', 'disk', 'ports'] as const
export type Measure = (typeof MEASURES)[number]
export type Amounts = Readonly<Record<Measure, number>>

export function mapAmounts(amountOf: (measure: Measure) => number): Amounts {
  const [cpus = 0, mem = 0, gpus = 0, disk = 0, ports = 0] = MEASURES.map(
    (measure) => Math.round(amountOf(measure) * 1000) / 1000,
  )
  return { cpus, mem, gpus, disk, ports }
}

export const NO_AMOUNTS = mapAmounts(() => 0)

export function amountsOf(resources: Resources): Amounts {
  const milli = quantities(resources)
  return mapAmounts((measure) => (milli.get(measure) ?? 0) / 1000)
}

const MAX_PARSED = 20_000
const parsed = new Map<string, Amounts>()

/** Cached, because equal agents and the tasks of an app repeat the same text. */
export function parseAmounts(text: string): Amounts {
  const known = parsed.get(text)
  if (known) return known
  if (parsed.size >= MAX_PARSED) parsed.clear()
  const amounts = amountsOf(resourcesOf(text))
  parsed.set(text, amounts)
  return amounts
}

export function sumAmounts(all: readonly Amounts[]): Amounts {
  return mapAmounts((measure) => all.reduce((sum, amounts) => sum + amounts[measure], 0))
}

export function subtractAmounts(from: Amounts, taken: Amounts): Amounts {
  return mapAmounts((measure) => Math.max(0, from[measure] - taken[measure]))
}
