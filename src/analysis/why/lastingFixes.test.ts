// @module-tag long
/** Answers that once offered a fix which does not last, missed one, or gave a beginner the wrong advice. */
import { savedRun } from '#verification/truth/seeds.fixture.ts'
import { describe, expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { publicAnswer } from './explainWithFixes.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { agents, ask, batch, frameworks } from './retold/table.fixture.ts'

const WEB = { app: '/web' }
const saved = (name: string) => savedRun(`fixes/${name}`).document
const answer = (document, seconds: number, subject: object = WEB, budget = FULL_BUDGET): string =>
  answerAt(document, seconds, subject, budget).en.replaceAll('\u00a0', ' ')
const threeAgents = (...actions) => cluster([agents(3, 'cpus:4;mem:8192;disk:10000')], actions)
const web = (app: object) => submit(2000, { id: '/web', cmd: './serve', cpus: 1, mem: 256, ...app })

function pod(atMs: number, method: 'POST' | 'PUT', cpus: number, container: object = {}) {
  const containers = [
    { name: 'c', exec: { command: { shell: './serve' } }, resources: { cpus, mem: 64 }, ...container },
  ]
  const body = { id: '/web', scaling: { kind: 'fixed', instances: 3 }, containers }
  return ask(atMs, 'request', { method, path: method === 'POST' ? '/v2/pods' : '/v2/pods/web', body })
}

describe('the repair of a cut link', () => {
  const late = saved('late-repair')
  const [, cut] = late.actions

  it('prevents the replacements only until the last ping is lost', () => {
    expect(answer(late, 85)).toMatch(/agent-1: the master can reach all its instances again within a second$/)
    expect(answer(late, 95)).toMatch(/agent-1: all 3 are running within 11 s, and the others have stopped within 87 s$/)
  })

  it.each([
    ['a pod', { actions: [pod(5000, 'POST', 0.9), cut] }, WEB],
    [
      'batch tasks',
      { actions: [cut], ...frameworks(batch('etl', [{ id: 't', count: 6, cpus: 2 }])) },
      { framework: 'etl' },
    ],
  ])('comes too late for %s as well', (_, keys, subject) => {
    expect(answer({ ...late, ...keys }, 85, subject)).toMatch(/- Repair the link.* within a second/)
    expect(answer({ ...late, ...keys }, 95, subject)).not.toMatch(/- Repair the link.* within (?:a second|\d s)/)
  })

  it('has the time of the agent’s second return if nothing else can replace the instances', () => {
    const full = { ...late, actions: [web({ instances: 6, cpus: 2 }), cut] }
    const { observed } = answerAt(full, 95, WEB, FULL_BUDGET).fixes.find(({ does }) => does === 'healLink')
    expect(observed.atMs).toBeGreaterThan(106_000)
  })
})

it('the restart of a batch scheduler saves its queue', () => {
  const text = answer(saved('restart-saves'), 30, { framework: 'etl' })
  expect(text).toContain('If you do nothing, 12 tasks are lost for good at 65 s.')
  expect(text).toContain('- Restart etl: the wait ends within 73 s')
})

it.each([
  ['two-repairs', 'Repair the link between master and marathon, and restart agent-1: all 6 are running within 5 s'],
  ['drain-and-crash', 'Restart Marathon, and reactivate agent-1: all 6 are running within 4 s'],
])('overlapping faults are repaired together: %s', (name, fix) => expect(answer(saved(name), 60)).toContain(fix))

it('a fix that leaves a BCS process behind says so', () => {
  const text = answer(saved('fix-orphan'), 70, { app: 'room' })
  expect(text).toMatch(/^- Lower room from 2 CPUs to 1.99 CPUs, .*, and the others have stopped within 601 s;/m)
})

it('a command that ends well is not said to fail, and the answer names what was tried', () => {
  const { en, ...json } = answerAt(threeAgents(web({ cmd: 'echo hello' })), 60, WEB, FULL_BUDGET)
  expect(en).toContain('If you do nothing, it finishes and is launched again and again.')
  expect(en).toMatch(/^Tried without success: Reset the delay of \/web; Relaunch \/web without backoff\.$/m)
  expect(publicAnswer(json)).not.toHaveProperty('tried')
})

it.each([1, 3])('a command that ends at once is foreseen to finish before its first launch: %i', (instances) => {
  const text = answer(threeAgents(web({ cmd: 'echo hello', instances })), 2.5)
  expect(text).toContain('If you do nothing, it finishes and is launched again and again.')
})

it.each([
  ['an app', web({ cmd: undefined, container: { type: 'DOCKER', docker: { image: 'team/catalog:9' } } })],
  ['a pod', pod(2000, 'POST', 1, { exec: undefined, image: { kind: 'DOCKER', id: 'team/catalog:9' } })],
])('the image of %s is only assumed to work', (_, action) => {
  const document = JSON.parse(JSON.stringify(threeAgents(action)))
  expect(answer(document, 60)).toMatch(/Its image is not really pulled or run.*MESOSCOPE_PULL/)
})

it('an app that is scaled far too high needs many agents of the usual size', () => {
  const document = threeAgents(web({}), ask(15_000, 'scaleApp', { app: '/web', instances: 90 }))
  expect(answer(document, 45)).toContain('- Add 20 empty agents like n-1: all 90 are running')
})

it.each([
  [['rack', 'GROUP_BY', '2'], 'Add 22 agents (11 with rack a and 11 with rack b), each with 4 CPUs'],
  [['rack', 'IS', 'c'], 'Add 23 agents, each with rack c, 4 CPUs'],
])('so does one with the constraint %j', (constraint, fix) => {
  const hosts = ['a', 'b'].map((id) => ({ id, resources: 'cpus:4;mem:8192', attributes: `rack:${id}` }))
  const text = answer(cluster(hosts, [web({ instances: 90, constraints: [constraint] })]), 45)
  expect(text).toContain(fix)
  expect(text).toContain('all 90 are running')
})

it.each([
  ['memory', web({}), ask(15_000, 'updateApp', { app: { id: '/web', mem: 65_536 } })],
  ['a constraint', web({}), ask(15_000, 'updateApp', { app: { id: '/web', constraints: [['rack', 'IS', 'x']] } })],
  ['the CPUs of a pod', pod(2000, 'POST', 0.5), pod(15_000, 'PUT', 40)],
])('an update that fits nowhere for %s can be rolled back', (_, ...actions) => {
  const { fixes } = answerAt(threeAgents(...actions), 45, WEB, FULL_BUDGET)
  expect(fixes.findIndex(({ does }) => does === 'cancelUpgrade')).toBeGreaterThan(0)
})

it('a memory leak gets advice about memory', () => {
  const text = answer(threeAgents(web({ env: { MESOSCOPE_MEMORY: 'leak' } })), 60, WEB, ONLY_NEXT)
  expect(text).toContain('a higher limit only delays the kill')
  expect(text).not.toContain('stderr')
})

it('the status after a rollback names the version that serves', () => {
  expect(answer(savedRun('summaries/rollback-old').document, 60, WEB, ONLY_NEXT)).toContain('still on version 2')
})
