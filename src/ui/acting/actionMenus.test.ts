import { marathonRun } from '#views/compare/compare.fixture.ts'
import { expect, it } from 'vitest'
import { messageActionMenu } from './actionMenus.ts'

it('offers no actions on a message for a state change', () => {
  const run = marathonRun()
  const session = { branches: { b0: run }, current: 'b0', cursor: { ordinal: run.ordinal, at: run.at } }
  const app = { store: { getState: () => session } }
  const changes = [...Array(run.trace.count).keys()].filter((ordinal) => run.trace.typeOf(ordinal) === 'state')
  expect(changes).not.toHaveLength(0)
  expect(changes.flatMap((ordinal) => messageActionMenu(app, { t: String }, ordinal))).toEqual([])
})
