/** Warnings about a scenario, in the user's language. */
import { WARNINGS_TEXTS } from '#content/locales/features/warnings.ts'
import { type Lang, wordsFor } from '#content/locales/words.ts'
import { warningText } from '#content/locales/warningText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'

export function warningsIn(document: ScenarioDocument, lang: Lang) {
  const parsed = parseScenario(document)
  // Without `untilMs`, a run in the page has no end, so no action is too late.
  const warnings = parsed.ok ? scenarioWarnings(document, parsed.value, document.untilMs ?? Infinity) : []
  const text = warningText(lang)
  return {
    heading: wordsFor(lang, WARNINGS_TEXTS).t('count', { count: warnings.length }),
    details: warnings.map((warning) => ({ path: warning.path, message: text(warning) })),
  }
}

/** Shows the warnings about the open scenario in a notice. */
export function notifyOfWarnings({ store, intents }: App): void {
  const session = store.getState()
  const { heading, details } = warningsIn(currentBranch(session).document, session.lang)
  if (details.length > 0)
    intents.notify({ key: 'notice.import.said', params: { text: heading }, tone: 'warning', details })
}
