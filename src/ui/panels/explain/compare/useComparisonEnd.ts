/**
 * Decides up to which virtual time two branches (forks of a run) are compared, while a worker still simulates them.
 *
 * Example: the branches differ in a crash at 20 s. The crash needs time to take effect, so the comparison ends
 * `SETTLE_MS` later, at 75 s. If the user then pauses at 100 s, the end moves there. It never moves back, so that the
 * outcomes stay the same while the user steps through earlier differences.
 */
import { combineCallbacks } from '#base/collections.ts'
import { type Both, forBothSides } from '#derive/compare/chapters.ts'
import { editsBetween } from '#derive/compare/edits.ts'
import type { App } from '#store/app.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import type { Branch, Session } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'

/** A little less than the time by which the worker simulates ahead of the cursor. */
const SETTLE_MS = 55_000
/** A run that has not advanced for this long, in real time, is compared as far as it is. */
const STALLED_MS = 1500

/** The end of the comparison of the branches with these ids. Null until both are simulated that far. */
export function useComparisonEndMs(ids: Both<string>): number | null {
  const app = useApp()
  // A branch's `epoch` rises with each edit. `useKeyedState` then forgets the end and returns a new setter, which
  // restarts the effect.
  const epochs = useSession(({ branches }) => `${branches[ids.left]?.epoch} ${branches[ids.right]?.epoch}`)
  const [endMs = null, setEndMs] = useKeyedState<number>(epochs)
  useEffect(() => watchEnd(app, ids, setEndMs), [app, ids, setEndMs])
  return endMs
}

/** Calls `onEnd` with the first end, and with each later one. Returns a function that stops watching. */
function watchEnd(app: App, ids: Both<string>, onEnd: (ms: number) => void): () => void {
  const initial = app.store.getState()
  const settledMs = lastRelevantActionMs(branchesOf(initial, ids), initial.cursor.at) + SETTLE_MS
  let reportedMs: number | null = null
  let stallTimer: ReturnType<typeof setTimeout> | undefined
  const update = ({ isStalled = false } = {}): void => {
    const session = app.store.getState()
    const isStillCompared = session.current === ids.left && session.branches[ids.right] !== undefined
    const waitsForPause = session.playing && reportedMs !== null // Only the first end is reported during playback.
    if (!isStillCompared || waitsForPause) return

    clearTimeout(stallTimer)
    const branches = branchesOf(session, ids)
    const { endMs, isGrowing } = comparableRange(branches, Math.max(settledMs, session.cursor.at))
    const haveBothStarted = branches.left.trace.count > 0 && branches.right.trace.count > 0
    const isNewEnd = reportedMs === null || endMs > reportedMs
    if (!haveBothStarted || !isNewEnd) return

    if (isGrowing && !isStalled) {
      // Wait for the worker: its next progress calls `update` again, which cancels this timer.
      stallTimer = setTimeout(() => update({ isStalled: true }), STALLED_MS)
    } else {
      reportedMs = endMs
      onEnd(endMs)
      seekOutcomeOnce(app, branches.left, endMs)
    }
  }
  const unsubscribe = app.store.subscribe(() => update())
  update()
  return combineCallbacks(unsubscribe, () => clearTimeout(stallTimer))
}

const branchesOf = ({ branches }: Session, ids: Both<string>): Both<Branch> =>
  forBothSides((side) => branches[ids[side]] as Branch)

/** Virtual ms up to which a branch is simulated. */
export const simulatedEndMs = ({ halted, trace, simulatedUntilMs }: Branch): number =>
  halted ? (trace.at[trace.count - 1] ?? 0) : simulatedUntilMs

/**
 * Time of the last action that only one branch has. If the branches differ in their setup, a shared action can have
 * different effects too, so all actions up to the cursor count as well.
 */
function lastRelevantActionMs({ left, right }: Both<Branch>, cursorMs: number): number {
  const edits = editsBetween(left.document, right.document)
  const differInSetup = edits.keys.length > 0 // Keys other than `actions`, such as `seed` or `agents`.
  const past = differInSetup ? (left.document.actions ?? []).filter(({ atMs = 0 }) => atMs <= cursorMs) : []
  return [...edits.left, ...edits.right, ...past].reduce((last, { atMs = 0 }) => Math.max(last, atMs), 0)
}

/** How far towards `wantedMs` both runs can be compared now, and whether more simulation will extend that. */
function comparableRange({ left, right }: Both<Branch>, wantedMs: number) {
  // A run that has halted gets no more records, so there is no need to wait for it.
  const lagging = [left, right].filter(({ halted, simulatedUntilMs }) => !halted && simulatedUntilMs < wantedMs)
  const longerRunMs = Math.max(simulatedEndMs(left), simulatedEndMs(right))
  return { endMs: Math.min(wantedMs, longerRunMs, ...lagging.map(simulatedEndMs)), isGrowing: lagging.length > 0 }
}

/** A comparison that the user has just started moves the cursor forward to its end, once. */
function seekOutcomeOnce({ store, intents }: App, branch: Branch, ms: number): void {
  if (!comparisonStore.getState().seeksOutcome) return
  comparisonStore.setState({ seeksOutcome: false })
  const at = Math.min(ms, simulatedEndMs(branch))
  if (at > store.getState().cursor.at) intents.seek({ ordinal: branch.trace.ordinalAt(at), at })
}
