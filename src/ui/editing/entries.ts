/** How the timeline and the forms see a timed entry of the document. */
import type { Words } from '#content/locales/words.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { TimedEntry } from '#model/scenario/timedEntries.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from '../acting/actionLabel.ts'
import { frameworkName } from '../widgets/names.ts'

export function entryLabel(
  words: Words,
  document: ScenarioDocument,
  { list, index }: TimedEntry,
  nameOf = (action: Action) => actionLabel(words, action, document),
): string {
  const action = list === 'actions' && document.actions?.[index]
  if (action) return nameOf(action)
  return words.with('timeline').t('mark.framework', { name: frameworkName(document.frameworks[index]?.id ?? '') })
}

/** The values that a form can edit. Those of a batch framework are its tasks; other frameworks have none. */
export function draftOfEntry(document: ScenarioDocument, { list, index }: TimedEntry): ActionDraft | null {
  if (list === 'frameworks') {
    const framework = document.frameworks[index]
    return framework?.kind === 'batch'
      ? { do: 'submitTasks', framework: framework.id, tasks: framework.tasks ?? [] }
      : null
  }
  const action = document.actions?.[index]
  if (!action) return null
  const { atMs: _atMs, ...draft } = action
  return Object.keys(draft).length > 1 ? draft : null
}
