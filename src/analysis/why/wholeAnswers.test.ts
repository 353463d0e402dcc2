// @module-tag long
/** Answers that are easy to give in part, or about the wrong thing. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { harmClauses } from '#narration/text/harmText.ts'
import { expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { act } from './retold/table.fixture.ts'

const read = (name: string) => JSON.parse(readFileSync(new URL(`__cases__/harm/${name}.json`, import.meta.url), 'utf8'))

function ask(document, seconds: number, budget = ONLY_NEXT) {
  const answer = answerAt(document, seconds, { app: document.actions[0].app.id }, budget)
  expect(answer.zh).not.toMatch(/[{}]|undefined/)
  return { ...answer, en: answer.en.replaceAll('\u00a0', ' ') }
}

it.each([
  [75, 'If you do nothing, /api is down from 78.4 s to 82.5 s, and again and again after that'],
  [80, 'If you do nothing, /api is down from 89.4 s to 95.6 s, and again and again after that'],
])('says that the outages of a crash loop go on, asked at %i s', (seconds, text) => {
  expect(ask(read('memory-loop'), seconds).en).toContain(text)
})

it('counts all outages of a loop that a later action repairs', () => {
  const document = read('memory-loop')
  document.actions.push(
    act(200_000, 'updateApp', { framework: 'marathon', app: { id: '/api', mem: 1024 }, force: true }),
  )
  const { laterHarms, harms } = ask(document, 85)
  expect(laterHarms).toMatchObject([{ service: { firstFallMs: harms[0].service.firstFallMs, serving: 3 } }])
  expect(laterHarms[0].outages.length).toBeGreaterThan(3)
})

it('joins two equally deep dips of a fix, and counts a deletion as an outage', () => {
  const { en, fixes } = ask(read('two-equal-dips'), 70, FULL_BUDGET)
  expect(en).toContain('/web has as few as 1 of 3 instances from 70 s to 81.1 s')
  expect(en).toMatch(/delete and resubmit it: .* within 18 s; \/web is down from 70 s to 80.6 s/)
  expect(fixes.at(-1).price.outageMs).toBeGreaterThan(10_000)
})

it('names a displaced app before those with an outage', () => {
  const { harms } = ask(read('memory-loop'), 85)
  const down = ['/a', '/b', '/c'].map((app) => ({ ...harms[0], app }))
  const displaced = {
    app: '/d',
    periods: [],
    service: null,
    outages: [],
    fewest: null,
    displaced: { serving: 1, otherwise: 2 },
  }
  const clauses = harmClauses(wordsFor('en', 'chapters'), [...down, { ...displaced, losesVolume: false }])
  expect(clauses[0]).toBe('/d is left with 1 serving instance instead of 2')
  expect(clauses.at(-1)).toBe('/c also loses instances')
})

it('gives no count for later upgrades that stop all instances', () => {
  const { en } = ask(read('stop-all-first'), 60, FULL_BUDGET)
  expect(en).toContain('stop all old instances first')
  expect(en).not.toContain('later upgrades')
})

it('does not blame a queued instance of the old version once the new ones have agents', () => {
  expect(ask(read('queued-old-version'), 70)).toMatchObject({ why: 'Unhealthy', asks: '', upgradeEndsAtMs: 80_160 })
})

it('says "ready" only in a deployment', () => {
  const { en } = ask(read('ready-after-drain'), 90, FULL_BUDGET)
  expect(en).toContain('Reactivate agent-1: 2 of 2 are running within 2 s')
  expect(en).toContain('(minimumHealthCapacity 0): 2 of 2 are ready within 42 s')
})

it('calls a constraint on the region a move', () => {
  expect(ask(read('other-region'), 30, FULL_BUDGET).en).toContain('- Move all instances to region us (constraint')
})

it.each([
  ['crashAgent', {}, 90, 'It needs port 20080', 'the master cannot reach that agent'],
  ['powerOff', { cpus: 8, requirePorts: false }, 400, 'It needs 8 CPUs', 'that agent is marked unreachable'],
  ['drainAgent', {}, 90, 'It needs port 20080', 'that agent was deactivated for draining'],
])('says that the only agent is unavailable after %s', (fault, more, seconds, obstacle, standing) => {
  const document = read('only-agent-down')
  Object.assign(document.actions[0].app, more)
  document.actions[1].do = fault
  const { en } = ask(document, seconds)
  expect(en).toContain(obstacle)
  expect(en).toContain(`no agent is available. It cannot use box, because ${standing}.`)
})
