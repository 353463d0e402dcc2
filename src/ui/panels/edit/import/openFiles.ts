/**
 * Opens dropped, pasted or selected files, in three steps:
 * 1. `openSources` (files) or `openText` (a paste) reads the input. A file's `found.kind` is its recognized type.
 * 2. `routeLogs` sends logs to the log viewer. A `post` is a mail or an issue that quotes an app and perhaps a log.
 * 3. `openFiles` opens the rest as a link, saved web page, lesson, scenario, cluster dump or apps, and reports what it
 *    skipped.
 */
import type { Words } from '#content/locales/words.ts'
import { isLessonText, playLessonFile } from '#features/lessons/store/lessonLink.ts'
import { isLogFile, isLogName } from '#features/logs/model/readLogs.ts'
import type { LogFileRef } from '#features/logs/model/request.ts'
import { openLogs } from '#features/logs/ui/openLogs.ts'
import { type ReadFile, type ReadFilesResult, readFiles, readPasted } from '#model/import/files.ts'
import { abbreviateNames, noteFiles, Notes } from '#model/import/note.ts'
import type { Source } from '#store/links/sources.ts'
import type { App } from '#store/app.ts'
import { openLink } from '#store/links/openLink.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { openApps, showNotice } from './openApps.ts'
import { openCluster, openDocument } from './openScenario.ts'
import { notifyOfFileWarnings } from './warnings.ts'

/** Limit for all files that are read, together. */
const MAX_MB = 64
/** Maximum number of file names in one sentence (note) of a notice. */
const MAX_NAMES = 20

/** `newCluster`: imported apps get a cluster of their own instead of joining the open one. */
export async function openSources(app: App, words: Words, sources: readonly Source[], newCluster = false) {
  const { lifetime } = app.store.getState()
  // `isInside`: the file was found in a folder or an archive, not chosen by itself.
  const isLog = await Promise.all(sources.map(async (source) => !source.isInside && (await isLogFile(source))))
  const documents = sources.filter((_, i) => !isLog[i])
  const input = await readFiles(documents, MAX_MB)
  if (lifetime.aborted) return // The user has opened another run while the files were read.
  // A log can also turn up among the skipped (`unneeded`) files of a folder or archive, or in a file that was read.
  const hasLog = isLog.includes(true) || input.unneeded.some(isLogName) || input.files.some(containsLog)
  // The log viewer gets all sources, and finds the logs in them itself.
  const logs = hasLog ? sources.map(({ name, isInside, blob }) => ({ name, isInside, blob })) : []
  routeLogs(app, words, input, logs, newCluster)
}

export async function openText(app: App, words: Words, text: string, newCluster = false): Promise<void> {
  const name = words.t('import.pasted')
  const input = await readPasted(name, text)
  const logs = input.files.some(containsLog) ? [{ name, isInside: false, blob: new Blob([text]) }] : []
  routeLogs(app, words, input, logs, newCluster)
}

const isLogOnly = ({ found }: ReadFile): boolean => found.kind === 'foreign' && found.what === 'log'
const containsLog = (file: ReadFile): boolean => isLogOnly(file) || Boolean(file.post?.log)

/** Logs alone are shown at once. Beside other files they are only offered in a notice, unless a post quotes them. */
function routeLogs(app: App, words: Words, input: ReadFilesResult, logs: readonly LogFileRef[], newCluster: boolean) {
  if (logs.length === 0) return openFiles(app, words, input, newCluster)
  const otherFiles = input.files.filter((file) => !isLogOnly(file))
  if (otherFiles.every(({ found }) => found.kind === 'unknown')) return openLogs(app, logs)
  openFiles(app, words, { ...input, files: otherFiles }, newCluster)
  if (input.files.some(({ post }) => post?.log)) return showLogOfPost(app, words, logs)
  const button = { label: 'notice.import.logs', run: () => openLogs(app, logs) } as const
  showNotice(app, words.with('logs').t('offer'), 'info', button)
}

/** The log tells what really happened, so it replaces the dialog about the post's app. A notice offers the way back. */
function showLogOfPost(app: App, words: Words, logs: readonly LogFileRef[]): void {
  const { dialog } = app.panels.getState()
  openLogs(app, logs)
  if (!dialog || dialog.name === 'logs') return
  const reopenDialog = (): void => openDialog(app.panels, dialog.name)
  showNotice(app, words.with('logs').t('postedApp'), 'warning', { label: 'notice.import.show', run: reopenDialog })
}

function openFiles(app: App, words: Words, input: ReadFilesResult, newCluster: boolean): void {
  const { files } = input
  // Dismiss the notices of the previous import, which would be taken for those of this one.
  for (const { n: noticeId, key } of app.store.getState().notices)
    if (key.startsWith('notice.import.')) app.intents.dismiss(noticeId)
  const notes = new Notes()
  const link = files.find(({ found }) => found.kind === 'link')
  const lesson = files.find(({ text }) => isLessonText(text))
  const scenario = files.find(({ found }) => found.kind === 'scenario')
  // A link, lesson or scenario is opened by itself; the other files are only listed in a notice.
  const standalone = link ?? lesson ?? scenario
  if (link?.found.kind === 'link')
    void openLink(app.opener, link.found.fragment, {
      restore: false,
      isPasted: true,
      isFromWebPage: link.found.isWebPage,
    })
  else if (lesson) void playLessonFile(app, lesson.text, lesson.name)
  else if (scenario) openDocument(app, words, scenario.name, scenario.text)
  else if (files.some(({ found }) => found.kind === 'cluster')) openCluster(app, words, files, notes)
  else if (files.length > 0) openApps(app, words, files, notes, newCluster)
  for (const file of files) if (standalone && file !== standalone) notes.add('besideScenario', file.name)
  reportImport(app, words, input, notes)
}

/** Shows one notice with all `notes` (remarks such as "these files were skipped"), and one for unreadable files. */
function reportImport(app: App, words: Words, input: ReadFilesResult, notes: Notes): void {
  const { files, unreadable } = input
  noteFiles(input, notes)
  notifyOfFileWarnings(app, words, files)
  const { maybe: translateOr, gap } = words.with('import')
  const allNotes = notes.all(MAX_NAMES)
  const isHarmless = files.length > 0 && allNotes.every(({ key }) => ['unneeded', 'posted', 'fragments'].includes(key))
  const noteTexts = allNotes.map(({ key, params }) => translateOr(`note.${key}`, params, key))
  // A note that ends with a list of names has no full stop, and would run into the next one.
  const asSentence = (text: string): string =>
    /[.。]$/.test(text) ? text : words.with('import').t('sentence', { text })
  if (noteTexts.length > 0) showNotice(app, noteTexts.map(asSentence).join(gap), isHarmless ? 'info' : 'warning')
  const errors = unreadable.map(({ name, reason }) => translateOr(`unread.${reason.why}`, { name, ...reason }, name))
  if (errors.length > 0) showNotice(app, abbreviateNames(errors, MAX_NAMES, gap), 'error')
}
