/** Lets the user choose files, and opens them as if they had been dropped on the page. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { sourceOf } from '#store/links/sources.ts'
import { withLazyTexts } from '#content/locales/index.ts'
import { askForFiles } from '../widgets/askForFiles.ts'

export function chooseFiles(app: App, words: Words): void {
  askForFiles('anyFiles', (...files) => {
    const sources = files.map((file) => sourceOf(file))
    void withLazyTexts(import('../panels/edit/import/openFiles.ts')).then((it) => it.openSources(app, words, sources))
  })
}
