import type { Relation } from './types.ts'

/** Up to 1.11, only these names marked the older branch in a link or a stored workspace. */
const OLDER_NAMES: readonly unknown[] = ['Before the edit', '修改之前']

export function parseRelation(value: unknown, ...names: readonly unknown[]): { readonly relation?: Relation } {
  if (value === 'older' || value === 'diverged') return { relation: value }
  return names.some((name) => OLDER_NAMES.includes(name)) ? { relation: 'older' } : {}
}
