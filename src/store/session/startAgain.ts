/** "Start again": returns to the scenario as it was opened, at its start. Undo brings the user's actions back. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { builtIn, initialCursorOf } from '../links/builtIn.ts'
import { currentBranch, type Session } from './session.ts'

/** The document before any edit: the built-in scenario, or the first state of the first branch. */
function openedDocument(session: Session): ScenarioDocument {
  const { undo, document } = session.branches[session.branchIds[0] ?? ''] ?? currentBranch(session)
  const beforeEdits = undo[0] ?? document
  return builtIn(session.base) ?? beforeEdits
}

export function startAgain(app: App): void {
  const { store, intents, opener, panels } = app
  const { lesson, part } = panels.getState()
  // In a lesson's goal, restart at the symptom that the learner has to fix.
  if (lesson?.parts[part]?.goal)
    return void import('../learning/challenge.ts').then(({ retryChallenge }) => retryChallenge(app, lesson))
  const session = store.getState()
  const { id, name, document } = currentBranch(session)
  const opened = openedDocument(session)
  const isEdited = opened !== document
  intents.setPlaying(false)
  intents.select(null)
  if (isEdited && !isLive(session)) intents.edit(opened, name, /* inPlaceId */ id)
  const { at } = initialCursorOf(session.base)
  const ordinal = at === 0 ? -1 : currentBranch(store.getState()).trace.ordinalAt(at)
  intents.seek({ ordinal, at })
  // Mark later trace records as unseen, so that the next action edits this run instead of forking a branch.
  if (isEdited) opener.writer.setBranch(id, { seen: ordinal })
}
