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
import { type Branch, currentBranch } from '../session/session.ts'

async function loadSearchModules(lang: Lang) {
  const [{ overviewOf }, { findOutcomeRecord }, dictionary] = await Promise.all([
    import('#derive/overview/overview.ts'),
    import('#derive/outcome.ts'),
    loadDictionary(lang),
  ])
  return { overviewOf, findOutcomeRecord, words: makeWords(lang, dictionary) }
}

type SearchModules = Awaited<ReturnType<typeof loadSearchModules>>

/** Cached: on a busy page, fast playback could pass the outcome while even a repeated `import()` is pending. */
let cachedModules: SearchModules | null = null

/** Starts playback. `change` tells when the action takes effect; by default 1 ms after the cursor. */
export function playToOutcome(
  app: App,
  change: Change = { atMs: Math.floor(app.store.getState().cursor.at) + 1 },
): void {
  const { store, intents, panels } = app
  // In a lesson the learner advances with Next, unless the current part is a goal to solve. So nothing plays.
  const { lesson, part } = panels.getState()
  if (lesson !== null && !lesson.parts[part]?.goal) return
  intents.setPlaying(true)
  // A live cluster cannot pause at the outcome, so playback follows its present instead.
  if (isLive(store.getState())) return liveStore.setState({ followsPresent: true })
  const { epoch } = currentBranch(store.getState())
  const { lang } = store.getState()
  if (cachedModules?.words.lang === lang) return pauseAtOutcome(app, cachedModules, change, epoch)
  void loadSearchModules(lang).then((modules) => {
    cachedModules = modules
    pauseAtOutcome(app, modules, change, epoch)
  })
}

/**
 * Watches the session in two phases: searches each new `revision` of the trace until it has the outcome, then waits
 * for playback to stop there. Gives up if the user pauses, or acts again, which changes the branch's `epoch`.
 */
function pauseAtOutcome(app: App, modules: SearchModules, change: Change, epoch: number): void {
  let outcomeOrdinal: number | null = null
  let searchedRevision: number | null = null
  const onSessionChange = (): void => {
    const session = app.store.getState()
    const branch = currentBranch(session)
    const isEditedAgain = branch.epoch !== epoch
    if (isEditedAgain) return unsubscribe()
    if (!session.playing) {
      // Playback may stop just before it moves the cursor, so read the cursor in a microtask.
      queueMicrotask(() => outcomeOrdinal !== null && explainPause(app, modules, outcomeOrdinal))
      return unsubscribe()
    }
    if (outcomeOrdinal !== null || branch.revision === searchedRevision) return
    searchedRevision = branch.revision
    const found = searchOutcome(modules, branch, change)
    if (found === null) return
    outcomeOrdinal = Math.max(found, session.cursor.ordinal)
    app.intents.playUntil(outcomeOrdinal)
  }
  const unsubscribe = app.store.subscribe(onSessionChange)
  onSessionChange()
}

/** Has the diagram say why playback paused, if it paused at the outcome and not at the user's request. */
function explainPause({ store, playback }: App, { overviewOf, words }: SearchModules, outcomeOrdinal: number): void {
  const session = store.getState()
  const { cursor } = session
  const { trace, scenario } = currentBranch(session)
  // If a row was being animated when the outcome became known, playback stopped at the end of that row.
  const endOfRow = overviewOf(trace, scenario, words).nextStop(outcomeOrdinal)?.ordinal
  if (cursor.ordinal === outcomeOrdinal || cursor.ordinal === endOfRow)
    playback.status.setState({ pause: { reason: 'outcome', cursor } })
}

/** Ordinal of the outcome's record, or null if it is not simulated yet. */
function searchOutcome(modules: SearchModules, branch: Branch, change: Change): number | null {
  const { trace, scenario, halted, simulatedUntilMs } = branch
  const simulated = { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity }
  return modules.findOutcomeRecord(modules.overviewOf(trace, scenario, modules.words), simulated, change)
}
