/** Warnings about a scenario, in the user's language. */
import { parseOrUndefined } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { warningText } from '#content/locales/warningText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { ReadFile } from '#model/import/files.ts'
import { isTemplateLogic } from '#model/import/placeholders.ts'
import { attributeFlagWarnings } from '#model/warnings/attributes.ts'
import { repeatedKeysIn, repeatedKeyWarnings } from '#model/warnings/repeatedKeys.ts'
import type { Warning } from '#model/warnings/warning.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import type { App } from '#store/app.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'

function warningsOf(document: ScenarioDocument): readonly Warning[] {
  const parsed = parseScenario(document)
  // Without `untilMs`, a run in the page has no end, so no action is too late.
  return parsed.ok ? scenarioWarnings(document, parsed.value, document.untilMs ?? Infinity) : []
}

/** Ignores indexes, which change when an entry is inserted. */
const identityOf = ({ code, path, params }: Warning): string => JSON.stringify([code, path.replace(/\d+/g, ''), params])

/**
 * `source`: the document as it is typed. `challenge`: the scenario that a learner has started from. Its own warnings
 * are left out, because they would look like clues.
 */
export function warningsIn(document: ScenarioDocument, words: Words, source = '', challenge?: ScenarioDocument) {
  const warnings = [...warningsOf(document)]
  for (const given of challenge ? warningsOf(challenge) : []) {
    const index = warnings.findIndex((warning) => identityOf(warning) === identityOf(given))
    if (index >= 0) warnings.splice(index, 1)
  }
  return describe(
    [...repeatedKeyWarnings(source), ...attributeFlagWarnings(parseOrUndefined(source)), ...warnings],
    words,
  )
}

export function challengeScenario({ lesson }: OpenPanels): ScenarioDocument | undefined {
  return lesson?.parts.some(({ goal }) => goal) ? lesson.scenario : undefined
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
  const { document } = currentBranch(app.store.getState())
  notify(app, warningsIn(document, words, '', challengeScenario(app.panels.getState())))
}

/** Warns of what only the text of a file shows: repeated keys, attribute strings, and the placeholders of a YAML template. */
export function notifyOfFileWarnings(app: App, words: Words, files: readonly ReadFile[]): void {
  const warnings = files.flatMap((file) => [
    ...repeatedKeysIn(file).map((one) => ({ ...one, path: `${file.name}: ${one.path}` })),
    ...(file.found.kind === 'scenario' ? attributeFlagWarnings(file.found.value) : []),
    ...(file.placeholders ?? []).map(({ text, line }): Warning => ({
      code: isTemplateLogic(text) ? 'templateLogic' : 'placeholder',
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
