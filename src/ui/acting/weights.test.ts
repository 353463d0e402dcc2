// @module-tag long
import { isWeightWasted } from '#narration/contest/weights.ts'
import { planAt, questionOf } from '#features/whatIf/narration/plan.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { actionLabel } from './actionLabel.ts'
import { userOf } from './user.fixture.ts'

const REPLAY = 'Replay with this weight from the start'
const weightOf = (weight: number) => ({ do: 'setWeight', role: 'analytics', weight })
const textOf = (user): string => user.read().join(' ').replaceAll('\u00a0', ' ')
const replayOf = async (user) => (await user.suggestions()).find(({ label }) => label === REPLAY)

async function atFirstResult() {
  const user = await userOf('fair-shares')
  playToOutcome(user.app, { atMs: 0 })
  await user.watch()
  return user
}

it.each([
  [2, /3 tasks for analytics, 2 for builds.*A tie decided .* 33%\. It went to builds/],
  [3, /4 tasks for analytics, 1 for builds.*The weights won analytics .* 22% against 33%/],
])('explains a weight of %d that was set before any task ran', async (weight, text) => {
  const user = await userOf('fair-shares')
  await user.act(weightOf(weight))
  expect(textOf(user)).toMatch(text)
  expect(textOf(user)).not.toMatch(/rebalance|Before/)
  expect(await replayOf(user)).toBeUndefined()
  expect(isWeightWasted(user.moment().now)).toBe(false)
})

it.each([2, 5])('says why a weight of %d gains builds nothing', async (weight) => {
  const user = await userOf('fair-shares')
  await user.act({ ...weightOf(weight), role: 'builds' })
  expect(textOf(user)).toMatch(/2 for builds.*Another analytics task would fit, .* offers to builds.* needs 3 CPUs/)
  expect(isWeightWasted(user.moment().now)).toBe(true)
})

it('leads from the example of fair shares to the one in which a weight helps', async () => {
  const user = await atFirstResult()
  const [first] = await user.suggestions()
  expect(first.label).toBe('Try weights in “One team counts double”')
  first.run()
  await user.watch()
  expect(user.app.store.getState().base).toBe('weights')
})

it('replays the newest of the weights that came too late from the start', async () => {
  const user = await atFirstResult()
  await user.act(weightOf(2))
  await user.act(weightOf(3))
  expect(textOf(user)).toContain('The new weight changes nothing, because no task has ended')
  ;(await replayOf(user)).run()
  await user.watch()
  expect(user.branch().name).toBe('Weight 3 for analytics from the start')
  expect(textOf(user)).toMatch(/4 tasks for analytics, 1 for builds.*The weights won analytics/)
})

it.each([
  ['its first', []],
  ['one after a weight from the start', [weightOf(1.5)]],
])('tries the values of a late weight from the start: %s', async (_, early) => {
  const user = early.length > 0 ? await userOf('fair-shares') : await atFirstResult()
  for (const action of [...early, weightOf(2)]) await user.act(action)
  const { value: plan } = planAt(user.moment().now, user.branch().document, WORDS, { setting: 'weight' })
  const servingWith = async (value: number) =>
    (await user.app.workers.ask(questionOf(plan, value))).answer.outcome.service.serving
  expect([plan.place.value, await servingWith(1), await servingWith(3)]).toEqual([2, 3, 4])
})

it('names the new weight in the label of the action', () => {
  expect(actionLabel(WORDS, weightOf(2))).toBe('Set the weight of role analytics to 2')
  expect(actionLabel(WORDS, { ...weightOf(2), role: '*' })).toBe('Set the weight of the default role to 2')
})
