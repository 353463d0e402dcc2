/** The parts of `bench`. A new benchmark is one entry of `BENCH_PARTS`. */
import { benchLogs } from '#features/logs/cli/benchLogs.ts'
import { benchAllocator } from '#sim/allocator/bench.ts'
import { type BenchRow, nowMs, withBaseline } from './bench.ts'
import { benchExplain } from './benchExplain.ts'
import { benchChapters } from './benchChapters.ts'
import { benchKernel } from './benchKernel.ts'
import { benchLive } from './benchLive.ts'
import { benchMachines, benchPage } from './benchPage.ts'
import { benchSummary } from './benchSummary.ts'
import type { CliContext } from './io.ts'

type Rows = readonly BenchRow[]

export interface BenchPart {
  readonly run: (context: CliContext) => Rows | Promise<Rows>
  /** Measures this checkout and the baseline's in turn, so that a slow minute of the machine counts against both. */
  readonly runInTurn?: (context: CliContext, baseline: string) => Rows
  /** Selects or summarizes the few rows that `bench` without a name prints. */
  readonly headlines: (rows: Rows) => Rows
}

/** Selects the rows whose case matches one of the patterns. */
function matching(...patterns: readonly RegExp[]): BenchPart['headlines'] {
  return (rows) => rows.filter((row) => patterns.some((pattern) => pattern.test(row.case)))
}

/** For each runtime, the median speed of all state machines and its ratio to XState's `transition`. */
function machineMedians(rows: Rows): Rows {
  // A row's case is `<runtime>: <machine>, <suffix>`.
  const headlineBySuffix = { compiled: 'median of all machines', ratio: "median ratio to XState's transition" }
  return ['Node', "Chromium's worker"].flatMap((runtime) =>
    Object.entries(headlineBySuffix).flatMap(([suffix, name]) => {
      const sorted = rows
        .filter((row) => row.case.startsWith(`${runtime}: `) && row.case.endsWith(`, ${suffix}`))
        .toSorted((a, b) => a.value - b.value)
      const middle = sorted[Math.floor(sorted.length / 2)]
      return middle ? [{ ...middle, case: `${runtime}: ${name}` }] : []
    }),
  )
}

export const BENCH_PARTS: Readonly<Record<string, BenchPart>> = {
  allocator: {
    run: () => benchAllocator(nowMs),
    headlines: matching(/^10000 agents × 200 frameworks, (\d+ offers|all filtered)/),
  },
  machines: { run: benchMachines, headlines: machineMedians },
  kernel: {
    run: benchKernel,
    headlines: matching(/^(first-app|large, with timelines): whole run/, /for 5 s: (whole run|most memory)/),
  },
  explain: { run: benchExplain, headlines: matching(/of explain to state/, /of next to/) },
  chapters: { run: benchChapters, headlines: matching(/^1000 agents.*(÷|per record)/, /^250 agents.*per record/) },
  summary: {
    run: ({ root }) => benchSummary(root),
    runInTurn: ({ root }, baseline) => withBaseline(benchSummary(root), benchSummary(baseline)),
    headlines: matching(/processor time/),
  },
  logs: { run: benchLogs, headlines: matching(/ratio/) },
  live: { run: benchLive, headlines: matching(/^GET \/v2\/apps/, /× 100,/) },
  drawing: {
    run: (context) => benchPage(context, 'drawing'),
    headlines: matching(
      /^(playing|scrolling|large, playing): frames/,
      /^(edit at the cursor.*median|scrub.*95th|large: until all|large, scrub,.*median)/,
      /times as long/,
    ),
  },
  overview: { run: (context) => benchPage(context, 'overview'), headlines: matching(/^ratio/) },
  whatIf: { run: (context) => benchPage(context, 'whatIf'), headlines: matching(/^ratio/) },
  load: {
    run: (context) => benchPage(context, 'load'),
    runInTurn: (context, baseline) => {
      const rows = benchPage(context, 'load', baseline)
      // The first half of the rows measures this checkout, the second half the baseline.
      return withBaseline(rows.slice(0, rows.length / 2), rows.slice(rows.length / 2))
    },
    headlines: matching(/^first message/, /^link to a step/),
  },
  size: { run: (context) => benchPage(context, 'size'), headlines: matching(/^script (until|for) the first/) },
}
