/**
 * Tracks which network links the scenario's actions have cut. Each way (one direction of a link) is tracked by itself,
 * because a cut may be one-way. An `ordinal` is the index of a trace record.
 */
import { blockedDirections } from '#model/actions/cutWays.ts'
import { pushTo } from '#base/collections.ts'
import type { ComponentStep, UserAction } from './types.ts'

/** One end of a link, as all names under which a cut affects it: a scheduler and its driver, for example. */
type Endpoint = readonly string[]

const wayKey = (from: string, to: string): string => `${from}\n${to}`

export class CutLinks {
  /** For each way, the records at which it was cut and healed, in turn. */
  private readonly changeOrdinals = new Map<string, number[]>()

  add({ action, ordinal }: UserAction): void {
    const isHealing = action.do === 'healLink'
    // Healing affects the same ways as a cut of the whole link.
    const ways = blockedDirections(isHealing ? { ...action, do: 'cutLink' } : action)
    for (const [from, to] of ways) {
      const wasCut = this.isCut(from, to, ordinal)
      const isChange = isHealing ? wasCut : !wasCut
      if (isChange) pushTo(this.changeOrdinals, wayKey(from, to), ordinal)
    }
  }

  /** Ordinal of the action since which messages between two endpoints are lost in either direction; or null. */
  cutAt(a: Endpoint, b: Endpoint, ordinal: number): number | null {
    if (this.changeOrdinals.size === 0) return null
    const cuts = [...this.activeCutOrdinals(a, b, ordinal), ...this.activeCutOrdinals(b, a, ordinal)]
    return cuts.length === 0 ? null : Math.min(...cuts)
  }

  /** The direction in which a component's messages to or from the master are lost; undefined if none are. */
  directionAt(component: Endpoint, ordinal: number): ComponentStep['cut'] {
    const isCutFromMaster = this.activeCutOrdinals(['master'], component, ordinal).length > 0
    if (this.activeCutOrdinals(component, ['master'], ordinal).length > 0) return isCutFromMaster ? 'both' : 'toMaster'
    return isCutFromMaster ? 'fromMaster' : undefined
  }

  /** Every way that is cut at a record. */
  waysCutAt(ordinal: number): readonly (readonly [from: string, to: string])[] {
    const ways = [...this.changeOrdinals.keys()].map((way) => way.split('\n') as [string, string])
    return ways.filter(([from, to]) => this.isCut(from, to, ordinal))
  }

  private isCut(from: string, to: string, ordinal: number): boolean {
    return this.activeCutOrdinals([from], [to], ordinal).length > 0
  }

  /** Returns the ordinals of the cuts in effect. Cutting and healing alternate, so an odd count means "cut". */
  private activeCutOrdinals(senders: Endpoint, receivers: Endpoint, ordinal: number): readonly number[] {
    const ways = senders.flatMap((from) => receivers.map((to) => wayKey(from, to)))
    return ways.flatMap((way) => {
      const changes = this.changeOrdinals.get(way)?.filter((changeOrdinal) => changeOrdinal <= ordinal) ?? []
      return changes.length % 2 === 1 ? changes.slice(-1) : []
    })
  }
}
