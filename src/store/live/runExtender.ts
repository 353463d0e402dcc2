/**
 * In live mode, a server simulates a cluster in real time, and the page shows it by simulating the same scenario in its
 * own worker. To keep up, the page repeatedly extends its run: it moves the scenario's end (`untilMs`) to the present.
 *
 * Each extension makes the worker go back to its last checkpoint, or to 0 ms if it has none. A slow run that was
 * extended too often would thus never arrive, so `extendIfDue` waits until the worker has finished the last extension.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { applyLiveDocument } from '../session/branches.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** Extending a long run is slow, so the next extension waits this many times the duration of the last one. */
const BACKOFF_FACTOR = 10

interface LiveSource {
  /** The server's scenario; null while the page does not show it. */
  readonly visibleDocument: () => ScenarioDocument | null
  /** The cluster's virtual time. */
  readonly presentMs: () => number
}

/** `halted` is the reason for which the worker has stopped simulating the run, or null if it has not. */
const hasWorkerFinished = (session: Session): boolean => currentBranch(session).halted !== null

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
    const lastActionMs = document.actions?.at(-1)?.atMs ?? 0
    const untilMs = Math.max(presentMs(), lastActionMs, extendedToMs)
    // The present is an estimate, so the run may already be past the time at which the server's clock was paused.
    const hasClusterAdvanced = untilMs > extendedToMs || lastActionMs !== (branch.document.actions?.at(-1)?.atMs ?? 0)
    // Opening the cluster again replaces the page's document, which undoes the last extension.
    const isLastExtensionInPlace = branch.document.untilMs === extendedToMs
    if (!hasClusterAdvanced && isLastExtensionInPlace) return
    extendedToMs = untilMs
    applyLiveDocument(opener.writer, { ...document, untilMs })
    backoffUntilWallMs = startWallMs + (performance.now() - startWallMs) * BACKOFF_FACTOR
  }
  const extendIfDue = (): void => {
    if (!visibleDocument() || performance.now() < backoffUntilWallMs) return
    isWaitingForWorker = !hasWorkerFinished(store.getState())
    if (!isWaitingForWorker) extendNow()
  }
  store.subscribe((session) => {
    if (isWaitingForWorker && hasWorkerFinished(session)) extendIfDue()
  })
  /** After a reset, the cluster's present is earlier than the end of the page's run. */
  const restart = (): void => {
    extendedToMs = 0
  }
  return { extendNow, extendIfDue, restart }
}
