/** Lets the user choose files, and opens them as if they had been dropped on the page. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { sourceOf } from '#store/links/sources.ts'

export function chooseFiles(app: App, words: Words): void {
  const field = Object.assign(document.createElement('input'), { type: 'file', multiple: true })
  field.addEventListener('change', () => {
    const sources = [...(field.files ?? [])].map((file) => sourceOf(file))
    void import('../panels/edit/import/openFiles.ts').then((it) => it.openSources(app, words, sources))
  })
  field.click()
}
