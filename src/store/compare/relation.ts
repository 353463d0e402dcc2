/** Tells which of two compared branches came first, from the `relation` that each branch has to its parent. */
import type { Relation } from '#model/link/types.ts'
import type { Branch, Session } from '../session/session.ts'

/** How `branch` relates to an ancestor of it, or to the main branch. Undefined if it is a later version. */
export function relationTo(branches: Session['branches'], branch: Branch, ancestorId: string): Relation | undefined {
  const parent = branch.parent === ancestorId ? undefined : branches[branch.parent ?? '']
  if (!parent) return branch.relation
  return (branch.relation ?? relationTo(branches, parent, ancestorId)) && 'diverged'
}
