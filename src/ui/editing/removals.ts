/** Removes an agent, a framework or an action from the run, as if it had never been there. */
import type { Words } from '#content/locales/words.ts'
import { withAgent } from '#model/scenario/agentEdits.ts'
import { type TimedEntry, withoutEntry } from '#model/scenario/timedEntries.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'
import { actionLabel } from '../acting/actionLabel.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { frameworkName } from '../widgets/names.ts'
import { applyEdit, type Edit } from './applyEdit.ts'

function remove(app: App, words: Words, edit: Edit): void {
  if (applyEdit(app, words, { ...edit, removes: true })) app.highlight.clear()
}

export function removeAgent(app: App, words: Words, name: string): void {
  remove(app, words, {
    change: (document) => withAgent(document, name, null),
    describe: ({ t }) => t('did.remove', { name }),
  })
}

export function removeEntry(app: App, words: Words, entry: TimedEntry): void {
  const { actions, frameworks } = currentBranch(app.store.getState()).document
  const action = entry.list === 'actions' && actions?.[entry.index]
  remove(app, words, {
    change: (document) => withoutEntry(document, entry),
    describe: (shown) =>
      action
        ? shown.t('did.delete', { action: actionLabel(shown, action, { actions }) })
        : shown.t('did.remove', { name: frameworkName(frameworks[entry.index]?.id ?? '') }),
  })
}

/** The menu entry that removes an agent or a framework. */
export function removalMenuEntry(app: App, words: Words, id: string): MenuAction {
  const { t } = words.with('editing')
  const session = app.store.getState()
  const index = currentBranch(session).document.frameworks.findIndex((framework) => framework.id === id)
  return {
    label: t(index < 0 ? 'removeAgent' : 'removeFramework'),
    run: () => (index < 0 ? removeAgent(app, words, id) : removeEntry(app, words, { list: 'frameworks', index })),
  }
}
