// @module-tag long
import { expect, it } from 'vitest'
import { userOf, WEB } from './user.fixture.ts'

it('lets the time pass in which a broken version fails its checks', async () => {
  const { app, act, suggestions, watch, at } = await userOf()
  await act(WEB)
  const times = new Set()
  app.store.subscribe(({ cursor }) => times.add(cursor.at))
  const experiment = (await suggestions()).find(({ label }) => label === 'Ship a broken version')
  experiment.run()
  await watch()
  expect([...times].filter((ms) => ms > 25_000 && ms < at())).toHaveLength(7)
  expect(app.playback.status.getState().pause?.reason).toBe('outcome')
})

/** `results.test.ts` checks the same for the Overview, along every path. */
it.each(
  ([1, 2, 3] as const).flatMap((depth) =>
    ['Ship a broken version', 'Power off agent-1', 'Let two teams compete'].map((name) => [name, depth] as const),
  ),
)('“%s” takes at most 20 s to watch at depth %i', async (name, depth) => {
  const { app, act, suggestions, watch } = await userOf()
  await act(WEB)
  const experiment = (await suggestions()).find(({ label }) => label === name)
  app.intents.setView({ figure: 'sequence', depth })
  experiment.run()
  expect(await watch()).toBeLessThanOrEqual(20_000)
  expect(app.playback.status.getState().pause?.reason).toBe('outcome')
})
