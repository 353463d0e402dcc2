/** Finds the network directions that a `cutLink` or `cutOneWay` action blocks. */
import type { ActionName } from './actions.ts'

/** The blocked `[from, to]` pairs: two for `cutLink`, one for `cutOneWay`, none for other actions. */
export function blockedDirections(action: {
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
