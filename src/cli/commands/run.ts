/**
 * `run`: simulates a scenario and prints one of two views of it. The format implies the view, except for diagrams:
 *
 *     text, jsonl                   the trace's records, printed chunk by chunk while the simulation runs
 *     summary, chapters, timeline   the Overview, which condenses the whole run into episodes (chapters)
 *     mermaid, plantuml             a sequence diagram of the records, or with `--view overview` of the Overview
 */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { assumedPortsText } from '#narration/text/assumedPorts.ts'
import { isTooLargeFor, MERMAID_MAX_TEXT_SIZE, PLANTUML_MAX_PX } from '#narration/text/diagramSize.ts'
import { sequenceDiagram } from '#narration/text/sequence.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { roleOf } from '#model/roles.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import type { Depth } from '#model/trace/records.ts'
import { TraceStore } from '#model/trace/store.ts'
import { RunWarnings } from '#model/warnings/run.ts'
import { LANGS } from '#content/locales/words.ts'
import { componentsOf, type Components } from '#facts/trace/components.ts'
import { JsonWriter } from '#narration/text/jsonWriter.ts'
import { recordDepth } from '#narration/text/recordDepth.ts'
import { TextLog } from '#narration/text/text.ts'
import { choiceOption, onlyPositional, secondsOption, integerOption, type Args } from '../args.ts'
import { streamTraceChunks } from '../chunks.ts'
import type { Command } from '../command.ts'
import { loadScenarioToRun, parseScenarioOrFail } from '../scenario.ts'
import { translatedLabels, type TranslatedLabels } from '../translatedLabels.ts'
import { type OverviewFormat, overviewText } from '../overviewText.ts'
import { CliError, printNote } from '../cliError.ts'
import { PendingChecks } from '../pendingChecks.ts'
import { Progress } from '../progress.ts'
import { printWarnings } from '../warnings.ts'
import { print, type CliContext } from '../io.ts'

function withOverrides(document: ScenarioDocument, args: Args): ScenarioDocument {
  const until = secondsOption(args, 'until')
  const seed = integerOption(args, 'seed', 0, null)
  return { ...document, ...(until === null ? {} : { untilMs: until }), ...(seed === null ? {} : { seed }) }
}

/** The level of detail that includes every record. */
const FULL_DEPTH = 3
const FORMATS = ['text', 'jsonl', 'summary', 'chapters', 'timeline', 'mermaid', 'plantuml'] as const

/** The format in which to print the Overview, or null if the records are wanted. */
function overviewFormatOf(args: Args, format: (typeof FORMATS)[number]): OverviewFormat | null {
  const needsOverview = format === 'summary' || format === 'chapters' || format === 'timeline'
  const view = choiceOption(args, 'view', ['records', 'overview'], needsOverview ? 'overview' : 'records')
  if (view === 'records' && needsOverview) throw new CliError(`--view: --format ${format} prints the Overview`)
  if (view === 'records') return null
  if (format === 'text' || format === 'jsonl')
    throw new CliError('--view: the Overview needs --format summary, chapters, timeline, mermaid or plantuml')
  if (args.options.has('depth')) throw new CliError('--depth: the Overview has no depths')
  return format
}

async function printRun(args: Args, context: CliContext): Promise<number> {
  const given = await loadScenarioToRun(onlyPositional(args, 'SCENARIO', context), context)
  const format = choiceOption(args, 'format', FORMATS, 'text')
  const overviewFormat = overviewFormatOf(args, format)
  const depth = Number(choiceOption(args, 'depth', ['1', '2', '3'], '3')) as Depth
  const lang = choiceOption(args, 'lang', LANGS, 'en')
  const labels = args.options.has('lang') ? await translatedLabels(lang) : null
  const scenario = parseScenarioOrFail(withOverrides(given.document, args))
  const runWarnings = new RunWarnings(given.document)
  const run = streamTraceChunks(scenario, {
    recordsSeries: overviewFormat !== null, // Only the Overview reads time series, such as an app's instance counts.
    bodies: format !== 'text', // The text log does not show the bodies of messages.
    strings: false, // The simulator needs to keep its string table only if the run is to be resumed.
  })
  const pendingChecks = new PendingChecks()
  // A scenario's author has chosen its end, while the default one may surprise.
  const hasDefaultEnd = scenario.untilMs === null
  const progress = new Progress()
  const chunks = withReader(run, progress, (chunk) => {
    runWarnings.addChunk(chunk)
    if (hasDefaultEnd) pendingChecks.addChunk(chunk)
    if (overviewFormat) progress.showSimulation(chunk.first, chunk.at.at(-1) ?? 0, scenario.untilMs ?? DEFAULT_END_MS)
    // Records that are printed to the terminal show the progress themselves.
    else if (!process.stdout.isTTY) progress.show(() => `${chunk.first} records`)
  })
  const display = { depth, components: componentsOf(scenario) }
  if (overviewFormat) {
    const overview = await overviewText(overviewFormat, await collectTrace(chunks), scenario, lang, progress)
    progress.clear()
    await printWithSizeHint(overview, format, 'an earlier --until')
  } else if (format === 'text') await printText(chunks, display, labels)
  else if (format === 'jsonl') await printJson(chunks, display)
  else if (format === 'mermaid' || format === 'plantuml') {
    // With `--lang`, messages are named as in the DC/OS documentation's figure of a launch, in that language.
    const translated = labels && ({ dialect: 'figure', words: labels.words, laneName: labels.laneName } as const)
    const diagram = sequenceDiagram(format, await collectTrace(chunks), { ...display, ...translated })
    await printWithSizeHint(diagram, format, 'a lower --depth')
  }
  printWarnings(given.document, scenario, runWarnings.found)
  const portsNote = format === 'summary' && assumedPortsText(wordsFor(lang, 'chapters'), scenario)
  if (portsNote) printNote(portsNote)
  const pendingCheck = pendingChecks.note(DEFAULT_END_MS)
  if (pendingCheck) printNote(`note: ${pendingCheck}`)
  return 0
}

type Chunks = ReturnType<typeof streamTraceChunks>

/** Passes each chunk on after `read` has seen it, and clears the progress after the last. */
async function* withReader(chunks: Chunks, progress: Progress, read: (chunk: TraceChunk) => void): Chunks {
  for await (const chunk of chunks) {
    read(chunk)
    yield chunk
  }
  progress.clear()
}

interface DisplayOptions {
  readonly depth: Depth
  readonly components: Components
}

async function printText(chunks: Chunks, display: DisplayOptions, labels: TranslatedLabels | null): Promise<void> {
  const log = new TextLog({ ...display, ordinals: true, ...(labels ? { stepText: labels.step } : {}) })
  for await (const chunk of chunks) for (const block of log.add(chunk)) await print(block)
  for (const block of log.end()) await print(block)
}

async function printJson(chunks: Chunks, { depth, components }: DisplayOptions): Promise<void> {
  const trace = new TraceStore()
  const writer = new JsonWriter(trace)
  const { out } = writer // A byte buffer, which is printed and reused after each chunk.
  const agents = new Set(components.agents)
  // The depth of a record depends on the kinds of components involved: master, agent, executor and so on.
  const componentKindOf = (id: string) => roleOf(id, (agent) => agents.has(agent))
  for await (const chunk of chunks) {
    trace.append(chunk)
    for (let i = chunk.first; i < trace.count; i += 1) {
      if (depth === FULL_DEPTH || recordDepth(trace, i, componentKindOf) <= depth) writer.line(chunk, i)
    }
    await print(out.bytes.subarray(0, out.used))
    out.used = 0
    trace.forgetBodies()
  }
}

async function collectTrace(chunks: Chunks): Promise<TraceStore> {
  const trace = new TraceStore()
  for await (const chunk of chunks) trace.append(chunk)
  return trace
}

/** Prints the text. If it is a diagram too large for Mermaid or PlantUML, also suggests an option that shortens it. */
async function printWithSizeHint(text: string, format: string, optionHint: string): Promise<void> {
  await print(text)
  if (format === 'mermaid' && isTooLargeFor(format, text))
    console.error(
      `${text.length} characters: Mermaid draws at most ${MERMAID_MAX_TEXT_SIZE}, unless maxTextSize is raised; ${optionHint} is shorter`,
    )
  if (format === 'plantuml' && isTooLargeFor(format, text))
    console.error(
      `PlantUML may cut this diagram off: its PNGs end at ${PLANTUML_MAX_PX} pixels. Use plantuml -tsvg, a higher PLANTUML_LIMIT_SIZE, or ${optionHint}`,
    )
}

export const RUN: Command = {
  purpose: 'runs a scenario and prints its trace, or a summary of it',
  values: 'SCENARIO',
  options: {
    until: {
      value: 'S',
      about: 'seconds of virtual time; default: the end of the scenario, or else 60 or a link’s later moment',
    },
    seed: { value: 'N', about: 'replaces the seed of the scenario' },
    depth: {
      value: '1|2|3',
      about:
        '1: the twelve arrows of the DC/OS figure and state changes, 2: also inside the programs, 3: everything (default)',
    },
    format: {
      value: FORMATS.join('|'),
      about:
        'default: text, one line per record; summary: what happened, for people; chapters: the same as JSON; timeline: tasks and outages over time, as JSON',
    },
    view: { value: 'records|overview', about: 'what mermaid and plantuml draw; default: records' },
    lang: { value: LANGS.join('|'), about: 'the Overview, or the labels of the DC/OS figure, in this language' },
  },
  examples: [
    ['run docker-app --format summary', 'what happened, in a few sentences'],
    ['run first-app --depth 1', 'how an app is launched, in twelve steps'],
    ['run my.json --format jsonl', 'one JSON object per line, for programs'],
  ],
  run: printRun,
}
