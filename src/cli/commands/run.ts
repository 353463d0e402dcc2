/** `run`: prints the trace of a scenario as text, JSON lines, Mermaid or PlantUML. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { roleOf } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { TraceStore } from '#model/trace/store.ts'
import { RunWarnings } from '#model/warnings/run.ts'
import { LANGS } from '#content/locales/words.ts'
import { castOf, type Cast } from '#derive/diagram/lanes.ts'
import { JsonWriter } from '#derive/text/jsonWriter.ts'
import { mermaid, MERMAID_DRAWS } from '#derive/text/mermaid.ts'
import { plantuml } from '#derive/text/plantuml.ts'
import { recordDepth } from '#derive/text/recordDepth.ts'
import { TextLog } from '#derive/text/text.ts'
import { choiceOption, oneValue, secondsOption, wholeOption, type Args } from '../args.ts'
import { chunksOf } from '../chunks.ts'
import type { Command } from '../command.ts'
import { DEFAULT_END_MS } from '../runChunks.ts'
import { givenScenario, parsedScenario } from '../scenario.ts'
import { speechOf, type Speech } from '../speech.ts'
import { Progress } from '../progress.ts'
import { printWarnings } from '../warnings.ts'
import { print, type Place } from '../world.ts'

/** The document with an end; the default is one minute. */
export function withEnd(document: ScenarioDocument): ScenarioDocument {
  return { ...document, untilMs: document.untilMs ?? DEFAULT_END_MS }
}

function optionsIn(document: ScenarioDocument, args: Args): ScenarioDocument {
  const until = secondsOption(args, 'until')
  const seed = wholeOption(args, 'seed', 0, null)
  return { ...document, ...(until === null ? {} : { untilMs: until }), ...(seed === null ? {} : { seed }) }
}

async function printRun(args: Args, place: Place): Promise<number> {
  const given = await givenScenario(oneValue(args, 'SCENARIO'), place)
  const format = choiceOption(args, 'format', ['text', 'jsonl', 'mermaid', 'plantuml'], 'text')
  const depth = Number(choiceOption(args, 'depth', ['1', '2', '3'], '3')) as Depth
  const speech = args.options.has('lang') ? await speechOf(choiceOption(args, 'lang', LANGS, 'en')) : null
  const scenario = parsedScenario(optionsIn(given.document, args))
  const refused = new RunWarnings(given.document)
  const run = chunksOf(scenario, { timelines: false, bodies: format !== 'text', strings: false })
  const chunks = counted(run, refused)
  const shown = { depth, cast: castOf(scenario) }
  if (format === 'text') await printText(chunks, shown, speech)
  else if (format === 'jsonl') await printJson(chunks, shown)
  else await printFigure(chunks, format === 'mermaid' ? mermaid : plantuml, shown, speech)
  printWarnings(given.document, scenario, refused.found)
  return 0
}

type Chunks = ReturnType<typeof chunksOf>

/** Passes chunks on. If the trace is written to a file or a pipe, the terminal shows the number of records. */
async function* counted(chunks: Chunks, refused: RunWarnings): Chunks {
  const progress = new Progress()
  for await (const chunk of chunks) {
    refused.addChunk(chunk)
    if (!process.stdout.isTTY) progress.show(() => `${chunk.first} records`)
    yield chunk
  }
  progress.clear()
}

interface Shown {
  readonly depth: Depth
  readonly cast: Cast
}

async function printText(chunks: Chunks, shown: Shown, speech: Speech | null): Promise<void> {
  const log = new TextLog({ ...shown, ordinals: true, ...(speech ? { stepText: speech.step } : {}) })
  for await (const chunk of chunks) for (const block of log.add(chunk)) await print(block)
  for (const block of log.end()) await print(block)
}

async function printJson(chunks: Chunks, { depth, cast }: Shown): Promise<void> {
  const trace = new TraceStore()
  const writer = new JsonWriter(trace)
  const { out } = writer
  const agents = new Set(cast.agents)
  const role = (id: string) => roleOf(id, (agent) => agents.has(agent))
  for await (const chunk of chunks) {
    trace.append(chunk)
    for (let i = chunk.first; i < trace.count; i += 1) {
      if (depth === 3 || recordDepth(trace, i, role) <= depth) writer.line(chunk, i)
    }
    await print(out.bytes.subarray(0, out.used))
    out.used = 0
    trace.forgetBodies()
  }
}

type Draw = typeof mermaid & typeof plantuml

async function printFigure(chunks: Chunks, draw: Draw, shown: Shown, speech: Speech | null): Promise<void> {
  const trace = new TraceStore()
  for await (const chunk of chunks) trace.append(chunk)
  const spoken = speech ? ({ dialect: 'figure', words: speech.words, laneName: speech.laneName } as const) : {}
  const text = draw(trace, { ...shown, ...spoken })
  await print(text)
  if (draw === mermaid && text.length > MERMAID_DRAWS)
    console.error(
      `${text.length} characters: Mermaid draws at most ${MERMAID_DRAWS}, unless maxTextSize is raised; a lower --depth is shorter`,
    )
}

export const RUN: Command = {
  purpose: 'runs a scenario and prints its trace',
  values: 'SCENARIO',
  options: {
    until: { value: 'S', about: 'seconds of virtual time; default: the end of the scenario, or 60' },
    seed: { value: 'N', about: 'replaces the seed of the scenario' },
    depth: {
      value: '1|2|3',
      about:
        '1: the twelve arrows of the DC/OS figure and state changes, 2: also inside the programs, 3: everything (default)',
    },
    format: { value: 'text|jsonl|mermaid|plantuml', about: 'default: text, one line per record' },
    lang: { value: LANGS.join('|'), about: 'labels of the DC/OS figure in this language' },
  },
  examples: [
    ['run first-app --depth 1', 'how an app is launched, in twelve steps'],
    ['run my.json --format jsonl', 'one JSON object per line, for programs'],
  ],
  run: printRun,
}
