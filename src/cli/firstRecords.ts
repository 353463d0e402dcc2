/**
 * Simulates the beginning of each built-in scenario at build time (`tools/firstRecords.mjs`), so that the page can draw
 * these trace records before its simulation worker has started.
 */
import { SCENARIOS } from '#content/scenarios/index.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { printFirstRecords } from '#model/trace/firstRecords.ts'
import { startRun } from '#sim/simulate.ts'
import { parseScenarioOrFail } from './scenario.ts'

/** Covers the first task launch, and the virtual time at which the playground scenario opens. */
const LIMITS = { records: 250, untilMs: 15_000 }

/**
 * A chunk must end right at its last record, where the worker will take over. A run that stops at a time goes further,
 * and may add time-series points. So `countingRun` counts the records up to that time, and `run` stops after that many.
 */
function firstRecordsOf(document: ScenarioDocument): string {
  const scenario = parseScenarioOrFail(document)
  const [countingRun, run] = [startRun(scenario), startRun(scenario)]
  countingRun.advance(LIMITS)
  run.advance({ records: countingRun.records })
  return printFirstRecords({ text: printScenario(document), chunk: run.takeChunk(), aheadMs: countingRun.now })
}

/** The content of each file, by the scenario's id. */
export function firstRecordFiles(): ReadonlyMap<string, string> {
  return new Map(SCENARIOS.map(({ id, document }) => [id, firstRecordsOf(document)]))
}
