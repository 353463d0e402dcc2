import { type LossMap, lossMapOf } from '#views/loss/map.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { LossesSelection } from '#store/session/session.ts'
import { useMemo } from 'react'
import { useBranch } from '../../../widgets/context.ts'

/** The selected map, as far as its launch is simulated. */
export function useLossMap({ chapter, instance }: LossesSelection): LossMap | null {
  const branch = useBranch((current) => current)
  return useMemo(() => lossMapOf(scanOf(branch.trace, branch.scenario), chapter, instance), [branch, chapter, instance])
}
