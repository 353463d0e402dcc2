/**
 * The commands of a challenge, a lesson whose `goal` the learner reaches by changing the cluster: show the sample
 * solution, retry, open the next one. A branch is one variant of the scenario with its own run.
 */
import { sameJson } from '#base/json.ts'
import { CHALLENGE_TEXTS } from '#content/locales/features/challenge.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { GoalSolution } from '#model/lesson/goal.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { App } from '../app.ts'
import { openBranch } from '../session/openBranch.ts'
import { openDialog } from '../session/openPanels.ts'
import { type Branch, currentBranch, type Session } from '../session/session.ts'
import { learnerProgressStore } from './learning.ts'
import { beginLesson } from './lessonOpening.ts'
import { goToPart } from './lessonPlay.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'

/** The sample solution's branch is recognized by this name, stored in `branch.made.from`. Never reword it. */
const SAMPLE_NAME = { is: 'sentence', en: 'Sample solution', zh: '参考解法' } as const

/** Whether the current branch is the sample solution, or was made from it. */
export function isSampleSolution({ branches, current, branchIds }: Session): boolean {
  let branch: Branch | undefined = branches[current]
  // Ids of closed branches are reused, so the chain of parents can be a cycle. Hence the limit on its depth.
  for (let depth = 0; branch && depth < branchIds.length; depth += 1) {
    if (sameJson(branch.made?.from, SAMPLE_NAME)) return true
    branch = branch.parent === null ? undefined : branches[branch.parent]
  }
  return false
}

/** The scenario with a solution's change; null if the change does not apply or makes the scenario invalid. */
export function solvedScenario(scenario: ScenarioDocument, { change }: GoalSolution): ScenarioDocument | null {
  const patched = applyPatch(scenario, change)
  return patched.ok && parseScenario(patched.value).ok ? (patched.value as ScenarioDocument) : null
}

/** Opens the sample solution as a branch, just before its change or the cursor. Returns false if it does not apply. */
export function openSampleSolution(app: App, { scenario }: Lesson, solution: GoalSolution): boolean {
  const document = solvedScenario(scenario, solution)
  if (!document) return false
  const { lang, cursor } = app.store.getState()
  const changeAtMs = identicalUntilMs(scenario, document)
  const atMs = Math.max(0, Math.min(changeAtMs, cursor.at) - 1)
  openBranch(app, document, { text: CHALLENGE_TEXTS[lang]['goal.solution'], lang, from: SAMPLE_NAME }, { atMs })
  return true
}

/** Replaces the scenario of the current branch, without making a new branch. */
function editInPlace({ store, intents }: App, document: ScenarioDocument): void {
  const { id, name } = currentBranch(store.getState())
  intents.edit(document, name, id)
}

/** Plays the current run up to a virtual time, beyond the end of its scenario if necessary. */
export async function playToTime(app: App, atMs: number): Promise<void> {
  const { store, intents } = app
  const { document } = currentBranch(store.getState())
  intents.setPlaying(false)
  if ((document.untilMs ?? Infinity) <= atMs) editInPlace(app, { ...document, untilMs: null })
  // The worker simulates on until this callback returns a position.
  const stop = await simulateUntil(app, () => {
    const { trace, simulatedUntilMs } = currentBranch(store.getState())
    return simulatedUntilMs > atMs ? { ordinal: trace.ordinalAt(atMs), at: atMs } : null
  })
  if (stop !== 'cancelled' && stop !== 'missing') playTo(app, stop)
}

/** Returns to the lesson's own scenario at the current part. Undo or the other branches keep the attempts. */
export async function retryChallenge(app: App, { scenario }: Lesson): Promise<void> {
  const { store, intents, panels, opener } = app
  const [rootId = ''] = store.getState().branchIds
  intents.switchBranch(rootId)
  intents.select(null)
  if (!sameJson(currentBranch(store.getState()).document, scenario)) editInPlace(app, scenario)
  await goToPart(app, panels.getState().part)
  // An action before the last `seen` record makes a new branch. Reset it, so that the next action edits this one.
  if (store.getState().current === rootId) opener.writer.setBranch(rootId, { seen: store.getState().cursor.ordinal })
}

/** Opens the next unsolved challenge after `id`, or the list if all are solved. */
export async function openNextChallenge(app: App, id: string): Promise<void> {
  const { CHALLENGES } = await import('#content/gallery/lessons.ts')
  const { lessons } = learnerProgressStore(app).getState()
  const start = CHALLENGES.findIndex((other) => other.id === id) + 1
  const next = [...CHALLENGES.slice(start), ...CHALLENGES].find((other) => other.id !== id && !lessons[other.id]?.done)
  if (next) beginLesson(app, next)
  else openDialog(app.panels, 'gallery')
}
