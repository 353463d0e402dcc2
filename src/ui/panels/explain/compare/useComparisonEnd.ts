/** Decides up to which virtual time two branches (forks of a run) are compared, while the worker simulates them. */
import { combineCallbacks } from '#base/collections.ts'
import { type Both, forBothSides } from '#derive/compare/chapters.ts'
import { editsBetween } from '#derive/compare/edits.ts'
import type { App } from '#store/app.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import type { Branch, Session } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import { useStateFor } from '../../../widgets/useStateFor.ts'

/** Virtual ms after the last differing action at which outcomes are read; a little below the worker's lookahead. */
const SETTLE_MS = 55_000
/** A run that has not advanced for this long, in real time, is compared as far as it is. */
const STALLED_MS = 1500

const branchesOf = ({ branches }: Session, ids: Both<string>): Both<Branch> =>
  forBothSides((side) => branches[ids[side]] as Branch)

/** Virtual ms up to which a branch is simulated. */
export const simulatedEndMs = ({ halted, trace, simulatedUntilMs }: Branch): number =>
  halted ? (trace.at[trace.count - 1] ?? 0) : simulatedUntilMs

/** Time of the last action that only one run has; if they differ from the start, of the last one before the cursor. */
function lastEditMs({ left, right }: Both<Branch>, cursorMs: number): number {
  const edits = editsBetween(left.document, right.document)
  const differFromStart = edits.keys.length > 0 // Keys other than `actions`, such as `seed` or `agents`.
  const past = differFromStart ? (left.document.actions ?? []).filter(({ atMs = 0 }) => atMs <= cursorMs) : []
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

/**
 * Calls `onEnd` when both runs are simulated far enough or have stalled, and again whenever the cursor rests beyond the
 * reported end. Returns a function that stops watching.
 */
function watchEnd(app: App, ids: Both<string>, onEnd: (ms: number) => void): () => void {
  const initial = app.store.getState()
  const settledMs = lastEditMs(branchesOf(initial, ids), initial.cursor.at) + SETTLE_MS
  let reportedMs: number | null = null
  let stallTimer: ReturnType<typeof setTimeout> | undefined
  const update = ({ isStalled = false } = {}): void => {
    const session = app.store.getState()
    const isStillCompared = session.current === ids.left && session.branches[ids.right] !== undefined
    const waitsForPause = session.playing && reportedMs !== null // Only the first end is reported during playback.
    if (!isStillCompared || waitsForPause) return
    clearTimeout(stallTimer)
    const branches = branchesOf(session, ids)
    if (branches.left.trace.count === 0 || branches.right.trace.count === 0) return
    const { endMs, isGrowing } = comparableRange(branches, Math.max(settledMs, session.cursor.at))
    const hasEndAdvanced = reportedMs === null ? endMs >= 0 : endMs > reportedMs
    if (!hasEndAdvanced) return
    if (isGrowing && !isStalled) {
      // Wait for the worker: its next progress calls `update` again, which cancels this timer.
      stallTimer = setTimeout(() => update({ isStalled: true }), STALLED_MS)
      return
    }
    reportedMs = endMs
    onEnd(endMs)
    seekOutcomeOnce(app, branches.left, endMs)
  }
  const unsubscribe = app.store.subscribe(() => update())
  update()
  return combineCallbacks(unsubscribe, () => clearTimeout(stallTimer))
}

/**
 * The end of the comparison: when the last differing action has had time to act, or the furthest place at which the
 * cursor has rested. It never moves back, so the outcomes stay while the user steps through the differences. Null until
 * both runs are simulated that far.
 */
export function useComparisonEndMs(ids: Both<string>): number | null {
  const app = useApp()
  // A branch's `epoch` rises with each edit, so an edit of either run resets the end.
  const epochs = useSession(({ branches }) => `${branches[ids.left]?.epoch} ${branches[ids.right]?.epoch}`)
  const [endMs = null, setEndMs] = useStateFor<number>(epochs)
  useEffect(() => watchEnd(app, ids, setEndMs), [app, ids, setEndMs])
  return endMs
}
