/** Simulates a scenario lazily, and yields its trace in chunks of records so that it can be printed as a stream. */
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import type { RunOptions } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'

const RECORDS_PER_CHUNK = 20_000

/** A scenario without an end stops when nothing is pending, at the latest after a minute. */
export function* runChunks(scenario: Scenario, options: RunOptions): Generator<TraceChunk> {
  const run = startRun(scenario, options)
  do {
    const records = run.records + RECORDS_PER_CHUNK
    run.advance(scenario.untilMs === null ? { records, untilMs: DEFAULT_END_MS } : { records })
    // A run that stops short of the record limit without halting has reached the default end.
    if (run.halted === null && run.records < records) run.halt('until', DEFAULT_END_MS)
    yield run.takeChunk()
  } while (run.halted === null)
}

/** Input of the thread that computes a run. */
export interface ThreadInput {
  readonly scenario: Scenario
  readonly options: Pick<RunOptions, 'recordsSeries' | 'bodies' | 'strings'>
  /** A shared counter: the number of chunks that the main thread has taken. */
  readonly taken: Int32Array
}

/** Maximum number of chunks that wait to be taken: a slow reader pauses the run instead of filling the memory. */
export const MAX_QUEUED_CHUNKS = 16
