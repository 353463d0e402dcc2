/**
 * Benchmarks the shipped charts: steps per second when the events of built-in runs are replayed, in Node and in
 * Chromium's worker.
 */
import { SCENARIOS } from '#content/scenarios/index.ts'
import { benchCharts } from '#sim/charts/bench.ts'
import { replayCases } from '#verification/replay/lives.ts'
import type { BenchRow } from './bench.ts'
import { benchPage } from './benchPage.ts'
import type { CliContext } from './world.ts'

/** Scenarios to replay; those without an end run for a minute. */
function documents(): readonly object[] {
  return SCENARIOS.map(({ document }) => ({ ...document, untilMs: document.untilMs ?? 60_000 }))
}

const STEPS = 400_000

export function benchMachines(place: CliContext, nowMs: () => number): readonly BenchRow[] {
  const inNode = benchCharts(replayCases(documents()), nowMs, { steps: STEPS })
  const inWorker = benchPage(place, 'machines', JSON.stringify({ documents: documents(), steps: STEPS }))
  const labelled = (where: string) => (row: BenchRow) => ({ ...row, case: `${where}: ${row.case}` })
  return [...inNode.map(labelled('Node')), ...inWorker.map(labelled("Chromium's worker"))]
}
