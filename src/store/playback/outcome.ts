/**
 * After a user's action, plays the run and pauses at the action's outcome (see `derive/outcome.ts`). The outcome is
 * unknown when playback starts, so it is searched again each time the worker delivers trace records. An
 * ordinal is the index of such a record. The overview is the summary diagram, which playback animates row by row.
 */
import { loadDictionary } from '#content/locales/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import type { Change } from '#derive/outcome.ts'
import type { App } from '../app.ts'
import { isLive, liveStore } from '../live/live.ts'
import { currentBranch } from '../session/session.ts'

async function loadOutcomeCode(lang: Lang) {
  const [{ overviewOf }, { findOutcomeRecord }, dictionary] = await Promise.all([
    import('#derive/overview/overview.ts'),
    import('#derive/outcome.ts'),
    loadDictionary(lang),
  ])
  return { overviewOf, findOutcomeRecord, words: makeWords(lang, dictionary) }
}

type OutcomeCode = Awaited<ReturnType<typeof loadOutcomeCode>>

/** Cached: on a busy page, fast playback could pass the outcome while even a repeated `import()` is pending. */
let cachedCode: OutcomeCode | null = null

/** Stops playback at the outcome once that is simulated. Gives up on a pause, or when an edit changes `epoch`. */
function pauseAtOutcome(app: App, code: OutcomeCode, change: Change, epoch: number): void {
  const { overviewOf, findOutcomeRecord, words } = code
  const { store, intents, playback } = app
  let stopOrdinal: number | null = null
  let searchedRevision = -1
  const onSessionChange = (): void => {
    const session = store.getState()
    const branch = currentBranch(session)
    const { trace, scenario, halted, simulatedUntilMs } = branch
    const overview = overviewOf(trace, scenario, words)
    if (!session.playing || branch.epoch !== epoch) {
      unsubscribe()
      const targetOrdinal = branch.epoch === epoch ? stopOrdinal : null
      // Playback may stop just before it moves the cursor, so read the cursor in a microtask.
      queueMicrotask(() => {
        const { cursor } = store.getState()
        // If a row was being animated when the outcome became known, playback stopped at the end of that row.
        const stops = targetOrdinal === null ? [] : [targetOrdinal, overview.nextStop(targetOrdinal)?.ordinal]
        if (stops.includes(cursor.ordinal)) playback.pace.setState({ pause: { reason: 'outcome', cursor } })
      })
      return
    }
    if (stopOrdinal !== null || branch.revision === searchedRevision) return
    searchedRevision = branch.revision
    const simulated = { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity }
    const outcomeOrdinal = findOutcomeRecord(overview, simulated, change)
    if (outcomeOrdinal === null) return
    stopOrdinal = Math.max(outcomeOrdinal, session.cursor.ordinal)
    intents.playUntil(stopOrdinal)
  }
  const unsubscribe = store.subscribe(onSessionChange)
  onSessionChange()
}

/** Starts playback. `change` tells when the edit takes effect; by default 1 ms after the cursor. */
export function playToOutcome(
  app: App,
  change: Change = { atMs: Math.floor(app.store.getState().cursor.at) + 1 },
): void {
  const { store, intents, panels } = app
  // In a lesson the learner advances with Next, unless the current part is a goal to solve.
  const { lesson, part } = panels.getState()
  if (lesson !== null && !lesson.parts[part]?.goal) return
  intents.setPlaying(true)
  // A live cluster cannot pause at the outcome, so playback follows its present instead.
  if (isLive(store.getState())) return liveStore.setState({ follows: true })
  const { epoch } = currentBranch(store.getState())
  const { lang } = store.getState()
  if (cachedCode?.words.lang === lang) return pauseAtOutcome(app, cachedCode, change, epoch)
  void loadOutcomeCode(lang).then((code) => {
    cachedCode = code
    pauseAtOutcome(app, code, change, epoch)
  })
}
