/** Compares the service of an app in two runs. Both summaries must cover the same period. */
import type { ServiceFigures } from '#model/service.ts'

/** Times that are less than this apart count as equal, because each message has a random latency. */
const SAME_TIME_MS = 500

/** The most important figure first. `sign` is 1 if more is worse. */
const FIGURES = [
  { figure: 'serving', sign: -1, tolerance: 1, read: (one) => Math.min(one.serving, one.finalWanted) },
  { figure: 'downMs', sign: 1, tolerance: SAME_TIME_MS, read: (one) => one.downMs },
  { figure: 'lowest', sign: -1, tolerance: 1, read: (one) => one.lowest?.serving ?? Infinity },
  { figure: 'shortMs', sign: 1, tolerance: SAME_TIME_MS, read: (one) => one.shortMs },
  { figure: 'falls', sign: 1, tolerance: 1, read: (one) => one.falls },
  { figure: 'missedInstanceMs', sign: 1, tolerance: SAME_TIME_MS, read: (one) => one.missedInstanceMs },
  { figure: 'firstFallMs', sign: -1, tolerance: SAME_TIME_MS, read: (one) => one.firstFallMs ?? Infinity },
] as const satisfies readonly {
  figure: string
  sign: number
  tolerance: number
  read: (summary: ServiceFigures) => number
}[]

export interface ServiceDifference {
  readonly figure: (typeof FIGURES)[number]['figure']
  /** The figure in each summary. `lowest` and `firstFallMs` are Infinity in one without a shortfall. */
  readonly one: number
  readonly other: number
  /** Whether `one` is the worse. */
  readonly isWorse: boolean
}

/** The figures that differ, the most important first. Empty if the service is the same. */
export function serviceDifferences(first: ServiceFigures, second: ServiceFigures): readonly ServiceDifference[] {
  const differences: ServiceDifference[] = []
  for (const { figure, sign, tolerance, read } of FIGURES) {
    const one = read(first)
    const other = read(second)
    // The latencies of all instances add up in `missedInstanceMs`.
    const scale = figure === 'missedInstanceMs' ? Math.max(1, first.finalWanted, second.finalWanted) : 1
    if (Math.abs(one - other) < tolerance * scale || one === other) continue
    differences.push({ figure, one, other, isWorse: sign * (one - other) > 0 })
  }
  return differences
}

/** Positive if `first` is worse, and 0 if the service is the same. */
export function compareService(first: ServiceFigures, second: ServiceFigures): number {
  const [main] = serviceDifferences(first, second)
  if (!main) return 0
  return main.isWorse ? 1 : -1
}
