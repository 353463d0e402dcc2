/**
 * Submits the Marathon apps, groups and pods of imported files, to the open cluster or a new DC/OS cluster, and shows
 * the result in a notice (a toast) or a dialog. The type `App` is the page's context, not a Marathon app.
 */
import type { Words } from '#content/locales/words.ts'
import { assumedPortsText } from '#narration/text/assumedPorts.ts'
import { appsInGroup } from '#model/import/apps.ts'
import { podsOf, withSubmits } from '#model/import/submits.ts'
import { BCS_CLUSTER, DCOS_CLUSTER } from '#model/import/dcos.ts'
import { processIdOf } from '#model/bcs/processIds.ts'
import { processesIn, withProcesses } from '#model/import/processes.ts'
import type { ReadFile } from '#model/import/files.ts'
import type { Notes } from '#model/import/note.ts'
import type { App } from '#store/app.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { importPlanStore, type ImportPlan } from '#store/links/importPlan.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { markImported } from '#store/session/branches.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch, type Notice } from '#store/session/session.ts'
import { reportRefusal } from '../../../acting/perform.ts'
import { replaceFullDraft } from '../../act/submit/newAppDrafts.ts'
import { notifyOfWarnings } from './warnings.ts'
import {
  asUpdateIfAppExists,
  mayHaveApps,
  nameOfSubmission,
  submitAll,
  prepareSubmissions,
  type ValidatedImport,
} from './submitting.ts'

const MAX_SEPARATE_NOTICES = 3

/** Shows a notice with a sentence that is already translated. */
export function showNotice(page: App, text: string, tone: Notice['tone'], button?: Notice['button']): void {
  page.intents.notify({ key: 'notice.import.said', params: { text }, tone, ...(button && { button }) })
}

/** Says what was `found` in a file instead of apps: a `foreign` format such as Docker Compose, or a recorded `run`. */
function reportUnknownFile(page: App, words: Words, { name, found }: ReadFile): void {
  if (found.kind === 'foreign') showNotice(page, `${name}: ${words.with('import').t(`foreign.${found.what}`)}`, 'error')
  else if (found.kind === 'run') page.intents.notify({ key: 'notice.import.trace', params: { name }, tone: 'error' })
  else page.intents.notify({ key: 'notice.import.unknown', params: { name }, tone: 'error' })
}

function isEmptyList({ found }: ReadFile): boolean {
  if (found.kind === 'group') return appsInGroup(found.group).length + podsOf(found).length === 0
  return found.kind === 'apps' && found.apps.length === 0
}

/** Submits the files' apps, or reports that they have none. The caller shows all `notes` together in one notice. */
export function openApps(page: App, words: Words, given: readonly ReadFile[], notes: Notes, inNewCluster: boolean) {
  const files = inNewCluster ? given : given.map((file) => asUpdateIfAppExists(sessionForAction(page), file))
  for (const { name } of files.filter(isEmptyList)) notes.add('noApps', name)
  if (files.some(mayHaveApps))
    return inNewCluster ? openInDcos(page, words, files, notes) : submitToOpenCluster(page, words, files, notes)
  for (const file of files) {
    if (files.length <= MAX_SEPARATE_NOTICES) reportUnknownFile(page, words, file)
    else notes.add('foreign', file.name)
  }
}

/** A notice's button that opens the apps in a DC/OS cluster. */
const dcosButton = (run: () => void) => ({ label: 'notice.import.dcos', run }) as const

const needsMarathon = (file: ReadFile): boolean => mayHaveApps(file) && file.found.kind !== 'processes'

function submitToOpenCluster(page: App, words: Words, files: readonly ReadFile[], notes: Notes): void {
  const { frameworks } = currentBranch(page.store.getState()).scenario
  if (processesIn(files).length > 0 && !frameworks.some(({ kind }) => kind === 'bcs'))
    return openInDcos(page, words, files, notes)
  const [marathon, otherMarathon] = frameworks.filter(({ kind }) => kind === 'marathon')
  const openInNewCluster = (): void => openInDcos(page, words, files)
  const button = dcosButton(openInNewCluster)
  if (!marathon && files.some(needsMarathon))
    return page.intents.notify({ key: 'notice.import.noMarathon', params: {}, tone: 'error', button })
  const submissions = prepareSubmissions(sessionForAction(page), marathon?.id ?? '', files, notes)
  markImported(page.opener.writer) // Imported apps may be private, and this mark keeps them out of the URL.
  submitAll(page, words, marathon?.id ?? '', submissions, ({ actions, atMs }) => {
    notifyOfWarnings(page, words)
    if (marathon && otherMarathon && submissions.accepted.length > 0)
      page.intents.notify({ key: 'notice.import.firstMarathon', params: { name: marathon.id }, tone: 'warning' })
    showImportResult(page, submissions, { openInNewCluster, changedAtMs: atMs - 1 })
    // The list of imported apps shows refusals itself.
    const isListed = page.panels.getState().dialog?.name === 'plan'
    if (actions.length > 0 && !isListed) void reportRefusal(page, words, actions, atMs)
  })
}

const NOTICES_WITH_DCOS_BUTTON: ReadonlySet<string> = new Set(['notice.import.submitted', 'notice.import.noMarathon'])

/** Opens a standard DC/OS cluster and submits the apps one after the other. */
function openInDcos(page: App, words: Words, files: readonly ReadFile[], notes?: Notes): void {
  // Apps are validated against the open cluster, so it is opened empty first, and then again with the valid apps.
  openScenarioInput(page.opener, DCOS_CLUSTER)
  const submissions = prepareSubmissions(page.store.getState(), 'marathon', files, notes)
  const submits = submissions.accepted.map(({ request }) => request)
  const hasWork = submits.length + submissions.processes.length > 0
  const cluster = files.some(needsMarathon) ? withSubmits(DCOS_CLUSTER, submits) : BCS_CLUSTER
  if (hasWork && !openScenarioInput(page.opener, withProcesses(cluster, submissions.processes))) return
  markImported(page.opener.writer)
  const lastMs = currentBranch(page.store.getState()).scenario.actions.at(-1)?.atMs
  if (hasWork && lastMs !== undefined) playToOutcome(page, { atMs: lastMs })
  else page.intents.setPlaying(false)
  // Notices that offer to open a DC/OS cluster are now out of date.
  for (const { n: noticeId, key } of page.store.getState().notices)
    if (NOTICES_WITH_DCOS_BUTTON.has(key)) page.intents.dismiss(noticeId)
  const portsNote = assumedPortsText(words, currentBranch(page.store.getState()).scenario)
  if (portsNote) showNotice(page, portsNote, 'info')
  notifyOfWarnings(page, words)
  showImportResult(page, submissions, { openInNewCluster: null, changedAtMs: 0 })
}

/** `openInNewCluster` is offered to the user as a button. It is null if the apps are in a new cluster already. */
function showImportResult(
  page: App,
  { accepted, refused, processes, unknownFiles }: ValidatedImport,
  { openInNewCluster, changedAtMs }: Pick<ImportPlan, 'openInNewCluster' | 'changedAtMs'>,
): void {
  const { intents, panels, store } = page
  const { scenario } = currentBranch(store.getState())
  const bcs = scenario.frameworks.find(({ kind }) => kind === 'bcs')?.id ?? ''
  const apps = [
    ...accepted.flatMap(({ ids }) => ids),
    ...processes.flatMap((one) => processIdOf(scenario, bcs, one) ?? []),
  ]
  const updatedApps = new Set(accepted.flatMap(({ ids, isUpdate }) => (isUpdate ? ids : [])))
  // The dialog `plan` reads this store, and lists what became of each app and file.
  importPlanStore.setState({
    openInNewCluster,
    changedAtMs,
    apps,
    refused,
    correctedId: null,
    unknownFiles,
    changed: updatedApps,
  })
  const hasSeveralResults = apps.length + refused.length + unknownFiles.length > 1
  if (hasSeveralResults || updatedApps.size > 0) return openDialog(panels, 'plan')

  const [refusedApp] = refused
  if (refusedApp) {
    // The user can correct the app in the Submit dialog.
    replaceFullDraft(page, refusedApp.text)
    return openDialog(panels, 'submit')
  }
  if (openInNewCluster && accepted[0] && accepted.length === 1 && unknownFiles.length === 0) {
    const name = nameOfSubmission(accepted[0])
    const button = dcosButton(openInNewCluster)
    intents.notify({ key: 'notice.import.submitted', params: { name }, tone: 'info', button })
  }
}
