/** Applies an edit from the DRF panel to the open scenario. Like an action, it creates a branch if made in the past. */
import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { branchNameFromFeatureText } from './branchName.ts'

/** Returns false if the scenario refuses the edit; a notice then shows the reason. Adding a framework `isAction`. */
export function editScenario(
  { intents }: App,
  words: Words,
  document: ScenarioDocument,
  { isAction = false } = {},
): boolean {
  const name = branchNameFromFeatureText(words, 'drf', 'branch')
  return isAction ? intents.applyAction(document, name) : intents.edit(document, name)
}
