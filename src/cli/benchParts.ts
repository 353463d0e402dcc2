/** The parts of `bench`. A new benchmark is one entry of `BENCH_PARTS`. */
import { benchLogs } from '#features/logs/cli/benchLogs.ts'
import { benchAllocator } from '#sim/allocator/bench.ts'
import { type BenchRow, nowMs } from './bench.ts'
import { benchExplain } from './benchExplain.ts'
import { benchChapters } from './benchChapters.ts'
import { benchKernel } from './benchKernel.ts'
import { benchLive } from './benchLive.ts'
import { benchMachines, benchPage } from './benchPage.ts'
import { benchSummary, CONTEST, SUMMARY_CASES } from './benchSummary.ts'
import type { CliContext } from './io.ts'

type Rows = readonly BenchRow[]

/** A part that imports the code it measures. A baseline runs its own version of the part. */
interface InternalPart {
  readonly run: (context: CliContext) => Rows | Promise<Rows>
}

/** A part that drives a built page or command. The same code measures the baseline. */
interface ExternalPart {
  /** Measures the checkouts in the given order. `name` is `PART` or `PART/GROUP`. */
  readonly measure: (context: CliContext, name: string, checkouts: readonly string[]) => readonly Rows[]
}

export type BenchPart = (InternalPart | ExternalPart) & {
  /** Groups of figures that have their own rounds, and can be run alone. */
  readonly groups?: readonly string[]
  /** The default number of rounds without a baseline, if one is not enough. */
  readonly rounds?: number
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
    measure: (_, name, checkouts) => checkouts.map((checkout) => benchSummary(checkout, name.replace('summary/', ''))),
    groups: Object.keys(SUMMARY_CASES),
    headlines: matching(/processor time/),
  },
  logs: { run: benchLogs, headlines: matching(/ratio/) },
  live: { run: benchLive, headlines: matching(/^GET \/v2\/apps/, /× 100,/) },
  drawing: {
    measure: (context, name, checkouts) => benchPage(context, name, checkouts, JSON.stringify(CONTEST)),
    groups: ['frames', 'flow', 'edit', 'steps', 'result', 'contest', 'resize', 'tall', 'large', 'first'],
    headlines: matching(
      /^(playing|scrolling|large, playing): frames/,
      /^(edit at the cursor.*median|scrub.*95th|large: until all|large, scrub,.*median)/,
      /^flow.*(frames over|against a minute)/,
      /times as long|contest.*longest task/,
    ),
  },
  overview: { measure: benchPage, headlines: matching(/^ratio/) },
  whatIf: { measure: benchPage, headlines: matching(/^ratio/) },
  load: {
    measure: benchPage,
    rounds: 5,
    headlines: matching(/^first message/, /^link to a step/),
  },
  size: { measure: benchPage, headlines: matching(/^script (until|for) the first/) },
}
