/** Warnings about a scenario, in the user's language. */
import type { Words } from '#content/locales/words.ts'
import { warningText } from '#content/locales/warningText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ReadFile } from '#model/import/files.ts'
import { repeatedKeysIn, repeatedKeyWarnings } from '#model/warnings/repeatedKeys.ts'
import type { Warning } from '#model/warnings/warning.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'

/** `source`: the document as it is typed. */
export function warningsIn(document: ScenarioDocument, words: Words, source = '') {
  const parsed = parseScenario(document)
  // Without `untilMs`, a run in the page has no end, so no action is too late.
  const warnings = parsed.ok ? scenarioWarnings(document, parsed.value, document.untilMs ?? Infinity) : []
  return describe([...repeatedKeyWarnings(source), ...warnings], words)
}

function describe(warnings: readonly Warning[], words: Words) {
  const text = warningText(words)
  return {
    heading: words.with('warnings').t('count', { count: warnings.length }),
    details: warnings.map((warning) => ({ path: warning.path, message: text(warning) })),
  }
}

/** Shows the warnings about the open scenario in a notice. */
export function notifyOfWarnings(app: App, words: Words): void {
  notify(app, warningsIn(currentBranch(app.store.getState()).document, words))
}

/** Warns of what only the text of a file shows: repeated keys, and the placeholders of a YAML template. */
export function notifyOfFileWarnings(app: App, words: Words, files: readonly ReadFile[]): void {
  const warnings = files.flatMap((file) => [
    ...repeatedKeysIn(file).map((one) => ({ ...one, path: `${file.name}: ${one.path}` })),
    ...(file.placeholders ?? []).map(({ text, line }): Warning => ({
      code: 'placeholder',
      path: `${file.name}:${line}`,
      params: { name: text },
    })),
  ])
  notify(app, describe(warnings, words))
}

function notify({ intents }: App, { heading, details }: ReturnType<typeof describe>): void {
  if (details.length > 0)
    intents.notify({ key: 'notice.import.said', params: { text: heading }, tone: 'warning', details })
}
