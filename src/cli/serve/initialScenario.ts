/** Loads the scenario that the server starts with, and builds the URL fragment that opens it in the page. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { encodeLink } from '#model/link/encode.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { deflate } from '../deflate.ts'
import { loadScenarioFiles, loadScenarioArg, parseScenarioOrFail } from '../scenario.ts'
import type { CliContext } from '../io.ts'

export interface InitialScenario {
  readonly document: ScenarioDocument
  /** Empty if no scenario was named, or if the document must stay out of the address. */
  readonly fragment: string
  /** Whether the page shows the live cluster at once, because the document is private or too large for an address. */
  readonly isLiveShown: boolean
}

function hasRunningTasks({ agents }: ScenarioDocument): boolean {
  return agents.some(({ tasks = [] }) => tasks.length > 0)
}

export async function loadInitialScenario(names: readonly string[], context: CliContext): Promise<InitialScenario> {
  const [name] = names
  if (name === undefined) return { document: DCOS_CLUSTER, fragment: '', isLiveShown: false }
  const { document, base, isImported } =
    names.length === 1 ? await loadScenarioArg(name, context) : await loadScenarioFiles(names, context)
  parseScenarioOrFail(document)
  // Keep real cluster data and secrets out of the URL. `base` is the built-in scenario that the document derives from.
  const isRealCluster = base === null && (isImported || hasRunningTasks(document))
  const isPrivate = isRealCluster || redactForSharing(document).replaced.length > 0
  const link = isPrivate ? null : await encodeLink({ document, base }, deflate)
  return { document, fragment: link?.ok ? link.value : '', isLiveShown: !link?.ok }
}
