import { translatedText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { MAX_LISTED_APPS, type WorkspaceSummary } from './summary.ts'

function copyKind({ isRedacted, isOnlyReceived, isFork }: WorkspaceSummary) {
  if (isRedacted) return 'redacted'
  if (isOnlyReceived) return 'received'
  return isFork ? 'fork' : null
}

/** Names a stored run by its title, or else by its scenario and first apps, and says if it is a copy: "Playground: /web, /api". */
export function runTitle({ t, lang, colon }: Words, run: WorkspaceSummary): string {
  const { title, apps = [] } = run
  const scenario = translatedText(title ?? undefined, lang) || t('scenario.untitled')
  const listed = apps.map((app, index) => (index < MAX_LISTED_APPS ? app : '…'))
  const name = run.runTitle || (apps.length === 0 ? scenario : `${scenario}${colon}${listed.join(', ')}`)
  const kind = copyKind(run)
  return kind ? t(`scenario.copy.${kind}`, { name }) : name
}
