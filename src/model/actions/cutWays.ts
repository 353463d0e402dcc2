/** Directions of links that actions cut. */
import type { ActionName } from './actions.ts'

/** Directions that an action cuts; empty for other actions. */
export function cutWaysOf(action: {
  readonly do: ActionName
  readonly between?: unknown
  readonly from?: unknown
  readonly to?: unknown
}): readonly (readonly [from: string, to: string])[] {
  if (action.do !== 'cutLink' && action.do !== 'cutOneWay') return []
  if (action.between === undefined) return [[String(action.from), String(action.to)]]
  const [a, b] = action.between as readonly [string, string]
  return [
    [a, b],
    [b, a],
  ]
}
