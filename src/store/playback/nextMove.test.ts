import { expect, it } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { nextMove, SEARCH_RECORDS } from './nextMove.ts'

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
