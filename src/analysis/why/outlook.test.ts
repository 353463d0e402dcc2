// @module-tag long
/** Answers whose text and keys easily disagree with what the run goes on to do. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

const WEB = { app: '/web' }
const read = (name: string, folder = '.') =>
  JSON.parse(readFileSync(new URL(`${folder}/__cases__/statements/${name}.json`, import.meta.url), 'utf8'))

it.each([
  ['early-end', 40, '/web', 57_400, 2],
  ['doomed-attempt', 53, '/api', 91_600, 2],
  ['idle-action', 100, '/web', 121_200, 3],
])('%s: the launch without a fix is one that lasts', (name, seconds, app, atMs, running) => {
  const { launchesAnywayAtMs, observedAnyway, en } = answerAt(read(name), seconds, { app })
  expect(launchesAnywayAtMs).toBeCloseTo(atMs, -2)
  expect(observedAnyway?.running).toBe(running)
  expect(en).not.toContain('Without a change')
  // Only the loop loses service, until a later action ends it.
  expect(en.includes('later actions')).toBe(name === 'doomed-attempt')
})

it('a task on a dead host was not killed', () => {
  const { en, failures } = answerAt(read('dead-killed'), 70, { app: '/auth' })
  expect(en).toContain('then failed its health check too often.')
  expect(failures?.state).toBe('TASK_RUNNING')
})

it('a fix takes no running instance away', () => {
  const budget = { ...FULL_BUDGET, maxRuns: 4, horizonMs: 30_000, nextEvents: 10_000 }
  const { en } = answerAt(read('no-loss'), 40, { framework: 'builds' }, budget)
  expect(en).toContain('/web is left with 4 serving instances instead of 5')
})

it('a wait for the master outlasts the restart of Marathon, and ends with the master’s', () => {
  const document = read('masterless-end')
  expect(answerAt(document, 37, WEB)).toMatchObject({ why: 'MasterGone', next: null, launchesAnywayAtMs: null })
  document.actions.push({ atMs: 50_000, do: 'restartMaster' })
  expect(answerAt(document, 100, WEB).waiting).toBe(false)
})

it('an agent behind a repaired link is only marked unreachable', () => {
  expect(answerAt(read('healed-link'), 210, WEB).en).toContain('agent-3, because that agent is marked unreachable.')
})

it('an agent is ruled out by its own constraint', () => {
  const { en } = answerAt(read('both-constraints', '../../narration/chapters'), 40, { app: '/pin' })
  expect(en).toContain('is ruled out by the constraint zone:LIKE:b|c.')
})
