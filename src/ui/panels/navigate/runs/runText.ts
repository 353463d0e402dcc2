/** Description of a stored run in a list. */
import type { Words } from '#content/locales/words.ts'
import { runTitle } from '#store/persistence/runTitle.ts'
import type { WorkspaceSummary } from '#store/persistence/summary.ts'

/** Size of a run and the time of its last change, to the second if another run has the same title. */
export function runNote(
  words: Words,
  run: WorkspaceSummary,
  runs: readonly WorkspaceSummary[],
  isOpen: boolean,
): string {
  const { t, locale } = words.with('runs')
  const { actions = 0, branches, markers, savedAtMs } = run
  const title = runTitle(words, run)
  const hasTwin = runs.some((other) => other !== run && runTitle(words, other) === title)
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: hasTwin ? 'medium' : 'short' })
  const sizes = [
    actions > 0 ? t('runs.actions', { count: actions }) : '',
    branches > 1 ? t('runs.size', { count: branches }) : '',
    markers > 0 ? t('runs.markers', { count: markers }) : '',
    isOpen ? t('runs.open') : time.format(savedAtMs),
  ]
  return sizes.filter((size) => size !== '').join(' · ')
}
