import { expect, it } from 'vitest'
import { OffscreenRuns } from './offscreenRuns.ts'

it('ends pending and later runs without a trace if the worker cannot be loaded', async () => {
  const worker = { postMessage: () => undefined, onerror: () => undefined }
  const runs = new OffscreenRuns(() => worker)
  const document = { version: 1, agents: [], frameworks: [] }
  const pending = runs.run(document)
  worker.onerror()
  expect([await pending, await runs.run(document)]).toEqual([null, null])
})
