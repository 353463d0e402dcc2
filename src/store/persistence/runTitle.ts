import { translatedText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { MAX_LISTED_APPS, type WorkspaceSummary } from './workspace.ts'

/** Names a stored run by its scenario and its first apps: "Playground: /web, /api". */
export function runTitle({ t, lang, colon }: Words, { title, apps = [] }: WorkspaceSummary): string {
  const scenario = translatedText(title ?? undefined, lang) || t('scenario.untitled')
  if (apps.length === 0) return scenario
  const listed = apps.map((app, index) => (index < MAX_LISTED_APPS ? app : '…'))
  return `${scenario}${colon}${listed.join(', ')}`
}
