/**
 * Submits the Marathon apps, groups and pods of imported files, to the open cluster or a new DC/OS cluster, and shows
 * the result. A file's `found` is its recognized content: `foreign` is a known format that is not an app, such as a log,
 * and `run` is a recorded trace. `App` is the page's context, not a Marathon app.
 */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import type { Words } from '#content/locales/words.ts'
import { withSubmits } from '#model/import/submits.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import type { ReadFile } from '#model/import/files.ts'
import type { Notes } from '#model/import/note.ts'
import type { App } from '#store/app.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { importPlanStore, type ImportPlan } from '#store/links/importPlan.ts'
import { markImported } from '#store/session/branches.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch, type Notice } from '#store/session/session.ts'
import { notifyOfWarnings } from './warnings.ts'
import { mayHaveApps, submitAll, prepareSubmissions, type ValidatedImport } from './submitting.ts'

const MAX_SEPARATE_NOTICES = 3

/** Shows a notice with a sentence that is already translated. */
export function showNotice(page: App, text: string, tone: Notice['tone'], button?: Notice['button']): void {
  page.intents.notify({ key: 'notice.import.said', params: { text }, tone, ...(button && { button }) })
}

/** Reports a file that is not an app, with its recognized type. */
function reportUnknownFile(page: App, words: Words, { name, found }: ReadFile): void {
  if (found.kind === 'foreign')
    showNotice(page, `${name}: ${words.with(IMPORT_TEXTS).t(`foreign.${found.what}`)}`, 'error')
  else if (found.kind === 'run') page.intents.notify({ key: 'notice.import.trace', params: { name }, tone: 'error' })
  else page.intents.notify({ key: 'notice.import.unknown', params: { name }, tone: 'error' })
}

/** Submits the files' apps, or reports that they have none. `notes` collects remarks for the caller's notice. */
export function openApps(page: App, words: Words, files: readonly ReadFile[], notes: Notes, inNewCluster: boolean) {
  for (const { name, found } of files) if (found.kind === 'apps' && found.apps.length === 0) notes.add('noApps', name)
  if (files.some(mayHaveApps)) return inNewCluster ? openInDcos(page, files) : submitToOpenCluster(page, words, files)
  if (files.length > MAX_SEPARATE_NOTICES) for (const { name } of files) notes.add('foreign', name)
  else for (const file of files) reportUnknownFile(page, words, file)
}

/** A notice's button that opens the apps in a DC/OS cluster. */
const dcosButton = (run: () => void) => ({ label: 'notice.import.dcos', run }) as const

function submitToOpenCluster(page: App, words: Words, files: readonly ReadFile[]): void {
  const marathon = currentBranch(page.store.getState()).scenario.frameworks.find(({ kind }) => kind === 'marathon')
  const openInNewCluster = (): void => openInDcos(page, files)
  const button = dcosButton(openInNewCluster)
  if (!marathon) return page.intents.notify({ key: 'notice.import.noMarathon', params: {}, tone: 'error', button })
  const submissions = prepareSubmissions(page.store.getState(), marathon.id, files)
  const { at } = page.store.getState().cursor
  markImported(page.opener.writer)
  if (!submitAll(page, words, marathon.id, submissions)) return
  notifyOfWarnings(page)
  showImportResult(page, submissions, { openInNewCluster, changedAtMs: at })
}

const NOTICES_WITH_DCOS_BUTTON: ReadonlySet<string> = new Set(['notice.import.submitted', 'notice.import.noMarathon'])

/** Opens a standard DC/OS cluster and submits the apps one after the other. */
function openInDcos(page: App, files: readonly ReadFile[]): void {
  // Apps are validated against the open cluster, so it is opened empty first, and then again with the valid apps.
  const issues = openScenarioInput(page.opener, DCOS_CLUSTER)
  if (issues.length > 0) return
  const submissions = prepareSubmissions(page.store.getState(), 'marathon', files)
  const submits = submissions.accepted.map(({ request }) => request)
  if (submits.length > 0) openScenarioInput(page.opener, withSubmits(DCOS_CLUSTER, submits))
  markImported(page.opener.writer)
  page.intents.setPlaying(submits.length > 0)
  for (const { n: noticeId, key } of page.store.getState().notices)
    if (NOTICES_WITH_DCOS_BUTTON.has(key)) page.intents.dismiss(noticeId)
  notifyOfWarnings(page)
  showImportResult(page, submissions, { openInNewCluster: null, changedAtMs: 0 })
}

/**
 * Shows the outcome of an import: a single refused app opens in a dialog; several apps, and updated ones, are listed in
 * the import's summary dialog (`plan`); a single new app in the open cluster gets a notice.
 */
function showImportResult(
  { intents, panels }: App,
  { accepted, refused, unknownFiles }: ValidatedImport,
  planOptions: Pick<ImportPlan, 'openInNewCluster' | 'changedAtMs'>,
): void {
  const changed = new Set(accepted.flatMap(({ ids, isUpdate }) => (isUpdate ? ids : [])))
  const apps = accepted.flatMap(({ ids }) => ids)
  importPlanStore.setState({ ...planOptions, apps, refused, unknownFiles, changed })
  const itemCount = apps.length + refused.length + unknownFiles.length
  const [refusedApp] = refused
  if (itemCount > 1 || changed.size > 0) openDialog(panels, 'plan')
  else if (refusedApp) {
    intents.setDraft('submit', refusedApp.text)
    openDialog(panels, 'submit')
  } else if (accepted.length === 1 && unknownFiles.length === 0 && planOptions.openInNewCluster) {
    const button = dcosButton(planOptions.openInNewCluster)
    intents.notify({ key: 'notice.import.submitted', params: { name: apps[0] ?? '/' }, tone: 'info', button })
  }
}
