/**
 * Tracks which network links the scenario's actions have cut. Each direction of a link (a "way") is tracked by itself,
 * because a cut may be one-way. An `ordinal` is the index of a trace record.
 */
import { blockedDirections } from '#model/actions/cutWays.ts'
import { pushTo } from '#base/collections.ts'
import type { ComponentStep, UserAction } from './types.ts'

const wayKey = (from: string, to: string): string => `${from}\n${to}`

export class CutLinks {
  /** For each direction, the records at which it was cut and repaired, in turn. */
  private readonly changes = new Map<string, number[]>()

  add({ action, ordinal }: UserAction): void {
    const isRepair = action.do === 'healLink'
    const ways = blockedDirections(isRepair ? { ...action, do: 'cutLink' } : action)
    for (const [from, to] of ways)
      if (isRepair === this.activeCuts([from], [to], ordinal).length > 0)
        pushTo(this.changes, wayKey(from, to), ordinal)
  }

  /** Ordinal of the action since which messages between two components, each given with its host, are lost; or null. */
  cutAt(some: readonly string[], others: readonly string[], ordinal: number): number | null {
    if (this.changes.size === 0) return null
    const cuts = [...this.activeCuts(some, others, ordinal), ...this.activeCuts(others, some, ordinal)]
    return cuts.length === 0 ? null : Math.min(...cuts)
  }

  /** The direction in which a component's messages to or from the master are lost; undefined if none are. */
  directionAt(ends: readonly string[], ordinal: number): ComponentStep['cut'] {
    const fromMaster = this.activeCuts(['master'], ends, ordinal).length > 0
    if (this.activeCuts(ends, ['master'], ordinal).length > 0) return fromMaster ? 'both' : 'toMaster'
    return fromMaster ? 'fromMaster' : undefined
  }

  /** Every direction that is cut at a record. */
  waysCutAt(ordinal: number): readonly (readonly [from: string, to: string])[] {
    const ways = [...this.changes.keys()].map((way) => way.split('\n') as [string, string])
    return ways.filter(([from, to]) => this.activeCuts([from], [to], ordinal).length > 0)
  }

  /** Returns the ordinals of the cuts in effect. Cuts and repairs alternate, so an odd count means "cut". */
  private activeCuts(senders: readonly string[], receivers: readonly string[], ordinal: number): readonly number[] {
    const ways = senders.flatMap((from) => receivers.map((to) => wayKey(from, to)))
    return ways.flatMap((way) => {
      const changes = this.changes.get(way)?.filter((i) => i <= ordinal) ?? []
      return changes.length % 2 === 1 ? changes.slice(-1) : []
    })
  }
}
