/**
 * Opens dropped, pasted or selected files, in three steps:
 * 1. `openSources` (files) or `openText` (a paste) reads the input. A file's `found.kind` is its recognized type.
 * 2. `openWithLogs` sends logs to the log viewer.
 * 3. `openFiles` opens the rest as a link, lesson, scenario, cluster dump or apps, and reports what it skipped.
 */
import '#model/errors/reporting.ts' // Loads the texts of the parser's errors.
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import type { Words } from '#content/locales/words.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import type { RecognisedFile } from '#model/import/recognise.ts'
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
import { openScenarioInput, waitForSession } from '#store/links/opening.ts'
import { openLink } from '#store/links/openLink.ts'
import { markImported } from '#store/session/edits.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { openLogs } from '../../explain/logs/openLogs.ts'
import { openApps, showNotice } from './openApps.ts'
import { notifyOfWarnings } from './warnings.ts'

/** Limit for all files that are read, together. */
const MAX_MB = 64
/** Maximum number of file names in one sentence (note) of a notice. */
const MAX_NAMES = 20
const MAX_LINK_LENGTH = 200_000

/** `alone`: the user has not opened anything yet, so imported apps get a cluster of their own. */
export async function openSources(app: App, words: Words, sources: readonly Source[], alone = false): Promise<void> {
  // `isInside`: the file was found in a folder or an archive, not chosen by itself.
  const isLog = await Promise.all(sources.map(async (one) => !one.isInside && (await isLogFile(one))))
  const documents = sources.filter((_, k) => !isLog[k])
  const read = await readFiles(documents, MAX_MB)
  // A log can also turn up among the skipped (`unneeded`) files of a folder or archive, or in a file that was read.
  const hasLog = isLog.includes(true) || read.unneeded.some(isLogName) || read.files.some(containsLog)
  // The log viewer gets all sources, and finds the logs in them itself.
  const logs = hasLog ? sources.map(({ name, isInside, blob }) => ({ name, isInside, blob })) : []
  openWithLogs(app, words, read, logs, alone)
}

const isLogOnly = ({ found }: ReadFile): boolean => found.kind === 'foreign' && found.what === 'log'
const containsLog = (file: ReadFile): boolean => isLogOnly(file) || Boolean(file.post?.log)

/** Shows the logs at once or offers them in a notice. A `post` is prose that quotes an app and perhaps a log. */
function openWithLogs(app: App, words: Words, read: ReadFiles, logs: readonly LogFileRef[], alone: boolean): void {
  if (logs.length === 0) return openFiles(app, words, read, alone)
  const showLogs = (): void => openLogs(app, logs)
  if (read.files.every((file) => file.found.kind === 'unknown' || isLogOnly(file))) return showLogs()
  openFiles(app, words, { ...read, files: read.files.filter((file) => !isLogOnly(file)) }, alone)
  const { t } = words.with(LOGS_TEXTS)
  if (!read.files.some(({ post }) => post?.log))
    return showNotice(app, t('offer'), 'info', { label: 'notice.import.logs', run: showLogs })
  // `openFiles` may have opened a dialog about the post's app. The log tells what really happened, so it replaces that
  // dialog, and a notice leads back to it.
  const { dialog } = app.panels.getState()
  showLogs()
  if (dialog && dialog.name !== 'logs')
    showNotice(app, t('postedApp'), 'warning', {
      label: 'notice.import.show',
      run: () => openDialog(app.panels, dialog.name),
    })
}

export async function openText(app: App, words: Words, text: string, alone = false): Promise<void> {
  const fragment = fragmentOfBareLink(text)
  if (fragment !== null) return void openLink(app.opener, fragment, { restore: false })
  const name = words.t('import.pasted')
  const read = await readPasted(name, text)
  const logs = read.files.some(containsLog) ? [{ name, isInside: false, blob: new Blob([text]) }] : []
  openWithLogs(app, words, read, logs, alone)
}

function openFiles(app: App, words: Words, read: ReadFiles, alone: boolean): void {
  const { files } = read
  // The notices of the previous import would be taken for those of this one.
  for (const { n, key } of app.store.getState().notices) if (key.startsWith('notice.import.')) app.intents.dismiss(n)
  const notes = new Notes()
  const link = files.find(({ text }) => text.length < MAX_LINK_LENGTH && fragmentOfBareLink(text) !== null)
  const lesson = files.find(({ text }) => isLessonText(text))
  const scenario = files.find(({ found }) => found.kind === 'scenario')
  // A link, lesson or scenario is opened by itself; the other files are only listed in a notice.
  const standalone = link ?? lesson ?? scenario
  if (link) void openLink(app.opener, fragmentOfBareLink(link.text) ?? '', { restore: false })
  else if (lesson) void playLessonFile(app, lesson.text, lesson.name)
  else if (scenario) openDocument(app, scenario.name, scenario.text)
  else if (files.some(({ found }) => found.kind === 'cluster')) openCluster(app, files, notes)
  else if (files.length > 0) openApps(app, words, files, notes, alone)
  for (const file of standalone ? files : []) if (file !== standalone) notes.add('besideScenario', file.name)
  reportImport(app, words, read, notes)
}

/** Shows one notice with all `notes` (remarks such as "these files were skipped"), and one for unreadable files. */
function reportImport(app: App, words: Words, { files, unreadable, unneeded }: ReadFiles, notes: Notes): void {
  for (const name of unneeded) notes.add('unneeded', name)
  notePosts(files, notes)
  const { maybe, gap } = words.with(IMPORT_TEXTS)
  const allNotes = notes.all(MAX_NAMES)
  const isHarmless = files.length > 0 && allNotes.every(({ key }) => key === 'unneeded' || key === 'posted')
  const noteTexts = allNotes.map(({ key, params }) => maybe(`note.${key}`, params, key))
  if (noteTexts.length > 0) showNotice(app, noteTexts.join(gap), isHarmless ? 'info' : 'warning')
  const errors = unreadable.map(({ name, reason }) => maybe(`unread.${reason.why}`, { name, ...reason }, name))
  if (errors.length > 0) showNotice(app, joinWithLimit(errors, gap), 'error')
}

function joinWithLimit(sentences: readonly string[], gap: string): string {
  const more = sentences.length > MAX_NAMES ? [`… (+${sentences.length - MAX_NAMES})`] : []
  return [...sentences.slice(0, MAX_NAMES), ...more].join(gap)
}

/** Opens the scenario of a file, and reports it or its errors. Returns whether it is valid. */
function openDocument(app: App, name: string, source: string | ScenarioDocument): boolean {
  const errors = openScenarioInput(app.opener, source)
  if (errors.length > 0) {
    app.intents.notify({ key: 'notice.import.errors', params: { name }, tone: 'error', details: errors })
    return false
  }
  markImported(app.opener.writer)
  const { document } = currentBranch(app.store.getState())
  const title = titleOf(document, app.store.getState().lang) || name
  app.intents.notify({ key: 'notice.import.opened', params: { name: title }, tone: 'info' })
  notifyOfWarnings(app)
  return true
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
  opener.writer.lookAhead.simulateUpTo(0) // Lets the worker simulate ahead of the cursor without a limit in virtual time.
  await waitForSession(opener.writer, isSimulated)
  const { current: currentNow, cursor } = store.getState()
  const hasUserMovedOn = currentNow !== current || cursor.ordinal >= 0
  if (hasUserMovedOn) return
  const ordinal = currentBranch(store.getState()).trace.ordinalAt(atMs)
  intents.seek({ ordinal, at: atMs })
}

function openCluster(app: App, files: readonly RecognisedFile[], notes: Notes): void {
  const merged = scenarioFromFiles(files, notes)
  if (merged && openDocument(app, files[0]?.name ?? '', merged.document)) void seekOnceSimulated(app, SETTLED_MS)
}
