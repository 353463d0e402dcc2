import { expect, it, vi } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { branchHere } from '../session/userEdits.ts'
import { nextMove, SEARCH_RECORDS } from './nextMove.ts'
import { watching } from './watching.fixture.ts'

it('searches far for a row only if the usual look-ahead has brought none', async () => {
  const { app, work } = nearApp()
  await openBuiltIn(app.opener, 'playground')
  work() // Up to the cursor,
  work() // and then ahead of it.
  const session = app.store.getState()
  const noRows = () => ({ nextStop: () => null, previousStop: () => null })
  const need = { ordinal: session.cursor.ordinal + SEARCH_RECORDS }
  expect(nextMove(session, noRows, true)).toEqual({ kind: 'simulateUpTo', need })

  const justEdited = { ...currentBranch(session), simulatedUntilMs: session.cursor.at + 1000 }
  const branches = { ...session.branches, [session.current]: justEdited }
  expect(nextMove({ ...session, branches }, noRows, true)).toEqual({ kind: 'wait' })
})

it('searches again after a new branch has cancelled the search for a row', { tags: 'long' }, async () => {
  const { app, work, at } = await watching()
  const settle = async () => {
    for (let round = 0; round < 4; round += 1) {
      work()
      await vi.advanceTimersByTimeAsync(100)
    }
  }
  app.playback.seekTime(30_000)
  await settle()
  app.playback.step(1)
  expect(app.opener.writer.lookAhead.requests.getState()).toHaveLength(1)
  branchHere(app.opener.writer, 'copy')
  await settle()
  expect(at()).toBe(30_000)
  app.playback.step(1)
  await settle()
  expect(app.playback.isAutoPaused).toBe(true)
})
