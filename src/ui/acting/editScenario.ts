/** Applies an edit from the DRF panel to the open scenario. The edited run becomes a branch (a fork of the run). */
import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchNameFromFeatureText } from './branchName.ts'

/** The result of the previous edit. Editing it again reuses its branch, so that not every click creates one. */
let lastEdited: ScenarioDocument | null = null

/** Returns false if the scenario refuses the edit; a notice then shows the reason. */
export function editScenario({ store, intents }: App, words: Words, document: ScenarioDocument): boolean {
  const name = branchNameFromFeatureText(words, 'drf', 'branch')
  // The frameworks of a live cluster (`mesoscope serve`) are fixed, so the edit continues in a copy.
  if (isLive(store.getState())) intents.branchHere(name)
  const branch = currentBranch(store.getState())
  const reusedBranchId = branch.document === lastEdited ? branch.id : null
  const issues = intents.edit(document, name, reusedBranchId)
  if (issues.length > 0) intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
  else lastEdited = document
  return issues.length === 0
}
