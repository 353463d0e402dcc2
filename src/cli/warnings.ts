/** Prints the warnings about a scenario and its run on standard error. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { mergeWarnings } from '#model/warnings/run.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import type { Warning } from '#model/warnings/warning.ts'
import { printNote } from './cliError.ts'

/** Limit for each kind of warning; further ones are only counted. Refused apps are all named. */
const MAX_PRINTED = 20

/**
 * `document` is as the user wrote it; `scenario` may have another end, from an option such as `--until`. Actions that
 * such an option cuts off cause no warning.
 */
export function printWarnings(document: ScenarioDocument, scenario: Scenario, ofRun: readonly Warning[] = []): void {
  const endMs = Math.max(document.untilMs ?? DEFAULT_END_MS, scenario.untilMs ?? 0)
  const text = warningText(wordsFor('en', 'warnings'))
  const counts = new Map<string, number>()
  let omitted = 0
  for (const warning of mergeWarnings(scenarioWarnings(document, scenario, endMs), ofRun)) {
    const { code, path } = warning
    const count = (counts.get(code) ?? 0) + 1
    counts.set(code, count)
    if (count > MAX_PRINTED && code !== 'appRefused') omitted += 1
    else printNote(code === 'didNothing' ? `note: ${text(warning)}` : `warning: ${path}: ${text(warning)}`)
  }
  if (omitted > 0) printNote(`note: ${omitted} more warnings of these kinds`)
}
