/**
 * Builds a scenario from files that are not scenarios: dumps of a real cluster's state, and Marathon app definitions.
 * Apps without a dump are submitted to a default DC/OS cluster.
 */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import { logChapters, mainChapter } from '#features/logs/narration/cases.ts'
import { LogCollector } from '#features/logs/model/collector.ts'
import { adviceForDeviations } from '#model/import/advice.ts'
import { lineNumberAt } from '#model/import/places.ts'
import { isTemplateLogic } from '#model/import/placeholders.ts'
import { attributeFlagWarnings } from '#model/warnings/attributes.ts'
import { repeatedKeysIn } from '#model/warnings/repeatedKeys.ts'
import type { ReadFile, ReadFilesResult } from '#model/import/files.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import type { RecognisedFile } from '#model/import/recognise.ts'
import { noteFiles, Notes } from '#model/import/note.ts'
import type { YamlPlaceholder } from '#model/import/yaml.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { unreadFileError } from './namedFiles.ts'
import { printNote, CliError } from './cliError.ts'

const { t: say, maybe: sayOrFallback } = wordsFor('en', 'import')

const MAX_HINTS = 20

export function placeholderHint(name: string, { text, line }: YamlPlaceholder): string {
  return say(isTemplateLogic(text) ? 'unread.templateLogic' : 'unread.template', { name, line, placeholder: text })
}

/** Names the placeholders, comments and stray commas that keep a file from being plain JSON or YAML. */
export function syntaxHints({ name, text, found, sourceLineAt, placeholders }: ReadFile): readonly string[] {
  if (placeholders) return placeholders.slice(0, MAX_HINTS).map((one) => placeholderHint(name, one))
  const hints = found.kind === 'notJson' ? adviceForDeviations(found.deviations).slice(0, MAX_HINTS) : []
  return hints.map(({ offset, hint: { key, params } }) => {
    const line = sourceLineAt?.(offset) ?? lineNumberAt(text, offset)
    return `${name}:${line}: ${sayOrFallback(`advice.${key}`, params, key)}`
  })
}

export function printRepeatedKeys(files: readonly ReadFile[]): void {
  for (const file of files)
    for (const warning of repeatedKeysIn(file))
      printNote(
        `${file.name}:${warning.params['line']}: warning: ${warning.path}: ${warningText(wordsFor('en', 'warnings'))(warning)}`,
      )
}

function printAttributeChanges({ found }: ReadFile): void {
  for (const warning of found.kind === 'scenario' ? attributeFlagWarnings(found.value) : [])
    printNote(`warning: ${warning.path}: ${warningText(wordsFor('en', 'warnings'))(warning)}`)
}

/** Error text for a file that contains no scenario, app or cluster. */
function unusableFileError({ name, found }: RecognisedFile): string {
  switch (found.kind) {
    case 'foreign':
      return `${name}: ${say(`foreign.${found.what}`)}`
    case 'notJson':
      return `${name}: ${found.fault}`
    case 'run':
      return `${name}: this is a run; bring the scenario that it came from`
    case 'apps':
    case 'group':
      return say('note.noApps', { names: name })
    case 'cluster':
      return say('note.noState', { names: name })
    default:
      return `${name}: neither a response from Mesos or Marathon, nor an app, nor a scenario`
  }
}

/** If the file is a post (prose with pasted JSON or logs) that contains a log, prints a one-line summary of the log. */
function printPostedLog({ name, post }: ReadFile): void {
  if (!post?.log) return
  const collector = new LogCollector()
  collector.addFile(name).end(post.log)
  const sayLogs = wordsFor('en', 'logs').t
  const title = mainChapter(logChapters(sayLogs, collector.report()))?.title
  printNote(`${name} also has a log${title ? ` (${title})` : ''}. \`mesoscope logs ${name}\` tells more.`)
}

/** Prints remarks on an import: the given `notes`, what was taken from posts, and which files were not needed. */
export function printImportNotes(read: ReadFilesResult, notes = new Notes()): void {
  const { files } = read
  printRepeatedKeys(files)
  noteFiles(read, notes)
  for (const { key, params } of notes.all()) printNote(sayOrFallback(`note.${key}`, params, key))
  const uniqueByName = new Map(files.map((file) => [file.name, file]))
  for (const file of uniqueByName.values()) printPostedLog(file)
}

/** A scenario or a link is opened alone; this reports the other given files as ignored. */
export function printIgnoredFiles(read: ReadFilesResult, opened: ReadFile): void {
  if (opened.placeholders) for (const hint of syntaxHints(opened)) printNote(hint)
  printAttributeChanges(opened)
  const notes = new Notes()
  for (const file of read.files) if (file !== opened) notes.add('besideScenario', file.name)
  for (const file of read.unreadable) printNote(unreadFileError(file))
  printImportNotes(read, notes)
}

/** Creates the document from apps and dumps; notes on omitted parts are printed to standard error. */
export function importDocument(read: ReadFilesResult): ScenarioDocument {
  const { files, unreadable } = read
  // A cluster that lacks a part of its archive would give wrong answers.
  const isIncomplete = unreadable.some(({ reason }) => reason.why === 'checksum' || reason.why === 'password')
  const imported = isIncomplete ? null : scenarioFromFiles(files)
  if (!imported) {
    printImportNotes(read)
    const unusable = isIncomplete ? [] : files.flatMap((file) => [unusableFileError(file), ...syntaxHints(file)])
    const lines = [...unreadable.map(unreadFileError), ...unusable]
    throw new CliError(lines.length === 0 ? 'no file to read' : lines)
  }
  for (const file of unreadable) printNote(unreadFileError(file))
  printImportNotes(read, imported.notes)
  for (const hint of files.flatMap(syntaxHints)) printNote(hint)
  return imported.document
}
