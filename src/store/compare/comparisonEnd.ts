/**
 * Decides up to which virtual time two branches (forks of a run) are compared, while a worker still simulates them.
 *
 * Example: each branch loses another message at 11 s. The app of one recovers at 315 s. That of the other still waits
 * an hour later, where the search ends, so the comparison ends just after 315 s. If the user then pauses at 400 s, the
 * end moves there. It never moves back, so that the outcomes stay the same while the user steps through earlier rows.
 * It is never before the furthest moment that the user has seen in either branch.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { Words } from '#content/locales/words.ts'
import { type Both, forBothSides, type SideName, SIDES } from '#views/compare/chapters.ts'
import { editsBetween } from '#views/compare/edits.ts'
import { findResult, lastChangeMs, type ResultTime, whenRecovered } from '#views/moment/findResult.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import type { App } from '../app.ts'
import { furthestSeenMs } from '../session/seen.ts'
import { type Branch, currentBranch, type Session } from '../session/session.ts'
import { hasFailed, isSimulatedPast } from '../session/simulated.ts'
import { comparisonStore } from './comparing.ts'

/** A comparison lasts at least this long after the last edit. The worker simulates a little further by itself. */
const MIN_SPAN_MS = 55_000
/** The search for a result ends this long after the branch's last change, or after so many more records. */
const [MAX_SEARCH_MS, MAX_SEARCH_RECORDS] = [3_600_000, 200_000]
/** The search asks the worker for this much more at a time. */
const SEARCH_STEP_MS = 120_000
/** Time for the last status updates to arrive. */
const AFTER_RESULT_MS = 1000
/** A run that has not advanced for this long, in real time, is compared as far as it is. */
const STALLED_MS = 1500
const NO_SEARCH: ResultTime = { atMs: 0, isFinal: true }

/** Virtual ms up to which a branch is known. A `quiet` run has ended because nothing happens any more. */
export function simulatedEndMs({ halted, trace, simulatedUntilMs }: Branch): number {
  if (halted === 'quiet') return Infinity
  return halted ? (trace.at[trace.count - 1] ?? 0) : simulatedUntilMs
}

const branchesOf = ({ branches }: Session, ids: Both<string>): Both<Branch> =>
  forBothSides((side) => branches[ids[side]] as Branch)

/** After a reload, the time of the furthest record seen is unknown until that record is simulated again. */
const lacksSeenRecords = (branch: Branch): boolean =>
  branch.seen >= branch.trace.count && branch.halted === null && !hasFailed(branch)

/** Returns a function that tells the result of a branch as far as it is simulated. */
function resultSearch(words: Words, { scenario }: Branch, changesUntilMs: number): (branch: Branch) => ResultTime {
  const changeMs = lastChangeMs(scenario, changesUntilMs)
  let result: ResultTime = { atMs: changeMs, isFinal: false }
  let searchedRevision: number | null = null
  return (branch) => {
    const { trace, revision, halted, simulatedUntilMs } = branch
    if (hasFailed(branch)) return { ...result, isFinal: true }
    if (result.isFinal || revision === searchedRevision) return result
    searchedRevision = revision
    const run = { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity }
    const { atMs, isFinal } = findResult(run, words, changeMs, whenRecovered())
    const isLongEnough =
      run.at > changeMs + MAX_SEARCH_MS || trace.count > trace.ordinalAt(changeMs) + MAX_SEARCH_RECORDS
    // Until the worker has answered, the trace may be that of the parent.
    const isKnown = run.at >= atMs
    result = {
      atMs: Math.min(isKnown ? atMs : changeMs, changeMs + MAX_SEARCH_MS - AFTER_RESULT_MS),
      isFinal: (isFinal && isKnown) || isLongEnough,
    }
    return result
  }
}

/** Calls `onEnd` with the first end, and with each later one. Returns a function that stops watching. */
export function watchComparisonEnd(app: App, words: Words, ids: Both<string>, onEnd: (ms: number) => void): () => void {
  const initial = app.store.getState()
  const lastEditMs = lastRelevantActionMs(branchesOf(initial, ids))
  const changesUntilMs = Math.max(lastEditMs, initial.cursor.at)
  // An hour of a large cluster would take minutes, so its results are not searched for.
  const isLarge = SIDES.some((side) => isLargeCluster(branchesOf(initial, ids)[side].scenario))
  const searches = forBothSides((side) =>
    isLarge ? () => NO_SEARCH : resultSearch(words, branchesOf(initial, ids)[side], changesUntilMs),
  )
  const simulation = simulationRequests(app)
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
    const results = forBothSides((side) => searches[side](branches[side]))
    const resultsMs = Math.max(results.left.atMs, results.right.atMs) + AFTER_RESULT_MS
    const nextStepMs = (branch: Branch): number =>
      (Math.floor(simulatedEndMs(branch) / SEARCH_STEP_MS) + 1) * SEARCH_STEP_MS
    const neededMs = Math.max(resultsMs, furthestSeenMs(branches.left), furthestSeenMs(branches.right))
    const isSearching = (side: SideName): boolean => !results[side].isFinal || lacksSeenRecords(branches[side])
    simulation.need(forBothSides((side) => (isSearching(side) ? nextStepMs(branches[side]) : neededMs)))
    const wantedMs = Math.max(lastEditMs + MIN_SPAN_MS, neededMs, session.cursor.at)
    const { endMs, isGrowing } = comparableRange(branches, wantedMs)
    if (reportedMs !== null && endMs <= reportedMs) return

    // While it searches, the worker has a goal without a limit of records, so it does not stall.
    if (SIDES.some(isSearching)) return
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
  return combineCallbacks(unsubscribe, simulation.stop, () => clearTimeout(stallTimer))
}

/** Has the worker simulate each side up to a time. The right one follows `comparisonStore` (`comparedRun.ts`). */
function simulationRequests({ opener: { writer } }: App) {
  let left: { readonly atMs: number; readonly withdraw: () => void } | null = null
  return {
    need(times: Both<number>): void {
      if (comparisonStore.getState().neededMs !== times.right) comparisonStore.setState({ neededMs: times.right })
      // The page shows its progress for as long as a request is open.
      const atMs = isSimulatedPast(currentBranch(writer.session), times.left) ? undefined : times.left
      if (left?.atMs === atMs) return
      left?.withdraw()
      left = atMs === undefined ? null : { atMs, withdraw: writer.lookAhead.request({ atMs }) }
    },
    stop(): void {
      left?.withdraw()
      comparisonStore.setState({ neededMs: 0 })
    },
  }
}

/**
 * Time of the last action that only one branch has. If the branches differ in their setup, a shared action can have
 * different effects too, so all actions count, including those that the user has yet to watch.
 */
function lastRelevantActionMs({ left, right }: Both<Branch>): number {
  const edits = editsBetween(left.document, right.document)
  const differInSetup = edits.keys.length > 0 // Keys other than `actions`, such as `seed` or `agents`.
  const shared = differInSetup ? (left.document.actions ?? []) : []
  return [...edits.left, ...edits.right, ...shared].reduce((last, { atMs = 0 }) => Math.max(last, atMs), 0)
}

/** How far towards `wantedMs` both runs can be compared now, and whether more simulation will extend that. */
function comparableRange({ left, right }: Both<Branch>, wantedMs: number) {
  // A run that has halted gets no more records, so there is no need to wait for it.
  const lagging = [left, right].filter(({ halted, simulatedUntilMs }) => !halted && simulatedUntilMs < wantedMs)
  const longerRunMs = Math.max(simulatedEndMs(left), simulatedEndMs(right))
  return { endMs: Math.min(wantedMs, longerRunMs, ...lagging.map(simulatedEndMs)), isGrowing: lagging.length > 0 }
}

/** A comparison that the user has just started moves the cursor forward to its end, once, even if A ends earlier. */
function seekOutcomeOnce({ store, intents }: App, branch: Branch, at: number): void {
  if (!comparisonStore.getState().seeksOutcome) return
  comparisonStore.setState({ seeksOutcome: false })
  if (at > store.getState().cursor.at) intents.seek({ ordinal: branch.trace.ordinalAt(at), at })
}
