// @module-tag long
/** Runs whose first step differs from their end, or whose later actions would change the answer. */
import { readFileSync } from 'node:fs'
import type { Subject } from '#model/explanation.ts'
import { describe, expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

const WEB = { app: '/web' }
const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/trials/${name}.json`, import.meta.url), 'utf8'))

function answer(name: string, seconds: number, maxRuns = FULL_BUDGET.maxRuns, subject: Subject = WEB) {
  const result = answerAt(read(name), seconds, subject, { ...FULL_BUDGET, maxRuns })
  expect(result.en + result.zh).not.toMatch(/[{}]|undefined/)
  return { ...result, en: result.en.replaceAll('\u00a0', ' ') }
}

describe('a forecast', () => {
  it.each([
    ['no-change', 25, '/web is down from 40 s on.'],
    ['lost-acknowledgements', 120, '/web is down from 310 s on; Marathon’s launch timeout kills a task at 310 s.'],
    [
      'wrong-host',
      80,
      '2 of 2 keep serving; 1 instance stays on c-1, which the master cannot reach. Why it is still waiting then: a-1 has enough resources',
    ],
  ])('gives the final state: %s', (name, seconds, text) => {
    const { en } = answer(name, seconds, 0)
    expect(en).toContain(`If you do nothing, ${text}`)
    expect(en).not.toContain('c-2')
  })

  it('sees that a queue moves after its cause has changed', () => {
    const { en, tasksAtOnce } = answer('queue-stalls', 100, 0, { framework: 'web' })
    expect(tasksAtOnce).toBe(2)
    expect(en).toContain('The queue moves')
  })

  it('is followed as far as the fixes beside it', () => {
    const { en, next } = answer('first-step', 85)
    expect(next?.running).toBe(1)
    expect(en).toContain('If you do nothing, 2 of 3 new instances are healthy at 101.5 s.')
    expect(en).toContain('Restart agent-3: the 3 new instances are healthy within 15 s')
    expect(en).toContain(
      'healthy at 68.9 s; /web has only 2 of 3 instances from 46 s to 66 s, is down from 66 s to 68.8 s, and has only 2 of 3 instances from 68.9 s on; it leaves 1 instance missing',
    )
  })
})

describe('a fix', () => {
  it.each([
    ['sick-healthy', 32, 'agent-1: 1 of 1 is healthy within 7 s'],
    [
      'past-fix',
      60,
      'healthy at 21.3 s; /web has only 1 of 2 instances from 20 s to 21.3 s and from 50 s on; 1 instance is lost later',
    ],
    ['rack-label', 20, 'Add 2 agents (1 with rack a and 1 with rack b), each with 4 CPUs'],
    ['power-off-and-cut', 120, 'all 3 are serving within 3 s; 1 instance stays on agent-2'],
    ['hidden-fix', 100, 'Raise the limit of web to 3 CPUs: all 3 are running within 2 s'],
  ])('states what its trial shows: %s', (name, seconds, text) => {
    expect(answer(name, seconds).en).toContain(text)
  })

  it('names a rack whole, whatever characters it has', () => {
    const document = read('rack-label')
    for (const { attributes } of document.agents) attributes.rack += ';2:x'
    expect(answerAt(document, 20, WEB, FULL_BUDGET).en).toContain('(1 with rack a;2:x and 1 with rack b;2:x)')
  })

  it('counts the surplus instances that it stops', () => {
    const { en, fixes } = answer('stops-count', 115, 1)
    expect(fixes).toMatchObject([{ does: 'healLink', price: { stops: { count: 2, serving: 4 } } }])
    expect(en).toContain('If you do nothing, it still has 4 instances instead of 3; 2 instances (1 too many) keep')
  })

  it('names an app that a later action would end anyway', () => {
    expect(answer('teardown-price', 40).fixes).toMatchObject([
      { does: 'addAgentLike', displaces: [] },
      { does: 'removeAbandoned', displaces: ['/green'] },
    ])
  })

  it('names a framework that would launch only later', () => {
    expect(answer('short-timeout', 20).fixes).toMatchObject([
      { does: 'addAgentLike', displacesTasksOf: [] },
      { does: 'offerTimeout', displacesTasksOf: ['search'] },
    ])
  })

  it('is not offered if it finishes after waiting does', () => {
    const { en, fixes } = answer('slower-fix', 95)
    expect(en).toContain('If you do nothing, the upgrade finishes at 129.1 s.')
    expect(fixes.map(({ does }) => does)).toEqual(['offerTimeout', 'addAgentLike', 'endMaintenance'])
  })
})

it('blames a guarantee that would withhold a drained agent too', () => {
  expect(answer('drain-blamed', 30, 0)).toMatchObject({ why: 'Headroom', facts: { others: 'ml' } })
})

it('says that no agent declares disk, unless one does', () => {
  expect(answer('no-disk', 30, 0).en).toContain('No agent declares disk in its resources.')
  const document = read('no-disk')
  document.agents[0].resources += ';disk:50'
  expect(answerAt(document, 30, WEB).facts.noDisk).toBeUndefined()
})

it('names another app that loses its instance only for a while', () => {
  const document = read('no-disk')
  const [submission] = document.actions
  document.actions = [
    { ...submission, app: { id: '/db', cmd: 'serve' } },
    { ...submission, app: { id: '/web', cmd: 'serve', ports: [80], requirePorts: true } },
  ]
  const { fixes, en } = answerAt(document, 30, WEB, FULL_BUDGET)
  expect(fixes.at(-1)).toMatchObject({ does: 'offerPort', displaces: [], price: { degrades: ['/db'] } })
  expect(en).toContain('/db is down from 31 s to 31.9 s')
})
