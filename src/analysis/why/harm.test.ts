// @module-tag long
/** Runs whose harm is easy to leave out of a forecast, a fix or a summary. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

const read = (name: string) => JSON.parse(readFileSync(new URL(`__cases__/harm/${name}.json`, import.meta.url), 'utf8'))

it.each([
  ['loop-omits-outage', '/api', 35, 'it is killed and launched again and again. /api goes down at 55 s.'],
  ['loop-after-restart', '/api', 49, 'it fails and is launched again and again. /api goes down at 78 s.'],
  ['scale-down-kills-serving', '/web', 30, 'scaled down to 2: /web is down for 65.1 s, starting at 40 s;'],
  ['empty-volume', '/db', 20.5, 'at 22.1 s. /db gets a new, empty persistent volume, without the old data.'],
])('explains %s', (name, app, seconds, text) => {
  const { en, zh } = answerAt(read(name), seconds, { app })
  expect(en.replaceAll('\u00a0', ' ')).toContain(text)
  expect(zh).not.toMatch(/[{}]|undefined/)
})

it('says that a displaced app has no instance left', () => {
  const { en, fixes } = answerAt(read('fewer-means-none'), 40, { app: '/web' }, FULL_BUDGET)
  expect(en).toContain('lobby goes down at 41.2 s; lobby is left with 0 serving instances instead of 2')
  expect(fixes.at(-1)).toMatchObject({
    displaces: ['lobby'],
    price: { harms: [{ app: 'lobby', outages: [{ toMs: null }], displaced: { serving: 0, otherwise: 2 } }] },
  })
})
