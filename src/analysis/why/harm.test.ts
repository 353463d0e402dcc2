// @module-tag long
/** Runs whose harm is easy to leave out of a forecast, a fix or a summary. */
import { readFileSync } from 'node:fs'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { foreseesNewHarm } from '#narration/text/nextText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { act, ask } from './retold/table.fixture.ts'

const read = (name: string) => JSON.parse(readFileSync(new URL(`__cases__/harm/${name}.json`, import.meta.url), 'utf8'))

it.each([
  ['loop-omits-outage', '/api', 35, 'it is killed and launched again and again. /api is down from 55 s on.'],
  ['loop-after-restart', '/api', 49, 'it fails and is launched again and again. /api is down from 78 s on.'],
  [
    'scale-down-kills-serving',
    '/web',
    30,
    'later actions, /web is down from 40 s to 105.1 s; 2 of 2 are serving at 105.6 s.',
  ],
  ['empty-volume', '/db', 20.5, 'at 22.1 s. /db gets a new, empty persistent volume, without the old data.'],
  [
    'blocked-by-leftover',
    '/new',
    40,
    'On agent-1, instances of /old are using the resources it needs, because their kill',
  ],
])('explains %s', (name, app, seconds, text) => {
  const { en, zh } = answerAt(read(name), seconds, { app })
  expect(en.replaceAll('\u00a0', ' ')).toContain(text)
  expect(zh).not.toMatch(/[{}]|undefined/)
})

const agent = 'agent-1'
const powerCycle = [act(60_000, 'powerOff', { agent }), act(90_000, 'restartAgent', { agent })]
const web = { id: '/web', cmd: 'serve', cpus: 2, instances: 3 }
const pod = {
  id: '/web',
  scaling: { kind: 'fixed', instances: 3 },
  containers: [{ name: 'one', resources: { cpus: 1.5, mem: 64 }, exec: { command: { shell: 'serve' } } }],
}

it.each([
  ['an app', [submit(2000, web), ...powerCycle], '/web is down from 60 s to 95 s'],
  ['a drain', [submit(2000, web), act(60_000, 'drainAgent', { agent })], '/web is down from 60 s on'],
  [
    'a pod',
    [ask(2000, 'request', { method: 'POST', path: '/v2/pods', body: pod }), powerCycle[0]],
    '/web is down from 60 s on',
  ],
  ['a harmless action', [submit(2000, web), act(60_000, 'crashMaster')], undefined],
])('states the harm of later actions for %s', (_, actions, harm) => {
  const { en } = answerAt(
    cluster([{ id: agent, resources: 'cpus:4;mem:4096;disk:1000' }], actions, { untilMs: 90_000 }),
    30,
    {
      app: '/web',
    },
  )
  expect(/With the scenario’s later actions, (.*)\./.exec(en.replaceAll('\u00a0', ' '))?.[1]).toBe(harm)
})

it('warns in the caption of a loop only if it takes the old version down', () => {
  const upgrade = answerAt(read('loop-omits-outage'), 35, { app: '/api' })
  const document = read('../statements/next-attempt')
  const loop = answerAt(document, document.untilMs / 1000, { app: '/api' })
  expect([foreseesNewHarm(upgrade, upgrade), foreseesNewHarm(loop, loop)]).toEqual([true, false])
})

it('says that a displaced app has no instance left', () => {
  const { en, fixes } = answerAt(read('fewer-means-none'), 40, { app: '/web' }, FULL_BUDGET)
  expect(en).toContain('lobby is down from 41.2 s on; lobby is left with 0 serving instances instead of 2')
  expect(fixes.at(-1)).toMatchObject({
    displaces: ['lobby'],
    price: { harms: [{ app: 'lobby', outages: [{ toMs: null }], displaced: { serving: 0, otherwise: 2 } }] },
  })
})

function summaryOf(name: string, edit = (document: ScenarioDocument) => document): string {
  const { overview, end } = overviewOfRun(edit(read(name)))
  return summaryLines(overview, end, ' ').join('\n').replaceAll('\u00a0', ' ')
}

it.each([
  ['loop-omits-outage', 'Marathon found more instances than the target of 2, and killed 2 old'],
  ['scale-down-kills-serving', 'Marathon killed 2 running instances, and kept 2 that had not started.'],
  ['empty-volume', 'The new instance has an empty persistent volume, without the old data.'],
  ['upgrade-end-untold', 'Version 2 of /web is running: 1 on agent-2, 1 on agent-3'],
  ['daemon-grace', 'took 14.6 s, mostly waiting for its daemon’s grace period and next check'],
  ['ping-rate-limit', /plus 5 × 15 s[^]*After 285.9 s.*\n.*and then for its agent removal rate limit.$/],
])('sums up %s', (name, text) => expect(summaryOf(name)).toMatch(text))

it.each([
  ['back-while-cut', 'marks agent-1 unreachable', 'is back'],
  ['ping-after-cut', 'agent-1 loses power', 'plus 5 × 15 s'],
])('makes no false claim about %s', (name, fact, claim) => {
  const summary = summaryOf(name)
  expect(summary).toContain(fact)
  expect(summary).not.toContain(claim)
})

it.each([
  ['blocked-by-leftover', 3, act(30_000, 'powerOff', { agent }), 'Destroy /old. It is gone'],
  ['blocked-by-leftover', 1, ask(20_000, 'cancelDeployment', { app: '/old' }), '/old has no running deployment.'],
  [
    'scale-down-kills-serving',
    1,
    ask(20_000, 'scaleApp', { app: '/web', instances: 3 }),
    'It is waiting: 1 instance was assigned to agent-2, which the master cannot reach',
  ],
])('names its subject in %s with another action at index %i', (name, index, action, text) => {
  const edit = (document: ScenarioDocument) => ({
    ...document,
    actions: document.actions?.with(index, action),
    untilMs: 400_000,
  })
  expect(summaryOf(name, edit)).toContain(text)
})

it('does not call the volume of a scale-up a replacement', () => {
  const document = read('empty-volume')
  document.actions[1] = { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/db', instances: 2 }
  expect(answerAt(document, 20.01, { app: '/db' })).toSatisfy(({ next, harms }) => next?.running === 2 && !harms)
})
