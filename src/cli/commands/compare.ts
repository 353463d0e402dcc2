/** `compare`: compares a scenario's run with a recording of a real cluster. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withEnd } from '#model/scenario/edit.ts'
import { compareRecording, OTHER_SEEDS, recordingEnd } from '#verification/recordings/compare.ts'
import { simulate } from '#sim/simulate.ts'
import type { Args } from '../args.ts'
import type { Command } from '../command.ts'
import { Problem } from '../problem.ts'
import { givenScenario, parsedScenario } from '../scenario.ts'
import { print, readText, type CliContext } from '../world.ts'

/** Maximum number of printed differences; later ones mostly follow from the first. */
const SHOWN = 10

/** Maximum delay that a filter or a batch can have in the simulated run. */
const LATER_MS = 3000

/** Extends the run beyond the recording's end, so that slightly later messages are not reported as missing. */
function asLongAs(document: ScenarioDocument, recording: string): ScenarioDocument {
  const endMs = Math.ceil(recordingEnd(recording) ?? 0) + LATER_MS
  return { ...document, untilMs: Math.max(document.untilMs ?? 0, endMs) }
}

async function compare(args: Args, context: CliContext): Promise<number> {
  const [name, recording, ...rest] = args.values
  if (name === undefined || recording === undefined || rest.length > 0)
    throw new Problem('SCENARIO RECORDING: both are needed, and nothing else')
  const text = readText(context, recording)
  if (recordingEnd(text) === null) throw new Problem(`${recording}: this is not a recording of a cluster`)
  const { document } = await givenScenario(name, context)
  const whole = withEnd(asLongAs(document, text))
  const { seed } = parsedScenario(whole)
  const differences = differencesOf(whole, text)
  if (differences.length === 0) return printAlike()
  for (const other of OTHER_SEEDS)
    if (other !== seed && differencesOf({ ...whole, seed: other }, text).length === 0) return printAlike(other)
  for (const difference of differences.slice(0, SHOWN)) await print(`${difference}\n`)
  if (differences.length > SHOWN) await print(`… and ${differences.length - SHOWN} more\n`)
  return 1
}

function differencesOf(document: ScenarioDocument, recording: string): readonly string[] {
  const scenario = parsedScenario(document)
  return compareRecording(simulate(scenario).trace, scenario, recording)
}

async function printAlike(seed?: number): Promise<number> {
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
