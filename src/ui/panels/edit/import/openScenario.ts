/** Opens an imported scenario file, or the dump of a real cluster as a scenario. */
import type { Words } from '#content/locales/words.ts'
import type { Notes } from '#model/import/note.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import type { RecognisedFile } from '#model/import/recognise.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { markImported } from '#store/session/branches.ts'
import { currentBranch } from '#store/session/session.ts'
import { notifyOfWarnings } from './warnings.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'

/** Opens the scenario of a file, and reports it or its errors. Returns whether it is valid. */
export function openDocument(app: App, words: Words, name: string, source: string | ScenarioDocument): boolean {
  const isOpened = openScenarioInput(app.opener, source, (details) =>
    app.intents.notify({ key: 'notice.import.errors', params: { name }, tone: 'error', details }),
  )
  if (!isOpened) return false
  markImported(app.opener.writer)
  const { document } = currentBranch(app.store.getState())
  const title = titleOf(document, app.store.getState().lang) || name
  app.intents.notify({ key: 'notice.import.opened', params: { name: title }, tone: 'info' })
  notifyOfWarnings(app, words)
  return true
}

/** Virtual ms after which agents and frameworks have registered with the new master, with all running tasks. */
const SETTLED_MS = 5000

/** Moves the cursor to a time at which a dumped cluster is running, instead of showing how it starts. */
async function seekOnceSimulated({ opener, intents }: App, atMs: number): Promise<void> {
  const branch = await waitForRecords(opener.writer, { atMs }, { endsOnSeek: true })
  if (branch) intents.seek({ ordinal: branch.trace.ordinalAt(atMs), at: atMs })
}

export function openCluster(app: App, words: Words, files: readonly RecognisedFile[], notes: Notes): void {
  const merged = scenarioFromFiles(files, notes)
  if (merged && openDocument(app, words, files[0]?.name ?? '', merged.document)) void seekOnceSimulated(app, SETTLED_MS)
}
