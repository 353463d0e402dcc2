/** Runs the benchmarks that need a browser in a child process. */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import { benchCharts } from '#sim/charts/bench.ts'
import { replayCases } from '#verification/replay/steps.ts'
import { type BenchRow, nowMs } from './bench.ts'
import { CliError } from './cliError.ts'
import type { CliContext } from './io.ts'

/** Returns the rows of each checkout. `input`: standard input of the benchmark. */
export function benchPage(context: CliContext, name: string, checkouts: readonly string[], input = ''): BenchRow[][] {
  const script = path.join(context.root, 'tools', 'bench', 'page.mjs')
  const result = spawnSync(process.execPath, [script, name, ...checkouts], {
    cwd: context.root,
    encoding: 'utf8',
    input,
    stdio: ['pipe', 'pipe', 'inherit'],
    maxBuffer: 1 << 26,
  })
  if (result.status !== 0) throw new CliError(`${name}: the benchmark did not end well`, 1)
  return JSON.parse(result.stdout.trimEnd().split('\n').at(-1) ?? '') as BenchRow[][]
}

const STEPS = 400_000

/** Transitions per second of the state machines, replaying the built-in scenarios in Node and in a Chromium worker. */
export function benchMachines(context: CliContext): readonly BenchRow[] {
  const documents = SCENARIOS.map(({ document }) => withDefaultEnd(document))
  const inNode = benchCharts(replayCases(documents), nowMs, { steps: STEPS })
  const [inWorker = []] = benchPage(context, 'machines', [context.root], JSON.stringify({ documents, steps: STEPS }))
  const labelled = (where: string) => (row: BenchRow) => ({ ...row, case: `${where}: ${row.case}` })
  return [...inNode.map(labelled('Node')), ...inWorker.map(labelled("Chromium's worker"))]
}
