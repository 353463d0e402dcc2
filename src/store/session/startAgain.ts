/**
 * "Start again": returns to the start of the scenario as it was opened, but on the cluster that the user has built.
 * Undo brings back the user's actions, and the moment that they left. A run that the user has shared or named stays as it
 * is, in Recent runs, and a new one begins.
 */
import { agentIdsOf } from '#model/scenario/agent.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { withoutOrphans } from '#model/scenario/orphans.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Action, AgentDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { withDcosTimeoutsAsIn } from '#model/settings/dcosTimeouts.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { initialCursorOf, reopeningCursorOf, titleOf } from '../links/builtIn.ts'
import { currentBranch, type Session } from './session.ts'
import { sameDocument } from '../links/opening.ts'
import { offerLatestRun } from '../links/navigationNotices.ts'
import { STORES_WORK } from '../standalone.ts'
import { crossRestart } from './branches.ts'
import { hasOwnTitle } from './title.ts'
import { branchNameFields } from './branchName.ts'
import { timelineView } from './timelineView.ts'

/** A task or an executor that runs on an agent from the start. */
type Initial = { readonly id: string; readonly framework: string }

/** The edited agents. Removing a framework has taken its tasks and executors off them, which return with it. */
function withTasksOfRemovedFrameworks(edited: ScenarioDocument, opened: ScenarioDocument): readonly AgentDocument[] {
  const remaining = new Set(edited.frameworks.map(({ id }) => id))
  if (opened.frameworks.every(({ id }) => remaining.has(id))) return edited.agents
  const isRemoved = ({ framework }: Initial): boolean => !remaining.has(framework)
  const restored = <T extends Initial>(original: readonly T[], present: readonly T[] = []): readonly T[] => {
    // An unedited agent gets its former order back, and so the same run.
    const placeOf = ({ id, framework }: T) => original.findIndex((one) => one.id === id && one.framework === framework)
    return [...original.filter(isRemoved), ...present].sort((a, b) => placeOf(a) - placeOf(b))
  }
  const originals = new Map(opened.agents.map((agent) => [agent.id, agent]))
  const agents = edited.agents.map((agent) => {
    const { tasks, executors } = originals.get(agent.id) ?? {}
    return {
      ...agent,
      ...(tasks?.some(isRemoved) && { tasks: restored(tasks, agent.tasks) }),
      ...(executors?.some(isRemoved) && { executors: restored(executors, agent.executors) }),
    }
  })
  // An agent that has been made too small for them stays as it is.
  const parsed = parseScenario(withoutOrphans({ ...opened, agents }).document)
  const invalid = new Set(parsed.ok ? [] : parsed.error.map(({ path }) => /^\/agents\/(\d+)/.exec(path)?.[1]))
  return edited.agents.map((agent, index) => (invalid.has(String(index)) ? agent : (agents[index] ?? agent)))
}

/** An agent that the user added during the run is there from the start. One that the scenario adds keeps its time. */
function withAgentsOf(edited: ScenarioDocument, opened: ScenarioDocument): ScenarioDocument {
  const isAddition = (action: Action) => action.do === 'addAgent'
  const additions = new Set((edited.actions ?? []).filter(isAddition))
  const actions = opened.actions?.flatMap((action): readonly Action[] => {
    if (!isAddition(action)) return [action]
    // The user may have moved the addition, and earlier releases split a group to edit one of its agents.
    const ids = new Set([action.agent.id, ...agentIdsOf(action.agent)])
    const versions = [...additions].filter(({ atMs, agent }) => atMs === action.atMs || ids.has(agent.id))
    for (const version of versions) additions.delete(version)
    return versions.map(({ agent }) => ({ ...action, agent }))
  })
  const agents = [...withTasksOfRemovedFrameworks(edited, opened), ...[...additions].map(({ agent }) => agent)]
  const rebuilt = withoutOrphans({ ...opened, agents, ...(actions && { actions }) })
  // The agents bring their timeouts along, so the master and the frameworks must match them.
  const document = withDcosTimeoutsAsIn(edited, rebuilt.document)
  return sameDocument(document, opened) ? opened : document
}

function restartedName({ words }: Session) {
  const key = 'branch.restarted'
  return branchNameFields({ text: words.t(key), lang: words.lang, from: { is: 'key', key, params: {} } })
}

function beginNewRun({ store, intents, opener }: App, document: ScenarioDocument, at: number): void {
  const { base, lang, opened, isImported = false, isReceived = false } = store.getState()
  if (!intents.openDocument(document, { name: titleOf(document, lang), base, at: { ordinal: -1, at } })) return
  opener.writer.set({ opened, isImported, isReceived })
  if (STORES_WORK) void offerLatestRun(opener)
}

export function startAgain(app: App): void {
  const { store, intents, opener, panels } = app
  const { lesson, part } = panels.getState()
  // In a lesson's goal, restart at the symptom that the learner has to fix.
  if (lesson?.parts[part]?.goal)
    return void import('#features/lessons/store/learning/challenge.ts').then(({ retryChallenge }) =>
      retryChallenge(app, lesson),
    )
  // A lesson in Flow has no text before its first part. It goes there once the run has been reset below.
  if (lesson && viewOfPart(lesson, 0).isFlow)
    void import('#features/lessons/store/learning/lessonOpening.ts').then(({ beginLesson }) =>
      beginLesson(app, lesson, { keepWorkspace: true }),
    )
  const session = store.getState()
  const { id, name, made, parent, document, undo, trace } = currentBranch(session)
  const opened = session.opened ?? document
  // A lesson's parts are about its own cluster.
  const restarted = lesson ? opened : withAgentsOf(document, opened)
  // The example in a link may begin before the time at which its built-in scenario opens.
  const beforeActions = (restarted.actions ?? []).reduce((first, { atMs = 0 }) => Math.min(first, atMs - 1), Infinity)
  const at =
    reopeningCursorOf(session.base, restarted)?.at ??
    Math.max(0, Math.min(initialCursorOf(session.base).at, beforeActions))
  if (hasOwnTitle(session) && !lesson && !isLive(session)) return beginNewRun(app, restarted, at)
  const cursor = { ordinal: at === 0 ? -1 : trace.ordinalAt(at), at }
  intents.compareWith(null)
  intents.select(null)
  timelineView.setState({ zoom: null })
  if (isLive(session) || sameDocument(restarted, document)) return app.playback.pauseAt(cursor)
  if (!intents.edit(restarted, name, /* inPlaceId */ id)) return
  // The run no longer has the change that it was named after, nor a "before" in its parent.
  const naming = parent === null ? { name, made } : restartedName(app.store.getState())
  crossRestart(opener.writer, { editCount: undo.length + 1, ...naming, parent: null, forkedAtMs: null, cursor })
}
