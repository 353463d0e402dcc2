import { type Owner, ownerColorIndex } from '#facts/trace/owners.ts'
import type { CSSProperties } from 'react'
import { useBranch } from '../../../widgets/context.ts'
import { colorVariables } from '../../../theme/fills.ts'

/** Returns a function that sets `--color` to the colour which an app or a framework has in the lab. */
export function useOwnerColor(): (owner: Owner) => CSSProperties {
  const scenario = useBranch((branch) => branch.scenario)
  return (owner) => colorVariables(`var(--owner-${ownerColorIndex(scenario, owner)})`)
}
