/** Index of the links that actions have cut. */
import { perTrace } from '../perTrace.ts'
import { ActionIndex } from '../actionIndex.ts'

interface LinkAction {
  readonly do: string
  readonly between?: readonly [string, string]
  readonly from?: string
  readonly to?: string
}

interface Step {
  readonly ordinal: number
  readonly ways: readonly string[]
  readonly cuts: boolean
}

const wayOf = (from: string, to: string): string => `${from}\n${to}`

function stepOf(ordinal: number, text: string): Step | null {
  // Most actions contain a whole app, so only those on links are parsed.
  if (!/"do":"(?:cutLink|cutOneWay|healLink)"/.test(text)) return null
  const action = JSON.parse(text) as LinkAction
  const { between: [a, b] = [action.from ?? '', action.to ?? ''] } = action
  const ways = action.do === 'cutOneWay' ? [wayOf(a, b)] : [wayOf(a, b), wayOf(b, a)]
  return { ordinal, ways, cuts: action.do !== 'healLink' }
}

class LinkIndex extends ActionIndex {
  private readonly steps: Step[] = []

  protected override add(ordinal: number, text: string): void {
    const step = stepOf(ordinal, text)
    if (step) this.steps.push(step)
  }

  /** Whether messages between two components, each given with its host, are lost in at least one direction. */
  isCut(some: readonly string[], others: readonly string[], ordinal: number): boolean {
    return this.cutAt(some, others, ordinal) !== null
  }

  /** Ordinal of the action that cut the link, or null if it is intact. */
  cutAt(some: readonly string[], others: readonly string[], ordinal: number): number | null {
    if (this.steps.length === 0) return null
    const ways = new Set(some.flatMap((a) => others.flatMap((b) => [wayOf(a, b), wayOf(b, a)])))
    const cuts = new Map<string, number>()
    for (const step of this.steps) {
      if (step.ordinal > ordinal) break
      for (const way of step.ways) {
        if (!ways.has(way)) continue
        if (!step.cuts) cuts.delete(way)
        else if (!cuts.has(way)) cuts.set(way, step.ordinal)
      }
    }
    return cuts.size === 0 ? null : Math.min(...cuts.values())
  }
}

/** Memoized index of a trace; rebuilt after a truncation. */
export const linkIndex = perTrace((trace) => new LinkIndex(trace))
