/**
 * Opens dropped, pasted or selected files: logs, links, lessons, scenarios, cluster dumps or Marathon apps. A file's
 * `found.kind` is its recognized type. Notices report unknown files, and refused apps open in a dialog to be corrected.
 */
import '#model/errors/reporting.ts'
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import type { Words } from '#content/locales/words.ts'
import { scenarioFromFiles, type RecognisedFile, submitsOf, withSubmits } from '#model/import/gather.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { type ReadFile, type ReadFiles, readFiles, readPasted } from '#model/import/files.ts'
import { Notes, notePosts } from '#model/import/note.ts'
import { isLogFile, isLogName } from '#model/logs/readLogs.ts'
import type { LogFileRef } from '#model/logs/request.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Source } from '#store/links/sources.ts'
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { isLessonText, playLessonFile } from '#store/links/lessonLink.ts'
import { fragmentOfBareLink } from '#model/link/linkText.ts'
import { openScenarioInput, openLink, waitForSession } from '#store/links/opening.ts'
import { importPlanStore, type ImportPlan, type UnknownFile } from '#store/links/importPlan.ts'
import { markImported } from '#store/session/edits.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch, type Notice } from '#store/session/session.ts'
import { openLogs } from '../../explain/logs/openLogs.ts'
import { notifyOfWarnings } from './warnings.ts'
import { submitAll, prepareSubmissions, type Submissions } from './submitting.ts'

/** `alone`: the user has not opened anything yet, so imported apps get a cluster of their own. */
export interface OpenFilesOptions {
  readonly alone: boolean
}

/** Limit for all files that are read, together. */
const MAX_MB = 64
/** Maximum number of file names in one sentence (note) of a notice. */
const MAX_NAMES = 20
const MAX_SEPARATE_NOTICES = 3
const MAX_LINK_LENGTH = 200_000

export async function openSources(
  app: App,
  words: Words,
  sources: readonly Source[],
  options: OpenFilesOptions,
): Promise<void> {
  // `isInside`: the file was found in a folder or an archive, not chosen by itself.
  const isLog = await Promise.all(sources.map(async (one) => !one.isInside && (await isLogFile(one))))
  const others = sources.filter((_, k) => !isLog[k])
  const read = await readFiles(others, MAX_MB)
  const files = sources.map(({ name, isInside, blob }) => ({ name, isInside, blob }))
  const hasLog = isLog.includes(true) || read.unneeded.some(isLogName) || read.files.some(containsLog)
  openWithLogs(app, words, read, { ...options, logs: hasLog ? files : [] })
}

const isLogOnly = ({ found }: ReadFile): boolean => found.kind === 'foreign' && found.what === 'log'
const containsLog = (file: ReadFile): boolean => isLogOnly(file) || Boolean(file.post?.log)

/** Shows the logs at once or offers them in a notice. A `post` is prose that quotes an app and perhaps a log. */
function openWithLogs(
  app: App,
  words: Words,
  read: ReadFiles,
  { logs, ...options }: OpenFilesOptions & { readonly logs: readonly LogFileRef[] },
): void {
  if (logs.length === 0) return openFiles(app, words, read, options)
  const run = (): void => openLogs(app, logs)
  if (read.files.every((file) => file.found.kind === 'unknown' || isLogOnly(file))) return run()
  openFiles(app, words, { ...read, files: read.files.filter((file) => !isLogOnly(file)) }, options)
  const { t } = words.with(LOGS_TEXTS)
  const offer = (text: string, tone: 'info' | 'warning', act: NonNullable<Notice['act']>): void =>
    app.intents.notify({ key: 'notice.import.said', params: { text }, tone, act })
  if (!read.files.some(({ post }) => post?.log)) return offer(t('offer'), 'info', { label: 'notice.import.logs', run })
  // The log of a post tells what really happened to its app, so it comes before any dialog about the app.
  const { dialog } = app.panels.getState()
  run()
  if (dialog && dialog.name !== 'logs')
    offer(t('postedApp'), 'warning', { label: 'notice.import.show', run: () => openDialog(app.panels, dialog.name) })
}

export async function openText(app: App, words: Words, text: string, options: OpenFilesOptions): Promise<void> {
  const fragment = fragmentOfBareLink(text)
  if (fragment !== null) return void openLink(app.opener, fragment, { restore: false })
  const name = words.t('import.pasted')
  const read = await readPasted(name, text)
  const logs = read.files.some(containsLog) ? [{ name, isInside: false, blob: new Blob([text]) }] : []
  openWithLogs(app, words, read, { ...options, logs })
}

function openFiles(
  app: App,
  words: Words,
  { files, unreadable, unneeded }: ReadFiles,
  options: OpenFilesOptions,
): void {
  // The notices of the previous import would be taken for those of this one.
  for (const { n, key } of app.store.getState().notices) if (key.startsWith('notice.import.')) app.intents.dismiss(n)
  const notes = new Notes()
  const link = files.find(({ text }) => text.length < MAX_LINK_LENGTH && fragmentOfBareLink(text) !== null)
  const lesson = files.find(({ text }) => isLessonText(text))
  // A link, lesson or scenario is opened by itself; the other files are only listed in a notice.
  const standalone = link ?? lesson ?? files.find(({ found }) => found.kind === 'scenario')
  if (link) void openLink(app.opener, fragmentOfBareLink(link.text) ?? '', { restore: false })
  else if (lesson) void playLessonFile(app, lesson.text, lesson.name)
  else if (standalone) openDocument(app, standalone.name, standalone.text)
  else if (files.some(({ found }) => found.kind === 'cluster')) openCluster(app, files, notes)
  else if (files.length > 0) openApps(app, words, files, { ...options, notes })
  for (const file of standalone ? files : []) if (file !== standalone) notes.add('besideScenario', file.name)
  for (const name of unneeded) notes.add('unneeded', name)
  notePosts(files, notes)
  const { maybe, gap } = words.with(IMPORT_TEXTS)
  const allNotes = notes.all(MAX_NAMES)
  const isHarmless = files.length > 0 && allNotes.every(({ key }) => key === 'unneeded' || key === 'posted')
  const remarks = allNotes.map(({ key, params }) => maybe(`note.${key}`, params, key))
  if (remarks.length > 0) showNotice(app, remarks.join(gap), isHarmless ? 'info' : 'warning')
  const errors = unreadable.map(({ name, reason }) => maybe(`unread.${reason.why}`, { name, ...reason }, name))
  if (errors.length > 0) showNotice(app, joinWithLimit(errors, gap), 'error')
}

function joinWithLimit(sentences: readonly string[], gap: string): string {
  const more = sentences.length > MAX_NAMES ? [`… (+${sentences.length - MAX_NAMES})`] : []
  return [...sentences.slice(0, MAX_NAMES), ...more].join(gap)
}

/** Opens the scenario of a file, and reports it or its errors. Returns whether it is valid. */
function openDocument(app: App, name: string, source: string | ScenarioDocument): boolean {
  const details = openScenarioInput(app.opener, source)
  if (details.length > 0) {
    app.intents.notify({ key: 'notice.import.errors', params: { name }, tone: 'error', details })
    return false
  }
  markImported(app.opener.writer)
  const { document } = currentBranch(app.store.getState())
  const title = titleOf(document, app.store.getState().lang) || name
  app.intents.notify({ key: 'notice.import.opened', params: { name: title }, tone: 'info' })
  notifyOfWarnings(app)
  return true
}

/** Shows a notice with a sentence that is already translated. */
function showNotice(app: App, text: string, tone: 'info' | 'warning' | 'error'): void {
  app.intents.notify({ key: 'notice.import.said', params: { text }, tone })
}

/** Virtual ms after which agents and frameworks have registered with the new master, with all running tasks. */
const SETTLED_MS = 5000

/** Moves the cursor to a time at which a dumped cluster is running, instead of showing how it starts. */
async function seekOnceSimulated({ opener, intents, store }: App, atMs: number): Promise<void> {
  const { current } = store.getState()
  const isSimulated = (): boolean => {
    const branch = store.getState().branches[current]
    return !branch || branch.halted !== null || branch.simulatedUntilMs >= atMs
  }
  opener.writer.simulateUpTo(0)
  await waitForSession(opener.writer, isSimulated)
  const { current: now, cursor } = store.getState()
  if (now !== current || cursor.ordinal >= 0) return
  const ordinal = currentBranch(store.getState()).trace.ordinalAt(atMs)
  intents.seek({ ordinal, at: atMs })
}

function openCluster(app: App, files: readonly RecognisedFile[], notes: Notes): void {
  const all = scenarioFromFiles(files, notes)
  if (all && openDocument(app, files[0]?.name ?? '', all.document)) void seekOnceSimulated(app, SETTLED_MS)
}

/** Reports a file that is not an app, with its recognized type. */
function reportUnknownFile(app: App, { say, lang }: Words, { name, found }: ReadFile): void {
  if (found.kind === 'foreign')
    showNotice(app, `${name}: ${say(IMPORT_TEXTS[lang][`foreign.${found.what}`], {})}`, 'error')
  else if (found.kind === 'run') app.intents.notify({ key: 'notice.import.trace', params: { name }, tone: 'error' })
  else app.intents.notify({ key: 'notice.import.unknown', params: { name }, tone: 'error' })
}

function hasApps({ found }: ReadFile): boolean {
  return ['apps', 'group', 'notJson'].includes(found.kind) || 'pods' in found
}

function unknownFile({ name, found }: ReadFile): UnknownFile {
  return { name, what: found.kind === 'foreign' ? found.what : found.kind === 'run' ? 'run' : 'unknown' }
}

function openApps(
  app: App,
  words: Words,
  files: readonly ReadFile[],
  { alone, notes }: OpenFilesOptions & { readonly notes: Notes },
): void {
  // Only for its notes about empty lists: the apps are checked one by one below.
  submitsOf(files, notes)
  const others = files.filter((file) => !hasApps(file))
  const apps = files.filter(hasApps)
  if (apps.length === 0) {
    if (others.length > MAX_SEPARATE_NOTICES) for (const { name } of others) notes.add('foreign', name)
    else for (const file of others) reportUnknownFile(app, words, file)
    return
  }
  const unknownFiles = others.map(unknownFile)
  const marathon = currentBranch(app.store.getState()).scenario.frameworks.find(({ kind }) => kind === 'marathon')
  if (alone) return openInDcos(app, apps, unknownFiles)
  const act = { label: 'notice.import.dcos', run: () => openInDcos(app, apps, unknownFiles) } as const
  if (!marathon) return app.intents.notify({ key: 'notice.import.noMarathon', params: {}, tone: 'error', act })
  const submissions = prepareSubmissions(app.store.getState(), marathon.id, apps)
  const { at } = app.store.getState().cursor
  markImported(app.opener.writer)
  if (!submitAll(app, words, marathon.id, submissions)) return
  notifyOfWarnings(app)
  showImportResult(app, submissions, { openInNewCluster: act.run, changedAtMs: at, unknownFiles })
  const [only] = submissions.all
  // Only a single new app gets a notice. `showImportResult` lists updated or several apps in a dialog (Plan.tsx).
  const itemCount = submissions.all.length + submissions.refused.length + unknownFiles.length
  if (itemCount === 1 && only && only.ids.length <= 1 && !only.isChange)
    app.intents.notify({ key: 'notice.import.submitted', params: { name: only.ids[0] ?? '/' }, tone: 'info', act })
}

const NOTICES_WITH_DCOS_BUTTON: ReadonlySet<string> = new Set(['notice.import.submitted', 'notice.import.noMarathon'])

/** Opens a standard DC/OS cluster and submits the apps one after the other. */
function openInDcos(app: App, files: readonly ReadFile[], unknownFiles: readonly UnknownFile[]): void {
  if (openScenarioInput(app.opener, DCOS_CLUSTER).length > 0) return
  const submissions = prepareSubmissions(app.store.getState(), 'marathon', files)
  const submits = submissions.all.map(({ submit }) => submit)
  if (submits.length > 0) openScenarioInput(app.opener, withSubmits(DCOS_CLUSTER, submits))
  markImported(app.opener.writer)
  app.intents.setPlaying(submits.length > 0)
  for (const { n, key } of app.store.getState().notices) if (NOTICES_WITH_DCOS_BUTTON.has(key)) app.intents.dismiss(n)
  notifyOfWarnings(app)
  showImportResult(app, submissions, { openInNewCluster: null, changedAtMs: 0, unknownFiles })
}

/**
 * Shows the outcome of an import: a single refused app opens in a dialog; several apps, and updated ones, are listed in
 * the import's summary dialog (`plan`).
 */
function showImportResult(
  { intents, panels }: App,
  { all, refused }: Submissions,
  rest: Pick<ImportPlan, 'openInNewCluster' | 'changedAtMs' | 'unknownFiles'>,
): void {
  const changed = new Set(all.flatMap(({ ids, isChange }) => (isChange ? ids : [])))
  const apps = all.flatMap(({ ids }) => ids)
  importPlanStore.setState({ ...rest, apps, refused, changed })
  const count = apps.length + refused.length + rest.unknownFiles.length
  const [first] = refused
  if (count > 1 || changed.size > 0) openDialog(panels, 'plan')
  else if (first) {
    intents.setDraft('submit', first.text)
    openDialog(panels, 'submit')
  }
}
