import { expect, it } from 'vitest'
import { parseFirstRecords } from '#model/trace/firstRecords.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TraceStore } from '#model/trace/store.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { RunManager } from '#worker/runManager.ts'
import { firstRecordFiles } from './firstRecords.ts'

/** The page's trace after the worker has continued a run of which the page has `first`. */
function continued(text: string, first?: TraceChunk) {
  const trace = new TraceStore()
  if (first) trace.append(first)
  const worker = new RunManager(CLUSTER, {
    nowMs: () => 0,
    post: (message) => {
      if (message.type === 'chunk') trace.append(message.chunk)
      if (message.type === 'reset') trace.truncate(message.records, message.strings)
    },
  })
  worker.open({ type: 'open', run: 'b0', epoch: 1, text, from: null, have: trace.count })
  worker.setGoal('b0', 20_000, 600)
  while (worker.busy) worker.work()
  return trace
}

function contentOf(trace: TraceStore, count: number) {
  const points = [...trace.series.values()].flatMap((series) =>
    series.ordinals.flatMap((i, k) =>
      i < count ? [[series.name, i, series.values[k], trace.pointBody(series, k)]] : [],
    ),
  )
  return { lines: Array.from({ length: count }, (_, i) => jsonLine(trace, i)), points }
}

it.each([...firstRecordFiles()])('the first records of %s, continued by the worker, are its run', (_, file) => {
  const { text, chunk, aheadMs } = parseFirstRecords(file)
  const end = chunk.first + chunk.count
  const [joined, whole] = [continued(text, chunk), continued(text)]
  const count = Math.min(joined.count, whole.count)
  expect(chunk.count).toBeGreaterThan(0)
  expect(count).toBeGreaterThanOrEqual(end)
  expect(contentOf(joined, count)).toEqual(contentOf(whole, count))
  expect(end === whole.count || (whole.at[end] as number) >= aheadMs).toBe(true)
})
