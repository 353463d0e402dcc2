/**
 * "Start again": returns to the start of the scenario as it was opened, but on the cluster that the user has built.
 * Undo brings back the user's actions, and the moment that they left.
 */
import shellTexts from '#content/locales/en/shell.ts'
import { withoutOrphans } from '#model/scenario/orphans.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { builtIn, initialCursorOf } from '../links/builtIn.ts'
import { currentBranch, type Session } from './session.ts'
import { sameDocument } from '../links/opening.ts'
import { crossRestart } from './branches.ts'
import { branchNameFields } from './branchName.ts'

/** The document before any edit: the built-in scenario, or the first state of the first branch. */
function openedDocument(session: Session): ScenarioDocument {
  const { undo, document } = session.branches[session.branchIds[0] ?? ''] ?? currentBranch(session)
  const beforeEdits = undo[0] ?? document
  return builtIn(session.base) ?? beforeEdits
}

/** An agent that the user added during the run is there from the start. One that the scenario adds keeps its time. */
function withAgentsOf(edited: ScenarioDocument, opened: ScenarioDocument): ScenarioDocument {
  const isAddition = (action: Action) => action.do === 'addAgent'
  const additions = new Set((edited.actions ?? []).filter(isAddition))
  const actions = opened.actions?.flatMap((action): readonly Action[] => {
    if (!isAddition(action)) return [action]
    const versions = [...additions].filter(({ atMs, agent }) => atMs === action.atMs || agent.id === action.agent.id)
    for (const version of versions) additions.delete(version)
    return versions.map(({ agent }) => ({ ...action, agent }))
  })
  const agents = [...edited.agents, ...[...additions].map(({ agent }) => agent)]
  const { document } = withoutOrphans({ ...opened, agents, ...(actions && { actions }) })
  return sameDocument(document, opened) ? opened : document
}

/** The page translates a generated name into its language. */
const RESTARTED = branchNameFields({
  text: shellTexts['branch.restarted'],
  lang: 'en',
  from: { is: 'key', key: 'branch.restarted', params: {} },
})

export function startAgain(app: App): void {
  const { store, intents, opener, panels } = app
  const { lesson, part } = panels.getState()
  // In a lesson's goal, restart at the symptom that the learner has to fix.
  if (lesson?.parts[part]?.goal)
    return void import('../learning/challenge.ts').then(({ retryChallenge }) => retryChallenge(app, lesson))
  const session = store.getState()
  const { id, name, made, parent, document, undo, trace } = currentBranch(session)
  const opened = openedDocument(session)
  // A lesson's parts are about its own cluster.
  const restarted = lesson ? opened : withAgentsOf(document, opened)
  const { at } = initialCursorOf(session.base)
  const cursor = { ordinal: at === 0 ? -1 : trace.ordinalAt(at), at }
  intents.compareWith(null)
  intents.select(null)
  if (isLive(session) || sameDocument(restarted, document)) return app.playback.pauseAt(cursor)
  const details = intents.edit(restarted, name, /* inPlaceId */ id)
  if (details.length > 0) return intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
  // The run no longer has the change that it was named after, nor a "before" in its parent.
  const naming = parent === null ? { name, made } : RESTARTED
  crossRestart(opener.writer, { editCount: undo.length + 1, ...naming, parent: null, forkedAtMs: null, cursor })
}
