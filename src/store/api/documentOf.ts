/** Opens the argument of `window.mesoscope.load`: a scenario, Marathon apps or pods, or a dump of a real cluster. */
import { openScenarioInput, type Opener } from '../links/opening.ts'
import { markImported } from '../session/branches.ts'
import type { OnRefused } from '../session/refusal.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { recognise, recogniseText } from '#model/import/recognise.ts'
import { plainDataError } from '#model/scenario/plain.ts'

/** Builds a scenario from apps, pods or a dump. Other input is left for the scenario parser to check. */
export function documentOf(given: unknown): unknown {
  const found = typeof given === 'string' ? recogniseText(given) : recognise(given)
  if (found.kind === 'group' && plainDataError(found.group)) return given
  const isImported = found.kind === 'apps' || found.kind === 'group' || found.kind === 'cluster' || 'pods' in found
  return isImported ? (scenarioFromFiles([{ name: 'document', found }])?.document ?? given) : given
}

/** Input that was converted is marked as imported, which keeps it out of the page's URL. */
export function openApiInput(opener: Opener, given: unknown, onRefused: OnRefused): void {
  const document = documentOf(given)
  if (openScenarioInput(opener, document, onRefused) && document !== given) markImported(opener.writer)
}
