/**
 * Tracks which network links the scenario's actions have cut. Each direction of a link (a "way") is tracked by itself,
 * because a cut may be one-way. An `ordinal` is the index of a trace record.
 */
import { blockedDirections } from '#model/actions/cutWays.ts'
import { pushTo } from '#base/collections.ts'
import type { ComponentStep, UserAction } from './types.ts'

/** One end of a link, as all names under which a cut affects it: a scheduler and its driver, for example. */
type Endpoint = readonly string[]

const wayKey = (from: string, to: string): string => `${from}\n${to}`

export class CutLinks {
  /** For each direction, the records at which it was cut and repaired, in turn. */
  private readonly changes = new Map<string, number[]>()

  add({ action, ordinal }: UserAction): void {
    const isRepair = action.do === 'healLink'
    // A repair affects the same ways as a cut of the whole link.
    const ways = blockedDirections(isRepair ? { ...action, do: 'cutLink' } : action)
    for (const [from, to] of ways) {
      const wasCut = this.isCut(from, to, ordinal)
      const isChange = isRepair ? wasCut : !wasCut
      if (isChange) pushTo(this.changes, wayKey(from, to), ordinal)
    }
  }

  /** Ordinal of the action since which messages between two endpoints are lost in either direction; or null. */
  cutAt(a: Endpoint, b: Endpoint, ordinal: number): number | null {
    if (this.changes.size === 0) return null
    const cuts = [...this.activeCuts(a, b, ordinal), ...this.activeCuts(b, a, ordinal)]
    return cuts.length === 0 ? null : Math.min(...cuts)
  }

  /** The direction in which a component's messages to or from the master are lost; undefined if none are. */
  directionAt(component: Endpoint, ordinal: number): ComponentStep['cut'] {
    const fromMaster = this.activeCuts(['master'], component, ordinal).length > 0
    if (this.activeCuts(component, ['master'], ordinal).length > 0) return fromMaster ? 'both' : 'toMaster'
    return fromMaster ? 'fromMaster' : undefined
  }

  /** Every direction that is cut at a record. */
  waysCutAt(ordinal: number): readonly (readonly [from: string, to: string])[] {
    const ways = [...this.changes.keys()].map((way) => way.split('\n') as [string, string])
    return ways.filter(([from, to]) => this.isCut(from, to, ordinal))
  }

  private isCut(from: string, to: string, ordinal: number): boolean {
    return this.activeCuts([from], [to], ordinal).length > 0
  }

  /** Returns the ordinals of the cuts in effect. Cuts and repairs alternate, so an odd count means "cut". */
  private activeCuts(senders: Endpoint, receivers: Endpoint, ordinal: number): readonly number[] {
    const ways = senders.flatMap((from) => receivers.map((to) => wayKey(from, to)))
    return ways.flatMap((way) => {
      const changes = this.changes.get(way)?.filter((i) => i <= ordinal) ?? []
      return changes.length % 2 === 1 ? changes.slice(-1) : []
    })
  }
}
