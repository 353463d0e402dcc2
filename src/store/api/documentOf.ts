/**
 * Converts a program's input to a scenario: apps are placed into a DC/OS cluster, and dumps of a cluster are converted
 * directly.
 */
import '#model/errors/reporting.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { openScenarioInput, type Opener } from '../links/opening.ts'
import { markImported } from '../session/edits.ts'
import { currentBranch } from '../session/session.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { recognise, recogniseText } from '#model/import/recognise.ts'

/** Returns any other input unchanged; the scenario parser reports its errors. @internal */
export function documentOf(given: unknown): unknown {
  const found = typeof given === 'string' ? recogniseText(given) : recognise(given)
  const isImported = found.kind === 'apps' || found.kind === 'group' || found.kind === 'cluster' || 'pods' in found
  return isImported ? (scenarioFromFiles([{ name: 'document', found }])?.document ?? given) : given
}

/** Opens a program's input. It stays out of the address, unless it is a scenario without values that can hold secrets. */
export function openApiInput(opener: Opener, given: unknown): readonly ParseIssue[] {
  const document = documentOf(given)
  const issues = openScenarioInput(opener, document)
  if (issues.length > 0) return issues
  const { replaced } = redactForSharing(currentBranch(opener.writer.session).document)
  if (document !== given || replaced.length > 0) markImported(opener.writer)
  return []
}
