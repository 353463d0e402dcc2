/** Simulates a scenario and yields its trace in chunks. A large run gets a thread, and continues during output. */
import { on } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { runChunks, type ThreadInput } from './runChunks.ts'

/**
 * Number of agents from which a run gets a thread. Starting a thread takes a tenth of a second, which is longer than
 * most runs.
 */
export const MANY_AGENTS = 500
/**
 * Size of V8's young generation. Ten thousand simultaneous offers take some 20 MB and live for a few virtual
 * milliseconds; if several such allocation rounds fit, the garbage collector copies hardly any offers.
 */
const YOUNG_MB = 256

export async function* streamTraceChunks(
  scenario: Scenario,
  options: ThreadInput['options'],
): AsyncGenerator<TraceChunk> {
  if (scenario.agents.length < MANY_AGENTS) return yield* runChunks(scenario, options)
  // Counts the consumed chunks. The thread waits on this counter, so that it does not run far ahead.
  const taken = new Int32Array(new SharedArrayBuffer(4))
  const workerData: ThreadInput = { scenario, options, taken }
  const thread = new Worker(new URL('runThread.mjs', import.meta.url), {
    workerData,
    resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB },
  })
  try {
    for await (const [chunk] of on(thread, 'message', { close: ['exit'] }) as AsyncIterable<[TraceChunk]>) {
      yield chunk
      Atomics.add(taken, 0, 1)
      Atomics.notify(taken, 0)
    }
  } finally {
    await thread.terminate()
  }
}
