/** `logs`: tells how far each launch in real logs got, and why it stopped. */
import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import { LANGS, wordsFor } from '#content/locales/words.ts'
import { captionOf, logChapters, type SayLogs } from '#derive/logs/cases.ts'
import { readingSummary } from '#derive/logs/summary.ts'
import { type ReadLogs, readLogs } from '#model/logs/readLogs.ts'
import type { LogReport } from '#model/logs/report.ts'
import { type Args, choiceOption } from '../args.ts'
import { inputsOf, unreadLine } from '../namedFiles.ts'
import type { Command } from '../command.ts'
import { printNote, Problem } from '../problem.ts'
import { Progress } from '../progress.ts'
import { type CliContext, print } from '../world.ts'

function jsonOf({ files, tasks, cause, evidence }: LogReport): unknown {
  const states = tasks.map(({ id, updates, last, finding }) => [
    id,
    { states: updates.map(({ state }) => state), last, cause: finding?.cause ?? null },
  ])
  return {
    tasks: Object.fromEntries(states),
    cause,
    evidenceLines: evidence.flatMap(({ line }) => (line.file === 0 ? [line.line] : [])),
    evidence: evidence.map(({ line }) => ({ file: files[line.file]?.name, line: line.line })),
    files: files.map(({ name, lines, understood }) => ({ name, lines, understood })),
  }
}

function textOf(say: SayLogs, read: ReadLogs): string {
  const chapters = logChapters(say, read.report).map(({ title, remark, isTrouble, cases: [first] }) => {
    const { headline, sentences } = captionOf(say, read.report, first)
    const task = [first.task?.app ? first.task.id : '', remark].filter((part) => part !== '').join(' ')
    const details = [task, headline.startsWith(title) ? '' : headline, ...sentences].filter((line) => line !== '')
    return [isTrouble ? title : headline, ...details.filter((line) => isTrouble || line !== headline)].join('\n  ')
  })
  return [...(chapters.length > 0 ? chapters : [say('nothing')]), ...readingSummary(say, read)].join('\n')
}

async function printLogs(args: Args, place: CliContext): Promise<number> {
  if (args.values.length === 0) throw new Problem('FILE: it is missing')
  const format = choiceOption(args, 'format', ['text', 'json'], 'text')
  const say = wordsFor(choiceOption(args, 'lang', LANGS, 'en'), LOGS_TEXTS).t
  const progress = new Progress()
  const onProgress = (part: number): void => progress.show(() => `reading: ${Math.floor(part * 100)} %`)
  const read = await readLogs([...inputsOf(args.values, place)], onProgress).finally(() => progress.clear())
  const errors = read.unreadable.map(unreadLine)
  const hasLog = read.report.files.some(({ isLog }) => isLog)
  if (read.unreadable.some(({ isInside }) => !isInside)) throw new Problem(errors)
  if (!hasLog) throw new Problem([...errors, say('notLog', { name: args.values.join(', ') })])
  for (const line of [
    ...errors,
    ...(format === 'json'
      ? readingSummary(say, read)
          .slice(1)
          .map((line) => `note: ${line}`)
      : []),
  ])
    printNote(line)
  await print(`${format === 'json' ? JSON.stringify(jsonOf(read.report), null, 2) : textOf(say, read)}\n`)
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
