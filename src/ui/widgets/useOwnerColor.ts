import { ownerColorIndex, type Owner } from '#facts/trace/owners.ts'
import { useCallback } from 'react'
import { useSessionShallow } from './context.ts'

export type OwnerColor = (owner: Owner | null) => string

/** CSS colour of an app or framework, for lines and text; neutral for null. For blocks, see `theme/fills.ts`. */
export function useOwnerColor(): OwnerColor {
  // Both sides of a comparison take their colours from the older branch first.
  const [scenario, compared] = useSessionShallow(({ branchIds, branches, current, comparedWith }) =>
    branchIds.filter((id) => id === current || id === comparedWith).map((id) => branches[id]?.scenario),
  )
  return useCallback(
    (owner) => (owner && scenario ? `var(--owner-${ownerColorIndex(scenario, owner, compared)})` : 'var(--owner-none)'),
    [scenario, compared],
  )
}
