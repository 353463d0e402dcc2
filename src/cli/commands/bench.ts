/** `bench`: runs the benchmarks and prints tables or JSON lines. Those of the page run in a browser. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Args } from '../args.ts'
import { formatTable, withBaseline } from '../bench.ts'
import { measureIn, withCheckout } from '../benchBaseline.ts'
import { BENCH_PARTS, type BenchPart } from '../benchParts.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { print, type CliContext } from '../io.ts'

function partNamed(name: string): BenchPart {
  const part = Object.hasOwn(BENCH_PARTS, name) ? BENCH_PARTS[name] : undefined
  if (part) return part
  throw new CliError(`${name}: there is no such benchmark; there are ${Object.keys(BENCH_PARTS).join(', ')}`)
}

/** `baseline`: the folder of the checkout to compare with. A part with `runInTurn` alternates between the two. */
function measure(name: string, part: BenchPart, context: CliContext, baseline: string | null) {
  if (baseline === null) return part.run(context)
  return part.runInTurn?.(context, baseline) ?? withBaseline(measureIn(context.root, name), measureIn(baseline, name))
}

async function bench(args: Args, context: CliContext): Promise<number> {
  if (!existsSync(path.join(context.root, 'tools', 'bench')))
    throw new CliError('bench: an installed package has no benchmarks; run it in a checkout')
  const names = args.values.length > 0 ? args.values : Object.keys(BENCH_PARTS)
  const parts = names.map((name) => ({ name, part: partNamed(name) }))
  const asJson = args.flags.has('json')
  const inDetail = asJson || args.values.length > 0

  async function measureAll(baseline: string | null): Promise<void> {
    for (const { name, part } of parts) {
      const allRows = await measure(name, part, context, baseline)
      const rows = inDetail ? allRows : part.headlines(allRows)
      await print(asJson ? rows.map((row) => `${JSON.stringify(row)}\n`).join('') : formatTable(rows))
    }
  }

  const ref = args.options.get('baseline')
  await (ref === undefined ? measureAll(null) : withCheckout(context.root, ref, measureAll))
  return 0
}

export const BENCH: Command = {
  purpose: 'measures the kernel, the allocator and the page: headline figures, or all figures of the named parts',
  values: '[NAME…]',
  options: {
    baseline: { value: 'REF', about: 'also measures this commit, branch or tag, and prints the ratios' },
    json: { about: 'all figures, one JSON line each: bench, case, unit, value; with --baseline also baseline, ratio' },
  },
  examples: [
    ['bench allocator', 'all figures of one part'],
    ['bench --baseline main', 'the headline figures, compared with those of main'],
  ],
  isForDevelopers: true,
  run: bench,
}
