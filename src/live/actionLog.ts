/**
 * Stores the actions of a live session. External schedulers send thousands of calls that differ only in time and offer
 * ids, so we fold these into the first call's `repeats`.
 *
 * An offer id ends in a running number, and only the differences of these numbers are stored:
 *
 *     DECLINE …-O7 at 1000 ms           the action itself
 *     DECLINE …-O8 at 6000 ms           repeats: [[5000, 1]]
 *     DECLINE …-O10, …-O11 at 9000 ms   repeats: [[5000, 1], [3000, 2, 1]]
 */
import { must } from '#base/assert.ts'
import { isPlainObject } from '#base/json.ts'
import type { Action } from '#model/scenario/document.ts'
import { splitCall, type Repeat } from '#model/scenario/repeats.ts'

/** Number of actions from which calls are folded. A short session lists each call, which is easier to read. */
const FOLD_FROM = 200

/** A new action, or an addition to the `repeats` of the action with the index `firstCall`. */
export type LogEntry =
  | { readonly action: Action }
  | { readonly repeat: readonly [firstCall: number, afterMs: number, ...offerDeltas: number[]] }

/** A call and its repetitions. `atMs` and `lastOfferNumber` are those of the newest of them. */
interface Series {
  readonly index: number
  readonly repeats: Repeat[]
  atMs: number
  lastOfferNumber: number
}

/** Only an action with exactly these keys, in this order, is folded. */
const CALL_KEYS = 'atMs,do,framework,call'

/**
 * Splits a scheduler's call into its offer numbers and a key for the rest, which is equal for repeated calls. Null for
 * other actions. The action may be invalid.
 */
function patternOf(action: Action): { readonly key: string; readonly offers: readonly number[] } | null {
  const isCall = action.do === 'call' && Object.keys(action).join() === CALL_KEYS && isPlainObject(action.call)
  if (!isCall || typeof action.framework !== 'string') return null
  const pattern = splitCall(action.call)
  return pattern && { key: `${action.framework} ${pattern.key}`, offers: pattern.offers }
}

export class ActionLog {
  /** The actions as the scenario document stores them. */
  readonly actions: Action[] = []
  private readonly byKey = new Map<string, Series>()
  private readonly byIndex = new Map<number, Series>()

  /** The shortest entry for an action that is later than all before it. Changes nothing. */
  entryFor(action: Action): LogEntry {
    const pattern = this.actions.length < FOLD_FROM ? null : patternOf(action)
    const series = pattern && this.byKey.get(pattern.key)
    if (!pattern || !series) return { action }
    const offerDeltas = pattern.offers.map((offer, i) => offer - (pattern.offers[i - 1] ?? series.lastOfferNumber))
    return { repeat: [series.index, action.atMs - series.atMs, ...offerDeltas] }
  }

  add(entry: LogEntry): void {
    if ('action' in entry) return this.addAction(entry.action)
    const [index, afterMs, ...offerDeltas] = entry.repeat
    const series = must(this.byIndex.get(index), `action ${index} is a call that can be repeated`)
    // The action shares the series' array, so it also gets all later repetitions.
    if (series.repeats.length === 0) this.actions[index] = { ...this.actions[index], repeats: series.repeats } as Action
    series.repeats.push([afterMs, ...offerDeltas])
    series.atMs += afterMs
    for (const delta of offerDeltas) series.lastOfferNumber += delta
  }

  private addAction(action: Action): void {
    const index = this.actions.push(action) - 1
    const pattern = patternOf(action)
    if (!pattern) return
    const series = { index, repeats: [], atMs: action.atMs, lastOfferNumber: pattern.offers.at(-1) ?? 0 }
    this.byKey.set(pattern.key, series)
    this.byIndex.set(index, series)
  }
}

/** Number of characters that entries add to the document, with their commas. A repeat's index is not stored. */
export function storedLength(entries: readonly LogEntry[]): number {
  const stored = entries.map((entry) => ('action' in entry ? entry.action : entry.repeat.slice(1)))
  return stored.reduce((sum, value) => sum + JSON.stringify(value).length + 1, 0)
}
