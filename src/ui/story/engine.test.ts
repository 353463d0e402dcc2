import { expect, it } from 'vitest'
import { startRun } from './engine.ts'

it('rejects `ready` if the run crashes before its first record', async () => {
  const worker = { postMessage: () => undefined, terminate: () => undefined }
  const run = startRun(() => worker)
  worker.onmessage({ data: { type: 'crashed', run: 'story', epoch: 1, message: 'broken' } })
  run.release()
  await Promise.all([run.ready, run.finished].map((promise) => expect(promise).rejects.toThrow('broken')))
  expect((await run.failed).message).toBe('broken')
})
