/** Fast-forwards to a later time, to show what happens if nobody intervenes. Loaded on demand. */
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import type { BranchName } from './branchName.ts'
import { currentBranch } from './session.ts'

/** Virtual ms that an extended run continues after the target time. */
const AFTER_MS = 30_000

/**
 * Extends a run that ends before `toMs`. If the scenario has actions between the two times, they would change the
 * result: then a branch (a copy of the run) with this `name` is made, without the actions after `fromMs`.
 */
export function waitUntil(
  { store, intents }: Pick<App, 'store' | 'intents'>,
  fromMs: number,
  toMs: number,
  name: BranchName,
): void {
  const { document, simulatedUntilMs: knownMs } = currentBranch(store.getState())
  const { actions = [], untilMs } = document
  const hasActionsBetween = actions.some(({ atMs = 0 }) => atMs > fromMs && atMs <= toMs)
  // A run without an end stops when it is quiet, and a periodic timer does not keep it going.
  const isTooShort = (untilMs ?? knownMs) <= toMs
  intents.setPlaying(false)
  if (hasActionsBetween || isLive(store.getState())) intents.branchHere(name)
  if (hasActionsBetween || isTooShort) {
    const lastActionMs = hasActionsBetween ? 0 : actions.reduce((last, { atMs = 0 }) => Math.max(last, atMs), 0)
    const changed = {
      ...document,
      ...(hasActionsBetween && { actions: actions.filter(({ atMs = 0 }) => atMs <= fromMs) }),
      untilMs: Math.max(untilMs ?? lastActionMs + AFTER_MS, toMs + AFTER_MS),
    }
    intents.edit(changed, name, /* inPlaceId */ store.getState().current)
  }
  // Until the worker has come that far, the cursor stays at its record.
  const { trace, simulatedUntilMs } = currentBranch(store.getState())
  intents.seek({ ordinal: simulatedUntilMs > toMs ? trace.ordinalAt(toMs) : store.getState().cursor.ordinal, at: toMs })
}
