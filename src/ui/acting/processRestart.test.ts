// @module-tag long
import { sampleProcess } from '#model/actions/samples.ts'
import { expect, it } from 'vitest'
import { userOf } from './user.fixture.ts'

it.each([
  [1, false],
  [2, false],
  [3, true],
])('calls the gap in a requested restart of %d processes a start', async (count, ignoresStop) => {
  const user = await userOf()
  const agents = [{ id: 'agent', count: 3 }]
  const document = { version: 1, untilMs: null, agents, frameworks: [{ id: 'bcs', kind: 'bcs' }] }
  user.app.intents.openDocument(document, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(10_000)
  user.work()
  const process = sampleProcess('server', { cpus: 0.5, mem: 128, count }, ignoresStop)
  await user.act({ do: 'submitProcess', framework: 'bcs', process })
  await user.act({ do: 'restartProcess', framework: 'bcs', process: 'server' })
  expect(user.read().at(-1)).toMatch(/^\[1\ss starting\]$/)
})
