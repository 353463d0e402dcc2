/** The short form's choice to spread an app's instances evenly, which is Marathon's constraint GROUP_BY, or UNIQUE for one per host. */
import { sameJson } from '#base/json.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { rollup } from 'd3'

export const HOSTNAME = 'hostname'
/** A choice that stands among the fields. No attribute has this name, because of its colon. */
export const ONE_PER_HOST = 'hostname:UNIQUE'
export const ZONE = '@zone'

/** The fields of a constraint in which the agents differ, each with its number of values. `hostname` is always one. */
export function spreadChoices(agents: readonly AgentSpec[]): ReadonlyMap<string, number> {
  const pairs = agents.flatMap(({ domain, attributes }) => [
    ...(domain ? [[ZONE, domain.zone] as const] : []),
    ...Object.entries(attributes).filter(([name]) => name !== HOSTNAME),
  ])
  const valueCounts = rollup(
    pairs,
    (ofField) => new Set(ofField.map(([, value]) => value)).size,
    ([field]) => field,
  )
  return new Map([[HOSTNAME, Math.max(1, agents.length)], ...[...valueCounts].filter(([, count]) => count > 1)])
}

/** Marathon needs the number of values: it sees only the agents that it is offered. */
export function spreadConstraints(field: string, valueCount: number): readonly (readonly string[])[] {
  if (field === ONE_PER_HOST) return [[HOSTNAME, 'UNIQUE']]
  return [[field, 'GROUP_BY', String(valueCount)]]
}

/** The inverse of `spreadConstraints`; null for any other constraints. */
export function spreadOf(constraints: unknown): { readonly field: string; readonly valueCount: number } | null {
  if (sameJson(constraints, spreadConstraints(ONE_PER_HOST, 1))) return { field: ONE_PER_HOST, valueCount: 1 }
  const [only, ...others]: readonly unknown[] = Array.isArray(constraints) ? constraints : []
  const [field, operator, value, ...rest]: readonly unknown[] = Array.isArray(only) ? only : []
  const isSpread = operator === 'GROUP_BY' && others.length + rest.length === 0 && /^[1-9]\d*$/.test(String(value))
  return isSpread && typeof field === 'string' ? { field, valueCount: Number(value) } : null
}
