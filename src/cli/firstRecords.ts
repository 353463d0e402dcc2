/**
 * Simulates the beginning of each built-in scenario at build time (`tools/firstRecords.mjs`), so that the page can draw
 * these trace records before its simulation worker has started.
 */
import { SCENARIOS } from '#content/scenarios/index.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { idleUntilMs } from '#model/scenario/idleStart.ts'
import { printScenario } from '#model/scenario/print.ts'
import { printFirstRecords } from '#model/trace/firstRecords.ts'
import { startRun } from '#sim/simulate.ts'
import { parseScenarioOrFail } from './scenario.ts'

/** Covers the first task launch, and the virtual time at which the playground scenario opens. */
const LIMITS = { records: 250, untilMs: 15_000 }

function firstRecordsOf(document: ScenarioDocument): string {
  const scenario = parseScenarioOrFail(document)
  // `countingRun` goes ahead to count the records up to a time; `run` then produces exactly that many.
  const [countingRun, run] = [startRun(scenario), startRun(scenario)]
  // End a separate chunk just before the first action, so that the idle start can be shown alone.
  const idleMs = idleUntilMs(scenario) - 1
  const chunkEndsMs = idleMs > 0 && idleMs < LIMITS.untilMs ? [idleMs, LIMITS.untilMs] : [LIMITS.untilMs]
  const parts = chunkEndsMs.flatMap((untilMs) => {
    countingRun.advance({ ...LIMITS, untilMs })
    if (countingRun.records === run.records) return []
    // Stop by record count, not by time. The worker resumes right after the last record, and a later event that writes
    // no record could still add time-series points to this chunk.
    run.advance({ records: countingRun.records })
    return { chunk: run.takeChunk(), aheadMs: countingRun.now }
  })
  return printFirstRecords({ text: printScenario(document), parts })
}

/** The content of each file, by the scenario's id. */
export function firstRecordFiles(): ReadonlyMap<string, string> {
  return new Map(SCENARIOS.map(({ id, document }) => [id, firstRecordsOf(document)]))
}
