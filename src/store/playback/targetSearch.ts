/**
 * Finds the record of a target that is the outcome of a change, whether or not playback runs. The outcome may not be
 * simulated yet, so the trace is searched again each time it grows, and the worker is sent further than usual.
 */
import { combineCallbacks } from '#base/collections.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { type Change, findOutcomeRecord, isOutcomeCutOff } from '#narration/pauses/outcome.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import type { App } from '../app.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { meetsNeed, type Need } from '../session/simulated.ts'
import { playedTarget, type Target, targetOf } from './target.ts'

type Host = Pick<App, 'store' | 'intents' | 'playback' | 'opener'>

/** An outcome is not looked for further than this beyond its change. */
const MAX_SEARCH_MS = 900_000
/** An app that runs may crash soon after, which puts off its outcome. So the search goes on this far beyond one. */
export const MAY_CHANGE_MS = 30_000
const STEP_MS = 30_000
/** A run with so many records ahead of the cursor is simulated further only for a user who skips. */
const BUSY_RECORDS = 10_000

/** Returns a function that ends the search. */
export function searchForTargets(app: Host): () => void {
  let searched: { readonly change: Change; readonly revision: number } | null = null
  let request: { readonly change: Change; readonly need: Need; readonly withdraw: () => void } | null = null
  const search = (): void => {
    const session = app.store.getState()
    const target = targetOf(session)
    if (!target?.change || target.isFinal) return
    const { change } = target
    const { revision } = currentBranch(session)
    if (searched?.change === change && searched.revision === revision) return
    searched = { change, revision }
    if (target.extendsRun && endsTooEarly(session, change)) app.intents.extendRun()
    else placeTarget(app, findOutcome(session, change))
  }
  const simulateAhead = (): void => {
    const session = app.store.getState()
    const target = targetOf(session)
    const change = target?.isFinal ? undefined : target?.change
    if (request && request.change === change && !meetsNeed(currentBranch(session), request.need)) return
    request?.withdraw()
    const need = change && nextNeed(session)
    request = change && need ? { change, need, withdraw: app.opener.writer.lookAhead.request(need) } : null
  }
  return combineCallbacks(app.store.subscribe(search), app.store.subscribe(simulateAhead), () => request?.withdraw())
}

/**
 * Gives the target its record. With a slow worker, playback may have passed that already, and goes back. The user did
 * not ask for the later records, so they do not count as seen, and the next action creates no branch.
 */
export function placeTarget({ store, playback, opener }: Host, found: Pick<Target, 'ordinal' | 'isFinal'>): void {
  const session = store.getState()
  const { id, target } = currentBranch(session)
  if (!target) return
  const { isFinal } = found
  const ordinal = found.ordinal === null ? null : Math.max(found.ordinal, target.from.ordinal)
  if (ordinal === target.ordinal && isFinal === target.isFinal) return
  const shown = playback.status.getState().flight?.stop.ordinal ?? session.cursor.ordinal
  const placed = { target: { ...target, ordinal, isFinal } }
  if (ordinal === null || shown <= ordinal || !playedTarget(session)) return opener.writer.setBranch(id, placed)
  playback.pauseAtResult(ordinal)
  const seen = Math.min(currentBranch(store.getState()).seen, Math.max(target.from.seen, ordinal))
  opener.writer.setBranch(id, { ...placed, seen })
}

/** A change without an outcome has the last record that was searched. */
function findOutcome(session: Session, change: Change): Pick<Target, 'ordinal' | 'isFinal'> {
  const { trace, scenario, halted, simulatedUntilMs } = currentBranch(session)
  const at = halted === null ? simulatedUntilMs : Infinity
  const ordinal = findOutcomeRecord(pageOverviewOf(trace, scenario, session.words), { trace, scenario, at }, change)
  if (ordinal !== null)
    return { ordinal, isFinal: isLargeCluster(scenario) || at > (trace.at[ordinal] as number) + MAY_CHANGE_MS }
  const limitMs = ('atMs' in change ? change.atMs : change.worksAtMs) + MAX_SEARCH_MS
  return at > limitMs ? { ordinal: trace.ordinalAt(limitMs), isFinal: true } : { ordinal, isFinal: false }
}

function endsTooEarly(session: Session, change: Change): boolean {
  const { trace, scenario, halted } = currentBranch(session)
  const { untilMs } = scenario
  if (halted !== 'until' || untilMs === null || !('atMs' in change)) return false
  if (untilMs >= change.atMs + MAX_SEARCH_MS) return false
  return isOutcomeCutOff(pageOverviewOf(trace, scenario, session.words), { trace, scenario, at: untilMs }, change.atMs)
}

/** Null while the worker is on its usual way. */
function nextNeed(session: Session): Need | null {
  const { trace, simulatedUntilMs, halted } = currentBranch(session)
  const { at, ordinal } = session.cursor
  if (halted !== null || trace.count - ordinal >= BUSY_RECORDS) return null
  return simulatedUntilMs - at >= STEP_MS ? { atMs: simulatedUntilMs + STEP_MS } : null
}
