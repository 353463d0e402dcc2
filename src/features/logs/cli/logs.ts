/** `logs`: tells how far each launch in real logs got, and why it stopped. */
import { escapeControls } from '#base/controls.ts'
import { type Args, choiceOption } from '#cli/args.ts'
import { printNote, CliError } from '#cli/cliError.ts'
import type { Command } from '#cli/command.ts'
import { type CliContext, print } from '#cli/io.ts'
import { openInputFiles, unreadFileError } from '#cli/namedFiles.ts'
import { Progress } from '#cli/progress.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { LANGS } from '#content/locales/words.ts'
import {
  buildLogCaption,
  type LogChapter,
  logChapters,
  mainChapter,
  type SayLogs,
} from '#features/logs/narration/cases.ts'
import {
  describePostedDocuments,
  readingSummary,
  logSideNotes,
  unexplainedSummary,
} from '#features/logs/narration/summary.ts'
import { type ReadLogsResult, readLogs } from '#features/logs/model/readLogs.ts'
import type { LogLine, LogReport } from '#features/logs/model/report.ts'

function reportJson({ files, tasks, cause, evidence, unexplained }: LogReport): unknown {
  const position = ({ line }: { readonly line: LogLine }) => ({ file: files[line.file]?.name, line: line.line })
  const states = tasks.map(({ id, updates, lastState, finding }) => [
    id,
    { states: updates.map(({ state }) => state), last: lastState, cause: finding?.cause ?? null },
  ])
  return {
    tasks: Object.fromEntries(states),
    cause,
    evidenceLines: evidence.flatMap(({ line }) => (line.file === 0 ? [line.line] : [])), // First file only.
    evidence: evidence.map(position),
    unexplained: unexplained.map(position),
    files: files.map(({ name, lines, understood }) => ({ name, lines, understood })),
  }
}

/**
 * Formats a chapter (a group of launches with the same outcome) with the details of its first launch. For a failure:
 *
 *     /shop: CAUSE                              the chapter's title
 *       shop.0a1b2c3d-…                         the task, and a remark on how many are like it
 *       The launch stopped at step 8: CAUSE.    the caption's headline, unless it only repeats the title
 *       agent.log, line 2: “…”                  the caption's sentences
 *
 * Without a failure, the headline says more than the title, and takes its place.
 */
function chapterText(say: SayLogs, report: LogReport, { title, remark, isTrouble, cases }: LogChapter): string {
  const { headline, sentences } = buildLogCaption(say, report, cases[0])
  const { task } = cases[0]
  // The heading already has the id of a task that belongs to no app.
  const taskLine = task?.app ? `${task.id} ${remark}`.trim() : remark
  const header = isTrouble ? [title, taskLine, headline.startsWith(title) ? '' : headline] : [headline, taskLine]
  return [...header, ...sentences].filter((line) => line !== '').join('\n  ')
}

/** The report as text. The chapter of the main failure comes first. */
function reportText(say: SayLogs, result: ReadLogsResult): string {
  const { report } = result
  const chapters = logChapters(say, report)
  const main = report.cause === null ? undefined : mainChapter(chapters)
  const mainFirst = chapters.toSorted((a, b) => Number(b === main) - Number(a === main))
  const texts = mainFirst.map((chapter) => chapterText(say, report, chapter))
  const errors = unexplainedSummary(say, report)
  // Error lines that no chapter explains go directly before or after the first chapter.
  if (errors) texts.splice(errors.isFirst ? 0 : 1, 0, [errors.headline, ...errors.quotes].join('\n  '))
  const lines = [
    ...(texts.length > 0 ? texts : [say('nothing')]),
    ...logSideNotes(say, report),
    ...readingSummary(say, result),
  ]
  return lines.flatMap((text) => text.split('\n').map(escapeControls)).join('\n')
}

/** Error lines for input that is not a log, with a summary of what it contains instead. */
function notALogError(say: SayLogs, result: ReadLogsResult, name: string): readonly string[] {
  const errors = unexplainedSummary(say, result.report)
  return [
    say('notLog', { name }),
    ...(errors ? [errors.headline, ...errors.quotes] : []),
    ...describePostedDocuments(say, result),
  ]
}

async function printLogs(args: Args, context: CliContext): Promise<number> {
  if (args.values.length === 0) throw new CliError('FILE: it is missing')
  const format = choiceOption(args, 'format', ['text', 'json'], 'text')
  const say = wordsFor(choiceOption(args, 'lang', LANGS, 'en'), 'logs').t
  const progress = new Progress()
  const onProgress = (part: number): void => progress.show(() => `reading: ${Math.floor(part * 100)} %`)
  const result = await readLogs([...openInputFiles(args.values, context)], onProgress).finally(() => progress.clear())
  const errors = result.unreadable.map(unreadFileError)
  const hasLog = result.report.files.some(({ isLog }) => isLog)
  // An unreadable file is fatal if the user named it, but not if it was found inside a folder or an archive.
  if (result.unreadable.some(({ isInside }) => !isInside)) throw new CliError(errors)
  if (!hasLog) throw new CliError([...errors, ...notALogError(say, result, args.values.join(', '))])
  for (const line of errors) printNote(line)
  // The summary's first line has the line counts, which the JSON already contains.
  if (format === 'json') for (const line of readingSummary(say, result).slice(1)) printNote(`note: ${line}`)
  await print(`${format === 'json' ? JSON.stringify(reportJson(result.report), null, 2) : reportText(say, result)}\n`)
  return 0
}

export const LOGS: Command = {
  purpose: 'reads logs of a real cluster, and tells how far each launch got and why it stopped',
  values: 'FILE…',
  options: {
    format: { value: 'F', about: 'text (default) or json' },
    lang: { value: 'L', about: 'language of the sentences: en (default) or zh' },
  },
  examples: [
    ['logs master.log agent.log.gz', 'each task on the twelve steps, with the line that states its failure'],
    ['logs bundle.zip --format json', 'the states of each task, the main cause and its lines'],
  ],
  run: printLogs,
}
