// @module-tag long
import { offersUntil } from '#facts/trace/offers.ts'
import { expect, it } from 'vitest'
import { userOf, WEB } from './user.fixture.ts'

const webWith = (fields: object) => ({ ...WEB, app: { ...WEB.app, ...fields } })
const labelsOf = async (user): Promise<string[]> => (await user.suggestions()).map(({ label }) => label)

it.each([
  ['CPUs', { cpus: 6 }],
  ['memory', { mem: 5120 }],
  ['ports', { requirePorts: true, portDefinitions: [{ port: 80 }] }],
  ['a constraint', { instances: 4, constraints: [['hostname', 'UNIQUE']] }],
])('an app that waits for %s gets its offers when the result says, and Next stops at them', async (_, fields) => {
  const user = await userOf()
  await user.act(webWith(fields))
  const reasons = []
  for (let round = 0; round < 3; round += 1) {
    const { now, result } = user.moment()
    const { atMs, when, why } = result.nextOffer
    reasons.push(why.replaceAll('\u00a0', ' '))
    user.app.playback.step(1)
    await user.watch()
    const { trace, ordinal } = user.moment().now
    const offers = [...offersUntil(trace, ordinal)].filter(({ createdOrdinal }) => createdOrdinal > now.ordinal)
    expect(offers.length).toBeGreaterThan(0)
    for (const ms of [user.at(), ...offers.map(({ createdOrdinal }) => trace.at[createdOrdinal])])
      expect(Math.abs(ms - atMs)).toBeLessThan(50)
    const [, seconds] = when.match(/in ([\d.]+)\ss/)
    expect(Math.abs(seconds * 1000 - (atMs - now.at))).toBeLessThanOrEqual(500)
  }
  expect(reasons[0]).toBe('when Marathon asks again. Once it stops asking, offers come about every 120 s.')
  expect(reasons[2]).toContain('after the decline filter ends')
})

it.each([{ do: 'crashScheduler', framework: 'marathon' }, { do: 'crashMaster' }])(
  'suggests no rollback after $do',
  async (crash) => {
    const user = await userOf()
    await user.act(WEB)
    await user.act({ ...webWith({ cmd: 'exit 1' }), do: 'updateApp' })
    expect((await labelsOf(user)).join()).toContain('Roll back')
    await user.act(crash)
    expect(await labelsOf(user)).toEqual(expect.arrayContaining([expect.stringMatching(/^Restart/)]))
    expect((await labelsOf(user)).join()).not.toContain('Roll back')
  },
)
