/** `compare`: compares a scenario's run with a recording of a real cluster. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withEnd } from '#model/scenario/edit.ts'
import { compareRecording, OTHER_SEEDS, recordingEnd } from '#verification/recordings/compare.ts'
import { simulate } from '#sim/simulate.ts'
import type { Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { loadScenarioArg, parseScenarioOrFail } from '../scenario.ts'
import { print, readText, type CliContext } from '../io.ts'

/** Maximum number of printed differences; later ones mostly follow from the first. */
const MAX_DIFFERENCES = 10

/** Maximum delay that a filter or a batch can have in the simulated run. */
const END_MARGIN_MS = 3000

/** Extends the run beyond the recording's end, so that slightly later messages are not reported as missing. */
function extendPastRecording(document: ScenarioDocument, recording: string): ScenarioDocument {
  const endMs = Math.ceil(recordingEnd(recording) ?? 0) + END_MARGIN_MS
  return { ...document, untilMs: Math.max(document.untilMs ?? 0, endMs) }
}

async function compare(args: Args, context: CliContext): Promise<number> {
  const [name, recording, ...rest] = args.values
  if (name === undefined || recording === undefined || rest.length > 0)
    throw new CliError('SCENARIO RECORDING: both are needed, and nothing else')
  const text = readText(context, recording)
  if (recordingEnd(text) === null) throw new CliError(`${recording}: this is not a recording of a cluster`)
  const { document } = await loadScenarioArg(name, context)
  const extended = withEnd(extendPastRecording(document, text))
  const { seed } = parseScenarioOrFail(extended)
  const differences = differencesOf(extended, text)
  if (differences.length === 0) return printMatch()
  for (const other of OTHER_SEEDS)
    if (other !== seed && differencesOf({ ...extended, seed: other }, text).length === 0) return printMatch(other)
  for (const difference of differences.slice(0, MAX_DIFFERENCES)) await print(`${difference}\n`)
  if (differences.length > MAX_DIFFERENCES) await print(`… and ${differences.length - MAX_DIFFERENCES} more\n`)
  return 1
}

function differencesOf(document: ScenarioDocument, recording: string): readonly string[] {
  const scenario = parseScenarioOrFail(document)
  return compareRecording(simulate(scenario).trace, scenario, recording)
}

async function printMatch(seed?: number): Promise<number> {
  await print(seed === undefined ? 'told alike\n' : `told alike\nwith seed ${seed}\n`)
  return 0
}

export const COMPARE: Command = {
  purpose: 'prints the first differences between the run of a scenario and a recording of a real cluster',
  values: 'SCENARIO RECORDING',
  options: {},
  examples: [['compare decline-then-launch recording.jsonl', '`told alike`, or up to ten differences']],
  fails: 'the two differ',
  run: compare,
}
