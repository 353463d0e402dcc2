/** After an action of the user, plays the run until the action has its outcome, and pauses there. */
import { loadDictionary } from '#content/locales/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import type { Change } from '#derive/outcome.ts'
import type { App } from '../app.ts'
import { isLive, live } from '../live/live.ts'
import { currentBranch } from '../session/session.ts'

async function loadCode(lang: Lang) {
  const [{ overviewOf }, { outcomeOf }, dictionary] = await Promise.all([
    import('#derive/overview/overview.ts'),
    import('#derive/outcome.ts'),
    loadDictionary(lang),
  ])
  return { overviewOf, outcomeOf, words: makeWords(lang, dictionary) }
}

type Code = Awaited<ReturnType<typeof loadCode>>

/** Kept, because on a busy page even a repeated import can take longer than fast playing needs to pass the outcome. */
let loaded: Code | null = null

/** Sets the end of playing once it is simulated. Ends when playing stops or the scenario is edited again. */
function watch(app: App, { overviewOf, outcomeOf, words }: Code, change: Change, epoch: number): void {
  const { store, intents, playback } = app
  let goal: number | null = null
  let revision = -1
  const check = (): void => {
    const session = store.getState()
    const branch = currentBranch(session)
    const { trace, scenario, halted, aheadMs } = branch
    const overview = overviewOf(trace, scenario, words)
    if (!session.playing || branch.epoch !== epoch) {
      unsubscribe()
      const reached = branch.epoch === epoch ? goal : null
      // The cursor arrives right after playing has stopped.
      queueMicrotask(() => {
        const { cursor } = store.getState()
        // A row that was under way when the outcome became known ends a little later.
        const stops = reached === null ? [] : [reached, overview.nextStop(reached)?.ordinal]
        if (stops.includes(cursor.ordinal)) playback.pace.setState({ pause: { reason: 'outcome', cursor } })
      })
      return
    }
    if (goal !== null || branch.revision === revision) return
    revision = branch.revision
    const settled = outcomeOf(overview, { trace, scenario, at: halted === null ? aheadMs : Infinity }, change)
    if (settled === null) return
    goal = Math.max(settled, session.cursor.ordinal)
    intents.playUntil(goal)
  }
  const unsubscribe = store.subscribe(check)
  check()
}

/** `change`: by default an action right after the cursor. */
export function playToOutcome(
  app: App,
  change: Change = { atMs: Math.floor(app.store.getState().cursor.at) + 1 },
): void {
  const { store, intents, panels } = app
  // A lesson waits for Next.
  const { lesson, part } = panels.getState()
  if (lesson !== null && !lesson.parts[part]?.goal) return
  intents.setPlaying(true)
  // The clock of a live cluster does not pause.
  if (isLive(store.getState())) return live.setState({ follows: true })
  const { epoch } = currentBranch(store.getState())
  const { lang } = store.getState()
  if (loaded?.words.lang === lang) return watch(app, loaded, change, epoch)
  void loadCode(lang).then((code) => {
    loaded = code
    watch(app, code, change, epoch)
  })
}
