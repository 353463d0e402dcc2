/** `compare`: compares a scenario's run with a recording of a real cluster. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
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

async function compare(args: Args, context: CliContext): Promise<number> {
  const [name, recording, ...rest] = args.values
  if (name === undefined || recording === undefined || rest.length > 0)
    throw new CliError('SCENARIO RECORDING: both are needed, and nothing else')
  const text = readText(context, recording)
  const endMs = recordingEnd(text)
  if (endMs === null) throw new CliError(`${recording}: this is not a recording of a cluster`)
  const { document } = await loadScenarioArg(name, context)
  // Extends the run beyond the recording's end, so that slightly later messages are not reported as missing.
  const extended = { ...document, untilMs: Math.max(document.untilMs ?? 0, Math.ceil(endMs) + END_MARGIN_MS) }
  const { seed } = parseScenarioOrFail(extended)
  const differences = differencesOf(extended, text)
  const matches = (other: number) => other !== seed && differencesOf({ ...extended, seed: other }, text).length === 0
  const matchingSeed = differences.length === 0 ? seed : OTHER_SEEDS.find(matches)
  if (matchingSeed !== undefined) {
    await print(matchingSeed === seed ? 'told alike\n' : `told alike\nwith seed ${matchingSeed}\n`)
    return 0
  }
  for (const difference of differences.slice(0, MAX_DIFFERENCES)) await print(`${difference}\n`)
  if (differences.length > MAX_DIFFERENCES) await print(`… and ${differences.length - MAX_DIFFERENCES} more\n`)
  return 1
}

function differencesOf(document: ScenarioDocument, recording: string): readonly string[] {
  const scenario = parseScenarioOrFail(document)
  return compareRecording(simulate(scenario).trace, scenario, recording)
}

export const COMPARE: Command = {
  purpose: 'prints the first differences between the run of a scenario and a recording of a real cluster',
  values: 'SCENARIO RECORDING',
  options: {},
  examples: [['compare decline-then-launch recording.jsonl', '`told alike`, or up to ten differences']],
  fails: 'the two differ',
  run: compare,
}
