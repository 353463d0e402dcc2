/** Runs the benchmarks that need a browser as a separate program, whose output lines are rows. */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { type BenchRow, parseRows } from './bench.ts'
import { Problem } from './problem.ts'
import type { CliContext } from './world.ts'

/** `input`: standard input of the benchmark. */
export function benchPage(place: CliContext, name: string, input = ''): BenchRow[] {
  const script = path.join(place.root, 'tools', 'bench', 'page.mjs')
  const result = spawnSync(process.execPath, [script, name], {
    cwd: place.root,
    encoding: 'utf8',
    input,
    stdio: ['pipe', 'pipe', 'inherit'],
    maxBuffer: 1 << 26,
  })
  if (result.status !== 0) throw new Problem(`${name}: the benchmark did not end well`, 1)
  return parseRows(result.stdout)
}
