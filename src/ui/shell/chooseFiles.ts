/** Lets the user choose files, and opens them as if they had been dropped on the page. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { sourceOf } from '#store/links/sources.ts'
import { withLazyTexts } from '#content/locales/index.ts'
import { askForFiles } from '../widgets/askForFiles.ts'

export async function openChosenFiles(app: App, words: Words, files: readonly File[]): Promise<void> {
  const sources = files.map((file) => sourceOf(file))
  const { openSources } = await withLazyTexts(import('../panels/edit/import/openFiles.ts'))
  await openSources(app, words, sources)
}

export function chooseFiles(app: App, words: Words): void {
  askForFiles('anyFiles', (...files) => openChosenFiles(app, words, files))
}
