/** "Start again": returns to the scenario as it was opened, at its start. Undo brings the user's actions back. */
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { builtIn, startOf } from '../links/builtIn.ts'
import { currentBranch } from './session.ts'

export function startAgain(app: App): void {
  const { store, intents, opener, panels } = app
  const { lesson, part } = panels.getState()
  // A goal starts again at its symptom.
  if (lesson?.parts[part]?.goal) return void import('../learning/challenge.ts').then(({ retry }) => retry(app, lesson))
  const session = store.getState()
  const { id, name, document, undo } = currentBranch(session)
  const root = session.branches[session.order[0] ?? id]
  const original = builtIn(session.base ?? '') ?? root?.undo[0] ?? root?.document ?? undo[0] ?? document
  intents.setPlaying(false)
  intents.select(null)
  if (original !== document && !isLive(session)) intents.edit(original, name, id)
  const start = startOf(session.base)
  const ordinal = start.at === 0 ? -1 : currentBranch(store.getState()).trace.ordinalAt(start.at)
  intents.seek({ ordinal, at: start.at })
  // The next action changes this branch instead of making another one.
  if (original !== document) opener.writer.setBranch(id, { seen: ordinal })
}
