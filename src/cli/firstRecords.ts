/** Simulates the beginning of each built-in scenario for the build of the page (`tools/firstRecords.mjs`). */
import { SCENARIOS } from '#content/scenarios/index.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { idleUntilMs } from '#model/scenario/idleStart.ts'
import { printScenario } from '#model/scenario/print.ts'
import { printFirstRecords } from '#model/trace/firstRecords.ts'
import { startRun } from '#sim/simulate.ts'
import { parsedScenario } from './scenario.ts'

/** Enough for the first launch, and for the moment at which the playground opens. */
const LIMITS = { records: 250, untilMs: 15_000 }

function firstRecordsOf(document: ScenarioDocument): string {
  const scenario = parsedScenario(document)
  const [probe, run] = [startRun(scenario), startRun(scenario)]
  const idleMs = idleUntilMs(scenario) - 1
  const ends = idleMs > 0 && idleMs < LIMITS.untilMs ? [idleMs, LIMITS.untilMs] : [LIMITS.untilMs]
  const parts = ends.flatMap((untilMs) => {
    probe.advance({ ...LIMITS, untilMs })
    if (probe.records === run.records) return []
    // `probe` only counts the records. The worker resumes right after the last one, so `run` must stop exactly there: a
    // later event could add series points to the chunk.
    run.advance({ records: probe.records })
    return { chunk: run.takeChunk(), aheadMs: probe.now }
  })
  return printFirstRecords({ text: printScenario(document), parts })
}

/** The content of each file, by the scenario's id. */
export function firstRecordFiles(): ReadonlyMap<string, string> {
  return new Map(SCENARIOS.map(({ id, document }) => [id, firstRecordsOf(document)]))
}
