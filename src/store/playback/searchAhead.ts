/** Playback can plan its time, or skip, only once it knows the outcome, which may be further than the worker looks. */
import { combineCallbacks } from '#base/collections.ts'
import type { Change } from '#derive/outcome.ts'
import type { App } from '../app.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { meetsNeed, type Need } from '../session/simulated.ts'

/** An outcome is not looked for further than this beyond its change. */
export const MAX_SEARCH_MS = 900_000
const STEP = { ms: 30_000, records: 20_000 }

/** Null while the worker is on its usual way. A busy run is simulated further only for a user who skips. */
function nextNeed(session: Session, isSkipping: boolean): Need | null {
  const { trace, simulatedUntilMs } = currentBranch(session)
  const { at, ordinal } = session.cursor
  if (trace.count - ordinal >= STEP.records / 2) return isSkipping ? { ordinal: trace.count + STEP.records } : null
  return simulatedUntilMs - at >= STEP.ms ? { atMs: simulatedUntilMs + STEP.ms } : null
}

/** Has the worker simulate on while the outcome of `change` is uncertain. Returns a function that ends this. */
export function searchAhead({ store, intents, opener, playback }: App, change: Change): () => void {
  const { outcomeSearches, status } = playback
  const changeMs = 'atMs' in change ? change.atMs : change.worksAtMs
  let request: { readonly need: Need; readonly withdraw: () => void } | null = null
  const update = (): void => {
    const session = store.getState()
    const branch = currentBranch(session)
    const { isSkipping } = status.getState()
    const isOpen = outcomeSearches.has(change)
    if (isOpen && request && !meetsNeed(branch, request.need)) return
    request?.withdraw()
    const isOver = branch.halted !== null || branch.simulatedUntilMs > changeMs + MAX_SEARCH_MS
    const need = isOpen && !isOver ? nextNeed(session, isSkipping) : null
    request = need && { need, withdraw: opener.writer.lookAhead.request(need) }
    if (!isOpen || !isOver || !isSkipping) return
    outcomeSearches.delete(change)
    intents.playUntil(session.playUntil ?? branch.trace.count - 1)
  }
  const onSkip = status.subscribe(({ isSkipping }, before) => isSkipping && !before.isSkipping && update())
  return combineCallbacks(store.subscribe(update), onSkip, () => request?.withdraw())
}
