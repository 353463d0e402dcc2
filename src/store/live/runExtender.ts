/**
 * Keeps the page's run of a live cluster up to date, by moving the end of its scenario (`untilMs`) to the present.
 * Such an extension restarts the simulation at its last checkpoint, and a large cluster may have none. So that the run
 * makes progress, an extension waits until the worker has `halted`: reached the previous end.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { applyLiveDocument } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'

/** Extending a long run is slow, so the next extension waits this many times the duration of the last one. */
const BACKOFF_FACTOR = 10

interface LiveSource {
  /** The server's scenario; null while the page does not show it. */
  readonly visibleDocument: () => ScenarioDocument | null
  /** The cluster's virtual time. */
  readonly presentMs: () => number
}

export function createRunExtender({ store, opener }: App, { visibleDocument, presentMs }: LiveSource) {
  let backoffUntilWallMs = 0
  let extendedToMs = 0
  let isWaitingForWorker = false
  const extendNow = (): void => {
    const document = visibleDocument()
    if (!document) return
    const startWallMs = performance.now()
    const branch = currentBranch(store.getState())
    isWaitingForWorker = false
    if (branch.halted === 'budget') return // The run has reached its limit of records.
    // Each action advances the server's clock, even a paused one, so an unchanged end means that nothing is new.
    const untilMs = Math.max(presentMs(), document.actions?.at(-1)?.atMs ?? 0)
    const isReopenedSinceExtension = branch.document.untilMs !== extendedToMs
    if (untilMs <= extendedToMs && !isReopenedSinceExtension) return
    extendedToMs = untilMs
    applyLiveDocument(opener.writer, { ...document, untilMs })
    backoffUntilWallMs = startWallMs + (performance.now() - startWallMs) * BACKOFF_FACTOR
  }
  const extendIfDue = (): void => {
    if (!visibleDocument() || performance.now() < backoffUntilWallMs) return
    isWaitingForWorker = currentBranch(store.getState()).halted === null
    if (!isWaitingForWorker) extendNow()
  }
  store.subscribe((session) => {
    if (isWaitingForWorker && currentBranch(session).halted !== null) extendIfDue()
  })
  return { extendNow, extendIfDue }
}
