/** After an action of the user, plays the run until the action has its outcome, and pauses there. */
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import type { Change } from '#derive/outcome.ts'
import type { Overview } from '#derive/overview/chapter.ts'
import type { App } from '../app.ts'
import { isLive, live } from '../live/live.ts'
import { currentBranch } from '../session/session.ts'

/** Sets the end of playing once it is simulated. Ends when playing stops or the scenario is edited again. */
function watch(app: App, overviewNow: () => Overview, outcomeNow: () => number | null, epoch: number): void {
  const { store, intents, playback } = app
  let goal: number | null = null
  let revision = -1
  const check = (): void => {
    const session = store.getState()
    const branch = currentBranch(session)
    if (!session.playing || branch.epoch !== epoch) {
      unsubscribe()
      const reached = branch.epoch === epoch ? goal : null
      // The cursor arrives right after playing has stopped.
      queueMicrotask(() => {
        const { cursor } = store.getState()
        // A row that was under way when the outcome became known ends a little later.
        const stops = reached === null ? [] : [reached, overviewNow().nextStop(reached)?.ordinal]
        if (stops.includes(cursor.ordinal)) playback.pace.setState({ pause: { reason: 'outcome', cursor } })
      })
      return
    }
    if (goal !== null || branch.revision === revision) return
    revision = branch.revision
    const settled = outcomeNow()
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
  void Promise.all([import('#derive/overview/overview.ts'), import('#derive/outcome.ts'), loadDictionary(lang)]).then(
    ([{ overviewOf }, { outcomeOf }, dictionary]) => {
      const words = makeWords(lang, dictionary)
      const overviewNow = (): Overview => {
        const { trace, scenario } = currentBranch(store.getState())
        return overviewOf(trace, scenario, words)
      }
      const outcomeNow = (): number | null => {
        const { trace, scenario, halted, aheadMs } = currentBranch(store.getState())
        return outcomeOf(overviewNow(), { trace, scenario, at: halted === null ? aheadMs : Infinity }, change)
      }
      watch(app, overviewNow, outcomeNow, epoch)
    },
  )
}
