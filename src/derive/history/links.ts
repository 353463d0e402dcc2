/** The links that actions have cut, by direction. */
import { cutWaysOf } from '#model/actions/cutWays.ts'
import { pushTo } from '#base/collections.ts'
import type { ComponentStep, UserAction } from './types.ts'

const wayOf = (from: string, to: string): string => `${from}\n${to}`

export class Links {
  /** For each direction, the records at which it was cut and repaired, in turn. */
  private readonly changes = new Map<string, number[]>()

  add({ action, ordinal }: UserAction): void {
    const isRepair = action.do === 'healLink'
    const ways = cutWaysOf(isRepair ? { ...action, do: 'cutLink' } : action)
    for (const [from, to] of ways)
      if (isRepair === this.cutsOf([from], [to], ordinal).length > 0) pushTo(this.changes, wayOf(from, to), ordinal)
  }

  /** Ordinal of the action since which messages between two components, each given with its host, are lost; or null. */
  cutAt(some: readonly string[], others: readonly string[], ordinal: number): number | null {
    if (this.changes.size === 0) return null
    const cuts = [...this.cutsOf(some, others, ordinal), ...this.cutsOf(others, some, ordinal)]
    return cuts.length === 0 ? null : Math.min(...cuts)
  }

  /** The direction in which a component's messages to or from the master are lost; undefined if none are. */
  directionAt(ends: readonly string[], ordinal: number): ComponentStep['cut'] {
    const fromMaster = this.cutsOf(['master'], ends, ordinal).length > 0
    if (this.cutsOf(ends, ['master'], ordinal).length > 0) return fromMaster ? 'both' : 'toMaster'
    return fromMaster ? 'fromMaster' : undefined
  }

  /** Every direction that is cut at a record. */
  waysCutAt(ordinal: number): readonly (readonly [from: string, to: string])[] {
    const ways = [...this.changes.keys()].map((way) => way.split('\n') as [string, string])
    return ways.filter(([from, to]) => this.cutsOf([from], [to], ordinal).length > 0)
  }

  private cutsOf(senders: readonly string[], receivers: readonly string[], ordinal: number): readonly number[] {
    const ways = senders.flatMap((from) => receivers.map((to) => wayOf(from, to)))
    return ways.flatMap((way) => {
      const changes = this.changes.get(way)?.filter((i) => i <= ordinal) ?? []
      return changes.length % 2 === 1 ? changes.slice(-1) : []
    })
  }
}
