/**
 * After a user's action, plays the run and pauses at the outcome: the trace record at which the action's result is
 * visible, for example when the new instances of a scaled app run. An ordinal is the index of a trace record.
 *
 * 1. `playToOutcome` starts playback at once, while the worker is still simulating.
 * 2. `pauseAtOutcome` searches the trace each time it grows, and tells playback where to pause.
 * 3. `explainPause` tells the user why playback has paused.
 *
 * The search works on the overview, the summary diagram of the run. Building that needs the translations (`words`).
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

/** Even a repeated `import()` is asynchronous, and playback could pass the outcome meanwhile. So we keep the result. */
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
 * Watches the session until playback pauses or the user edits the scenario again. The branch is the shown run: its
 * `epoch` counts the edits, and its `revision` the changes of its trace.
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
      // Playback may clear `playing` before its last move of the cursor. The microtask runs after both.
      queueMicrotask(() => outcomeOrdinal !== null && explainPause(app, modules, outcomeOrdinal))
      return unsubscribe()
    }
    const needsSearch = outcomeOrdinal === null && branch.revision !== searchedRevision
    if (!needsSearch) return
    searchedRevision = branch.revision
    const found = searchOutcome(modules, branch, change)
    if (found === null) return
    outcomeOrdinal = Math.max(found, session.cursor.ordinal) // Playback may have passed the outcome already.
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
  // Playback always finishes the diagram row that it is animating, so it may have paused one row after the outcome.
  const nextRowOrdinal = overviewOf(trace, scenario, words).nextStop(outcomeOrdinal)?.ordinal
  if (cursor.ordinal === outcomeOrdinal || cursor.ordinal === nextRowOrdinal)
    playback.status.setState({ pause: { reason: 'outcome', cursor } })
}

/** Ordinal of the outcome's record, or null if it is not simulated yet. */
function searchOutcome(modules: SearchModules, branch: Branch, change: Change): number | null {
  const { trace, scenario, halted, simulatedUntilMs } = branch
  const simulated = { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity }
  return modules.findOutcomeRecord(modules.overviewOf(trace, scenario, modules.words), simulated, change)
}
