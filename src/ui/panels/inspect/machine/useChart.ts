import { chartOf } from '#views/charts/chartOf.ts'
import type { Chart } from '#model/chart.ts'
import { useBranch } from '../../../widgets/context.ts'

/** The chart of a machine of the open run, or null if it has none. */
export function useChart(machineId: string): Chart | null {
  return useBranch((branch) => chartOf(branch, machineId))
}
