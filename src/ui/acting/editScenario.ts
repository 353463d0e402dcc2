/** Applies an edit from the DRF panel to the open scenario. Like an action, it creates a branch if made in the past. */
import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { isLive } from '#store/live/live.ts'
import { branchNameFromFeatureText } from './branchName.ts'

/** Returns false if the scenario refuses the edit; a notice then shows the reason. Adding a framework `isAction`. */
export function editScenario(
  { store, intents }: App,
  words: Words,
  document: ScenarioDocument,
  { isAction = false } = {},
): boolean {
  const name = branchNameFromFeatureText(words, 'drf', 'branch')
  // The frameworks of a live cluster (`mesoscope serve`) are fixed, so the edit continues in a copy.
  if (isLive(store.getState())) intents.branchHere(name)
  const issues = isAction ? intents.applyAction(document, name) : intents.edit(document, name)
  if (issues.length > 0) intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
  return issues.length === 0
}
