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
export function waitUntil({ store, intents, playback }: App, fromMs: number, toMs: number, name: BranchName): void {
  const { document, simulatedUntilMs: knownMs } = currentBranch(store.getState())
  const { actions = [], untilMs } = document
  const editInPlace = (change: Partial<typeof document>) =>
    intents.edit({ ...document, ...change }, name, store.getState().current)
  const hasActionsBetween = actions.some(({ atMs = 0 }) => atMs > fromMs && atMs <= toMs)
  playback.rewindToSelection()
  playback.deselectRow()
  intents.setPlaying(false)
  if (hasActionsBetween || isLive(store.getState())) intents.branchHere(name) // A live cluster cannot skip ahead.
  if (hasActionsBetween) {
    const pastActions = actions.filter(({ atMs = 0 }) => atMs <= fromMs)
    editInPlace({ actions: pastActions, untilMs: Math.max(untilMs ?? 0, toMs + AFTER_MS) })
  } else if ((untilMs ?? knownMs) <= toMs) {
    // A run without `untilMs` stops when it is quiet, so it needs an end too, which must not cut off its later actions.
    const oldEndMs = untilMs ?? actions.reduce((last, { atMs = 0 }) => Math.max(last, atMs), 0)
    editInPlace({ untilMs: Math.max(oldEndMs, toMs) + AFTER_MS })
  }
  // Until the worker has come that far, the cursor stays at its record.
  const { trace, simulatedUntilMs } = currentBranch(store.getState())
  intents.seek({ ordinal: simulatedUntilMs > toMs ? trace.ordinalAt(toMs) : store.getState().cursor.ordinal, at: toMs })
}
