/** `bench`: runs the benchmarks and prints tables or JSON lines. Those of the page run in a browser. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { type Args, integerOption } from '../args.ts'
import { formatTable } from '../bench.ts'
import { measureIn, withCheckout } from '../benchBaseline.ts'
import { BENCH_PARTS, type BenchPart } from '../benchParts.ts'
import { compareRounds, type Measure, measureRounds } from '../benchRounds.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { print, type CliContext } from '../io.ts'

const BASELINE_ROUNDS = 5

interface Benchmark {
  /** `PART` or `PART/GROUP`. */
  readonly name: string
  readonly part: BenchPart
}

const BENCHMARKS: readonly Benchmark[] = Object.entries(BENCH_PARTS).flatMap(
  ([name, part]) => part.groups?.map((group) => ({ name: `${name}/${group}`, part })) ?? [{ name, part }],
)

function benchmarksNamed(wanted: string): readonly Benchmark[] {
  const found = BENCHMARKS.filter(({ name }) => name === wanted || name.startsWith(`${wanted}/`))
  if (found.length > 0) return found
  const names = wanted.includes('/') ? BENCHMARKS.map(({ name }) => name) : Object.keys(BENCH_PARTS)
  throw new CliError(`${wanted}: there is no such benchmark; there are ${names.join(', ')}`)
}

/** `baseline`: the folder of the checkout to compare with. */
function runBenchmark({ name, part }: Benchmark, context: CliContext, baseline: string | null, rounds: number | null) {
  const measure: Measure = (checkouts) =>
    'measure' in part ? part.measure(context, name, checkouts) : checkouts.map((checkout) => measureIn(checkout, name))
  if (baseline !== null) return compareRounds(measure, context.root, baseline, rounds ?? BASELINE_ROUNDS)
  if ('run' in part && rounds === null) return part.run(context)
  return measureRounds(measure, context.root, rounds ?? part.rounds ?? 1)
}

async function bench(args: Args, context: CliContext): Promise<number> {
  if (!existsSync(path.join(context.root, 'tools', 'bench')))
    throw new CliError('bench: an installed package has no benchmarks; run it in a checkout')
  const benchmarks = args.values.length > 0 ? args.values.flatMap(benchmarksNamed) : BENCHMARKS
  const rounds = integerOption(args, 'rounds', 1, null)
  const asJson = args.flags.has('json')
  const inDetail = asJson || args.values.length > 0

  async function measureAll(baseline: string | null): Promise<void> {
    for (const benchmark of benchmarks) {
      const allRows = await runBenchmark(benchmark, context, baseline, rounds)
      const rows = inDetail ? allRows : benchmark.part.headlines(allRows)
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
    baseline: {
      value: 'REF',
      about: 'alternates with this commit, branch or tag, and prints the median ratios with their ranges',
    },
    rounds: { value: 'N', about: `how often each build is measured; default with --baseline: ${BASELINE_ROUNDS}` },
    json: {
      about: 'all figures, one JSON line each: bench, case, unit, value; with --baseline also baseline, ratio, range',
    },
  },
  examples: [
    ['bench allocator', 'all figures of one part'],
    ['bench --baseline main', 'the headline figures, compared with those of main'],
  ],
  isForDevelopers: true,
  run: bench,
}
