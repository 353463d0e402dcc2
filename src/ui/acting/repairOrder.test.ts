// @module-tag long
import { brokenVersionOf } from '#narration/suggestions/brokenVersion.ts'
import { historyOf } from '#facts/history/history.ts'
import { expect, it } from 'vitest'
import { userOf } from './user.fixture.ts'

it('begins Try next with the repair that the app in the headline needs', async () => {
  const { act, moment, suggestions } = await userOf('racks')
  const first = async () => (await suggestions())[0].label
  await act({ do: 'crashMaster' })
  await act({ do: 'powerOff', agent: 'a-1' })
  expect(await first()).toBe('Restart the master')
  await act({ do: 'restartMaster' })
  expect(await first()).toBe('Restart a-1')
  await act(brokenVersionOf(moment().now, historyOf(moment().now).workload('/db')))
  await act({ do: 'drainAgent', agent: 'b-1' })
  expect(moment().result).toMatchObject({ subject: { id: '/db' }, isTrouble: true })
  expect(await first()).toBe('Roll back /db')
})
