/** `state`: prints the simulated master's answer to `GET /state` at a moment. */
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { RunWarnings } from '#model/warnings/run.ts'
import { stateAnswer } from '#sim/components/master/answers/state.ts'
import { startRun } from '#sim/simulate.ts'
import { onlyPositional, secondsOption, type Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { Progress } from '../progress.ts'
import { loadScenarioToRun, parseScenarioOrFail } from '../scenario.ts'
import { printWarnings } from '../warnings.ts'
import { print, type CliContext } from '../io.ts'

/** The trace is scanned for warnings in chunks and then discarded, because a large cluster has millions of records. */
const RECORDS_PER_CHUNK = 50_000

async function printState(args: Args, context: CliContext): Promise<number> {
  const { document } = await loadScenarioToRun(onlyPositional(args, 'SCENARIO', context), context)
  const at = secondsOption(args, 'at') ?? document.untilMs ?? DEFAULT_END_MS
  const scenario = parseScenarioOrFail({ ...document, untilMs: at })
  const run = startRun(scenario, {
    recordsSeries: false,
    bodies: false,
    strings: false,
  })
  const warnings = new RunWarnings(document)
  const progress = new Progress()
  for (let isRunning = true; isRunning;) {
    isRunning = run.advance({ records: run.records + RECORDS_PER_CHUNK })
    const chunk = run.takeChunk()
    warnings.addChunk(chunk)
    progress.showSimulation(run.records, chunk.at.at(-1) ?? at, at)
  }
  progress.clear()
  printWarnings(document, scenario, warnings.found)
  const answer = stateAnswer(run.view())
  if (!answer) throw new CliError(`no master leads at ${at / 1000} s: it would not answer`)
  await print(`${JSON.stringify(answer, null, 2)}\n`)
  return 0
}

export const STATE: Command = {
  purpose: 'prints the simulated master’s response to GET /state',
  values: 'SCENARIO',
  options: { at: { value: 'S', about: 'the moment, in seconds of virtual time; default: the end of the run' } },
  examples: [['state first-app --at 5', 'the JSON that a real master gives: agents, frameworks, tasks']],
  run: printState,
}
