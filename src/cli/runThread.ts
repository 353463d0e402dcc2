/** A thread that computes a run while the main thread prints the chunks. */
import { parentPort, workerData } from 'node:worker_threads'
import { assert } from '#base/assert.ts'
import { transferables } from '#model/trace/chunk.ts'
import { MAX_QUEUED_CHUNKS, runChunks, type ThreadInput } from './runChunks.ts'

const { scenario, options, taken } = workerData as ThreadInput
assert(parentPort !== null, 'somebody waits for the chunks')

// `taken[0]` is shared: the main thread counts in it the chunks that it has printed. With a limit of 16, 20 chunks posted
// and 3 taken, this thread sleeps until the main thread takes the fourth. `Atomics.wait` returns at once if the count
// is no longer `seen`, so a change between the load and the wait is not missed.
let posted = 0
for (const chunk of runChunks(scenario, options)) {
  parentPort.postMessage(chunk, transferables(chunk))
  posted += 1
  for (let seen = Atomics.load(taken, 0); posted - seen > MAX_QUEUED_CHUNKS; seen = Atomics.load(taken, 0))
    Atomics.wait(taken, 0, seen)
}
