/** Controls the run of the page “Now you decide”: moves to each decision, and reports its result. */
import type { Decision } from '#model/questions.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { waitForSession } from '#store/links/opening.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useApp, useBranch } from '../../../widgets/context.ts'

/** Virtual ms after the cursor that are searched for decisions. */
const AHEAD_MS = 60_000

async function decisionsOf({ store, client }: App): Promise<readonly Decision[]> {
  const session = store.getState()
  const text = printScenario(currentBranch(session).document)
  const reply = await client.ask({ kind: 'decisions', text, at: Math.floor(session.cursor.at) + AHEAD_MS })
  return reply.ok ? reply.answer : []
}

/**
 * Moves the run to the first decision for which `wanted` is true. Returns undefined while it is searched, and null if
 * there is none.
 */
export function useFirstDecision(wanted: (decision: Decision) => boolean): Decision | null | undefined {
  const app = useApp()
  const [found, setFound] = useState<Decision | null>()
  useEffect(() => {
    let isWanted = true
    const { writer } = app.opener
    const seekDecision = async (): Promise<void> => {
      await waitForSession(writer, () => writer.session.branchIds.length > 0 && !writer.session.opening)
      const decision = (await decisionsOf(app)).find(wanted) ?? null
      const isSimulated = (): boolean => {
        const { trace, halted, simulatedUntilMs: aheadMs } = currentBranch(writer.session)
        const at = decision ? (trace.at[decision.ordinal] ?? Infinity) : 0
        return halted !== null || (trace.count > (decision?.ordinal ?? 0) && aheadMs > at)
      }
      if (decision) await waitForSession(writer, isSimulated)
      if (!isWanted) return
      if (decision) app.playback.jumpToRecord(decision.ordinal - 1)
      setFound(decision)
    }
    void seekDecision()
    return () => {
      isWanted = false
    }
  }, [app, wanted])
  return found
}

/** The growing trace; null until the run has passed a virtual time. */
export function useTraceAfter(atMs: number): TraceStore | null {
  useBranch((branch) => branch.revision)
  return useBranch(({ simulatedUntilMs: aheadMs, halted, trace }) => (halted !== null || aheadMs > atMs ? trace : null))
}
