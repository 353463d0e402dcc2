import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { positionOf } from '#model/link/moment.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { openBranch } from './openBranch.ts'
import { currentBranch } from './session.ts'

it('a branch opened at a moment stands on the record of its own run, not on one of its parent', async () => {
  const other = { ...TWO_FRAMEWORKS, seed: 7 }
  const alone = nearApp()
  alone.app.intents.openDocument(other, { name: 'other', base: null })
  alone.work()
  const { trace } = currentBranch(alone.app.store.getState())
  const ordinal = Math.floor(trace.count / 2)
  const position = positionOf(trace, ordinal)

  const near = nearApp()
  near.app.intents.openDocument(TWO_FRAMEWORKS, { name: 'two', base: null })
  near.work()
  expect(openBranch(near.app, other, 'other', { position })).toBe(true)
  // The link codec is loaded before the worker answers.
  await Promise.resolve()
  await new Promise((resolve) => setTimeout(resolve, 0))
  near.work()
  await new Promise((resolve) => setTimeout(resolve, 0))
  const { cursor, notices } = near.app.store.getState()
  expect(cursor).toEqual({ ordinal, at: position.at })
  expect(notices.map(({ key }) => key)).toEqual(['notice.branched'])
})
