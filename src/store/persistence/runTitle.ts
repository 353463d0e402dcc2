/** How stored runs are named and ordered in lists. The opening page uses this too, so it needs no scenario. */
import { translatedText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import type { WorkspaceSummary } from './summary.ts'

/** Number of apps in a run's name. A summary has one more, which shows that the list is cut. */
export const MAX_LISTED_APPS = 3

function copyKind({ isRedacted, isOnlyReceived, isFork }: WorkspaceSummary) {
  if (isRedacted) return 'redacted'
  if (isOnlyReceived) return 'received'
  return isFork ? 'fork' : null
}

/** The name of a run without a title: its scenario and its first apps, as in "Playground: /web, /api". */
export function scenarioName(
  { title, apps = [] }: Pick<WorkspaceSummary, 'title' | 'apps'>,
  { lang, colon }: Pick<Words, 'lang' | 'colon'>,
  untitled: string,
): string {
  const scenario = translatedText(title ?? undefined, lang) || untitled
  const listed = apps.map((app, index) => (index < MAX_LISTED_APPS ? app : '…'))
  return apps.length === 0 ? scenario : `${scenario}${colon}${listed.join(', ')}`
}

/** Names a stored run, and says if it is a copy. */
export function runTitle(words: Words, run: WorkspaceSummary): string {
  const name = run.runTitle || scenarioName(run, words, words.t('scenario.untitled'))
  const kind = copyKind(run)
  return kind ? words.t(`scenario.copy.${kind}`, { name }) : name
}

/** Whether the run is the user's own case: neither one that they have only received, nor a lesson's. */
export const isOwnRun = ({ isOnlyReceived, isLesson }: WorkspaceSummary): boolean => !isOnlyReceived && !isLesson

/** The newest first, except that the user's latest own run comes before all others. */
export function inOrderOfRecency(summaries: readonly WorkspaceSummary[]): readonly WorkspaceSummary[] {
  const byTime = summaries.toSorted((a, b) => b.savedAtMs - a.savedAtMs)
  const latest = byTime.find(isOwnRun)
  return latest ? [latest, ...byTime.filter((summary) => summary !== latest)] : byTime
}
