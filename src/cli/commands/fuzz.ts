/**
 * `fuzz`: runs random clusters with random faults; prints how often each message and action occurred, and a failure
 * as a shrunk scenario with its link.
 */
import { encodeLink } from '#model/link/encode.ts'
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { ACTION_NAMES } from '#model/actions/actions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { addToCoverage, fuzzRun, makeCoverage, replayFailure } from '#verification/fuzz/fuzz.ts'
import { isRare, coverageGaps, UNREACHED } from '#verification/fuzz/coverage.ts'
import { shrink } from '#analysis/shrink/shrink.ts'
import { rejectPositionals, integerOption, type Args } from '../args.ts'
import { deflate } from '../deflate.ts'
import type { Command } from '../command.ts'
import { Progress } from '../progress.ts'
import { print } from '../io.ts'

/** Remark on a message or action in the coverage table: why the fuzzer never produces it, or that it was rare. */
function remark(name: string, count: number, runs: number): string {
  const why = UNREACHED[name]
  if (why !== undefined) return `  left out: ${why}`
  return isRare(count, runs) ? '  rare' : ''
}

function coverageTable(title: string, names: readonly string[], counts: ReadonlyMap<string, number>, runs: number) {
  const width = Math.max(...names.map((name) => name.length))
  const rows = [...new Set(names)]
    .map((name) => ({ name, count: counts.get(name) ?? 0 }))
    .sort((a, b) => b.count - a.count)
    .map(({ name, count }) => `  ${name.padEnd(width)}  ${String(count).padStart(6)}${remark(name, count, runs)}\n`)
  return `\n${title}, in how many of ${runs} runs\n${rows.join('')}`
}

const MAX_FAILURES = 3
const MESSAGES = MESSAGE_ENTRIES.map(({ name }) => name)

/** Prints the smallest scenario that still fails in the same way. `failure` has the form `kind: details`. */
async function printShrunkFailure(seed: number, document: ScenarioDocument, failure: string): Promise<void> {
  const kind = failure.split(':')[0] as string
  const small = shrink(document, (smaller) => replayFailure(smaller)?.startsWith(kind) ?? false)
  const link = await encodeLink({ document: small }, deflate)
  await print(`\nFAIL seed ${seed}: ${failure}\n${printScenario(small, 2)}\n${link.ok ? link.value : ''}\n`)
}

async function fuzz(args: Args): Promise<number> {
  rejectPositionals(args)
  const runs = integerOption(args, 'runs', /* min */ 1, /* default */ 100)
  const first = integerOption(args, 'seed', /* min */ 0, /* default */ 1)
  const coverage = makeCoverage()
  const progress = new Progress()
  // The first Ctrl+C or TERM ends the runs, so that their coverage is still printed; the second ends the program.
  let isInterrupted = false
  const interrupt = (): void => void (isInterrupted = true)
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
  let failures = 0
  for (let seed = first; seed < first + runs && failures < MAX_FAILURES && !isInterrupted; seed += 1) {
    const { document, trace, failure } = fuzzRun(seed)
    addToCoverage(coverage, trace)
    progress.show(() => `${coverage.runs} of ${runs} runs, ${failures} broke an invariant`)
    await new Promise((resume) => setImmediate(resume)) // Lets the signal handlers run.
    if (failure === null) continue
    failures += 1
    progress.clear()
    await printShrunkFailure(seed, document, failure)
  }
  progress.clear()
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
  if (isInterrupted) await print(`cut off after ${coverage.runs} of ${runs} runs\n`)
  await print(coverageTable('messages', MESSAGES, coverage.messages, coverage.runs))
  await print(coverageTable('actions', ACTION_NAMES, coverage.actions, coverage.runs))
  const gaps = coverageGaps(coverage, MESSAGES, ACTION_NAMES)
  await print(`\n${gaps.map((gap) => `FAIL ${gap}\n`).join('')}`)
  await print(`${coverage.runs} runs, ${failures} broke an invariant\n`)
  return failures === 0 && gaps.length === 0 ? 0 : 1
}

export const FUZZ: Command = {
  purpose: 'runs random clusters with random faults and checks the invariants after every event',
  values: '',
  options: {
    runs: { value: 'N', about: 'number of runs; default: 100' },
    seed: { value: 'N', about: 'seed of the first run; default: 1' },
  },
  examples: [
    ['fuzz --runs 500', 'how often each message and action occurred; a failure as a small scenario with its link'],
  ],
  fails: 'an invariant broke, or in 1,000 runs or more a message or action was too rare',
  run: fuzz,
}
