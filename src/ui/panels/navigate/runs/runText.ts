/** Title and description of a stored run in a list. */
import { translatedText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import type { WorkspaceSummary } from '#store/persistence/workspace.ts'

export function runTitle({ t, lang }: Words, { title }: WorkspaceSummary): string {
  return translatedText(title ?? undefined, lang) || t('scenario.untitled')
}

/** Size of a run and the time of its last change. */
export function runNote(words: Words, { branches, markers, savedAtMs }: WorkspaceSummary, isOpen: boolean): string {
  const { t, locale } = words.with('runs')
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
  const sizes = [
    branches > 1 ? t('runs.size', { count: branches }) : '',
    markers > 0 ? t('runs.markers', { count: markers }) : '',
    isOpen ? t('runs.open') : time.format(savedAtMs),
  ]
  return sizes.filter((size) => size !== '').join(' · ')
}
