// @module-tag long
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { findResult } from '#views/moment/findResult.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { expect, it } from 'vitest'
import { launchIn } from './ask.fixture.ts'
import { APP } from './launches.fixture.ts'

const { ask } = launchIn(APP)

function pauseAfterLosing(message) {
  const { branch, resultAtMs } = ask(message)
  const run = runOf({ ...branch, untilMs: resultAtMs + 30_000 })
  const found = findResult({ ...run, at: Infinity }, WORDS, null, () => ({ atMs: resultAtMs, isFinal: true }))
  return found.momentIn({ ...DEFAULT_VIEW, figure: 'overview' })
}

it.each([
  ['ResourceOffersMessage', '/web is waiting'],
  ['RegisterExecutorMessage', '/web is running'],
  ['DECLINE', '/web is running'],
])('without %s, playback pauses at the time of the marked row, and sums up', (message, headline) => {
  const { now, row, isSummary, caption } = pauseAfterLosing(message)
  expect([now.at, isSummary, caption.headline]).toEqual([now.trace.at[row.completeOrdinal], true, headline])
})

it('after a lost launch, marks the ignored kill and sums up the wait that follows it', () => {
  const { now, row, isSummary, caption } = pauseAfterLosing('RunTaskMessage agent')
  expect([now.at, isSummary, caption.headline]).toEqual([330_096, true, '/web is waiting'])
  expect(row.label).toBe('kill /web on agent-1: the launch took too long; ignored by agent-1')
})

it('plays on to a repair that has no row', () => {
  const { caption } = pauseAfterLosing('StatusUpdateMessage driver TASK_RUNNING')
  expect(caption.headline).toBe('Marathon sees /web running at 15 s')
})
