/**
 * After a user's action, plays the run and pauses at the action's outcome (see `derive/outcome.ts`). The outcome is
 * unknown when playback starts, so it is searched again each time the worker delivers records.
 */
import { loadDictionary } from '#content/locales/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import type { Change } from '#derive/outcome.ts'
import type { App } from '../app.ts'
import { isLive, liveStore } from '../live/live.ts'
import { currentBranch } from '../session/session.ts'

async function loadOutcomeCode(lang: Lang) {
  const [{ overviewOf }, { findOutcomeRecord: outcomeOf }, dictionary] = await Promise.all([
    import('#derive/overview/overview.ts'),
    import('#derive/outcome.ts'),
    loadDictionary(lang),
  ])
  return { overviewOf, outcomeOf, words: makeWords(lang, dictionary) }
}

type OutcomeCode = Awaited<ReturnType<typeof loadOutcomeCode>>

/** Cached: on a busy page, fast playback could pass the outcome while even a repeated `import()` is pending. */
let cachedCode: OutcomeCode | null = null

/**
 * Once the outcome is simulated, tells playback to stop there. Unsubscribes when playback stops, or when another edit
 * changes the branch's `epoch`.
 */
function pauseAtOutcome(app: App, { overviewOf, outcomeOf, words }: OutcomeCode, change: Change, epoch: number): void {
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
      const reached = branch.epoch === epoch ? stopOrdinal : null
      // Playback may stop just before it moves the cursor, so read the cursor in a microtask.
      queueMicrotask(() => {
        const { cursor } = store.getState()
        // If a row was being animated when the outcome became known, playback stopped at the end of that row.
        const stops = reached === null ? [] : [reached, overview.nextStop(reached)?.ordinal]
        if (stops.includes(cursor.ordinal)) playback.pace.setState({ pause: { reason: 'outcome', cursor } })
      })
      return
    }
    if (stopOrdinal !== null || branch.revision === searchedRevision) return
    searchedRevision = branch.revision
    const outcomeOrdinal = outcomeOf(
      overview,
      { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity },
      change,
    )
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
