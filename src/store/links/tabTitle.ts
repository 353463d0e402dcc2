/** The title of the browser's tab, which also names its bookmarks and history entries. */
import { documentText } from '#content/locales/documentText.ts'
import type { App } from '../app.ts'

export function tabTitle({ store, panels }: App): string {
  const { branches, current, words } = store.getState()
  const title = panels.getState().lesson?.title ?? branches[current]?.document.title
  return `${documentText(title, words.lang) || words.t('scenario.untitled')} · Mesoscope`
}
