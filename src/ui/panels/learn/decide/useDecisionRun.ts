/** Hooks of the page “Now you decide”: find a decision of the scheduler or allocator, and await what follows it. */
import type { Decision } from '#model/offerExplanations.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { isSimulatedPast } from '#store/session/simulated.ts'
import { waitForRecords, waitUntilOpen } from '#store/session/waitForRecords.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { useEffect, useState } from 'react'
import { useApp, useBranch } from '../../../widgets/context.ts'

/** Virtual ms after the cursor that are searched for decisions. */
const AHEAD_MS = 60_000

async function decisionsOf({ store, workers }: App, signal: AbortSignal): Promise<readonly Decision[]> {
  const session = store.getState()
  const text = printScenario(currentBranch(session).document)
  const at = Math.floor(shownCursor(session).at) + AHEAD_MS
  const reply = await workers.ask({ kind: 'decisions', text, at }, { signal })
  return reply.ok ? reply.answer : []
}

/** Waits for the scenario to open, finds a decision, and waits until the page's trace contains it. */
async function findDecision(
  app: App,
  matches: (decision: Decision) => boolean,
  signal: AbortSignal,
): Promise<Decision | null> {
  const { writer } = app.opener
  await waitUntilOpen(writer)
  const { lifetime } = writer.session
  const decision = (await decisionsOf(app, signal)).find(matches)
  if (!decision) return null
  const { ordinal } = decision
  const until = (branch: Branch): boolean => isSimulatedPast(branch, branch.trace.at[ordinal] as number)
  return (await waitForRecords(writer, { ordinal, until }, { signal: lifetime })) && decision
}

/** Moves the cursor to just before the first matching decision. Undefined during the search, null if there is none. */
export function useFirstDecision(matches: (decision: Decision) => boolean): Decision | null | undefined {
  const app = useApp()
  const [found, setFound] = useState<Decision | null>()
  useEffect(() => {
    const controller = new AbortController()
    void findDecision(app, matches, controller.signal).then((decision) => {
      if (controller.signal.aborted) return
      if (decision) app.playback.jumpToRecord(decision.ordinal - 1)
      setFound(decision)
    })
    return () => controller.abort()
  }, [app, matches])
  return found
}

/** The growing trace; null until the run has passed a virtual time. */
export function useTraceAfter(atMs: number): TraceStore | null {
  useBranch((branch) => branch.revision) // The trace grows in place; this renders again when it does.
  return useBranch((branch) => (isSimulatedPast(branch, atMs) ? branch.trace : null))
}
