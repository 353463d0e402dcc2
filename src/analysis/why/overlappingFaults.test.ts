/** Runs in which a request is easily told as an event, two moments as one, or one instance as several. */
import { readFileSync } from 'node:fs'
import { historyOf } from '#facts/history/history.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { violations } from '#narration/chapters/laws.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { timelineOf } from '#facts/waits/timeline.ts'
import { expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'

const documentOf = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`../../narration/chapters/__cases__/statements/${name}.json`, import.meta.url), 'utf8'),
  )
const plain = (lines: readonly string[]): string => lines.join('\n').replaceAll('\u00a0', ' ')
const summaryOf = ({ overview, end }: ReturnType<typeof read>): string => plain(summaryLines(overview, end, ' '))

/** The page shows a label, a result and a caption for each chapter. */
function pageOf({ chapters, body }: ReturnType<typeof read>): string {
  return plain(
    chapters.flatMap((chapter) => {
      const { headline, sentences } = body(chapter).caption
      return [`${chapter.label}: ${chapter.result}`, headline, ...sentences]
    }),
  )
}

it.each([
  ['lost-drain', 'The drain request to agent-1 is lost', 'the request never arrives', /loses|killed|drained/],
  [
    'just-marked',
    'assigned to agent-2, which the master cannot reach (from 21 s on;',
    'assigned to agent-2',
    /just lost/,
  ],
  ['unsent-kill', '1 instance of lobby on agent-1 is running', '1 instance of lobby on agent-1 is running', /killed/],
  ['deleted-runs', 'has 1 instance serving, but should have none', '1 still serving', /killed/],
  ['no-kill', 'etl is waiting: no running scheduler (1 finished)', 'The master has removed etl.', /killed/],
  ['not-killed', '3 instances that must stop', '3 instances on agent-1 must stop', /1 instance|an old instance/i],
  ['group-count', 'Its deployment was cancelled', 'Its deployment was cancelled', /1 of 2|is complete/],
  ['one-for-all', '2 instances that must stop', '2 instances on agent-1 must stop', /old instance/],
  [
    'second-host',
    'agent-1 lost power, and Marathon does not know yet (0 of 2 serving since 12 s)',
    'agent-1 and agent-2 lost power, 2 instances died',
    /one instance/,
  ],
  [
    'full-wait',
    'instance on agent-1 (1 of 1 serving) [90.9–162.0 s]',
    'has not replaced the unreachable instance',
    /1 of 1 running/,
  ],
  ['untold-shortfall', 'had only 3 of 4 instances from 25 s to 161.1 s', 'waited: the quota limit', /81.1 s/],
  [
    'no-cause',
    'health check (from 22.2 s on)',
    'waited: it has not passed its health check',
    /has not finished launching \[/,
  ],
  [
    'false-constraint',
    'on agent-1 violates its constraint hostname:UNIQUE (from 8 s on; 1 of 3 running) [5.0–29.9 s]',
    'bound to its reservation',
    /No agent with/,
  ],
  ['second-incident', '61.0 s  /cart is running again', '/cart is running again', /25.0–180.9/],
])('the summary of %s says “%s”, and the page “%s”', { tags: 'long' }, (name, inSummary, onPage, wrong) => {
  const run = read(documentOf(name))
  expect(summaryOf(run)).toContain(inSummary)
  expect(pageOf(run)).toContain(onPage)
  expect(summaryOf(run) + pageOf(run)).not.toMatch(wrong)
  expect(violations(run)).toEqual([])
})

it.each([
  ['deleted-runs', { app: 'lobby' }, 'That instance is on agent-1', /not running/],
  ['no-kill', { framework: 'etl' }, 'The master has removed etl.', /killed/],
  ['wrong-agent', { app: '/web' }, 'Why it is still waiting then: It cannot use agent-2', /marks the agent/],
  ['second-host', { app: '/web' }, '2 instances died when agent-1 and agent-2 lost power', /one instance died/i],
  ['old-count', { app: '/web' }, 'still the old version', /1 old/],
  ['one-for-all', { app: '/web' }, 'wants to stop 2 instances on agent-1', /old instance/],
])('the explanation of %s for %o says “%s”', { tags: 'long' }, (name, subject, right, wrong) => {
  const document = documentOf(name)
  const { en, zh } = answerAt(document, document.untilMs / 1000, subject, ONLY_NEXT)
  expect(plain([en])).toContain(right)
  expect(en).not.toMatch(wrong)
  expect(en + zh).not.toMatch(/[{}]|undefined/)
})

it('a task is not stopping if the order to drain its agent is lost', () => {
  const [{ spans }] = timelineOf(read(documentOf('lost-drain'))).workloads[0].tasks
  expect(spans.map(({ state }) => state)).toEqual(['launching', 'running'])
})

it('the page’s figures have the whole shortfall of an upgrade that a quota holds up', () => {
  const { shortMs } = summarize(serviceIn(historyOf(read(documentOf('untold-shortfall'))).workloads, 25_000, 180_000))
  expect(shortMs).toBeCloseTo(136_000, -3)
})

it('a group whose apps were all removed is not running', () => {
  expect(read(documentOf('group-count')).of('/s')).toMatchObject([{ outcome: 'stopped' }])
})

const web = (app = {}) => submit(3000, { id: '/web', cpus: 1.5, instances: 6, ...app })
const link = (atMs: number, name: string, end = 'master') => ({ atMs, do: name, between: [end, 'agent-1'] })
const LOSE_KILLS = { atMs: 9000, do: 'loseNext', from: 'marathon', to: 'master', name: 'KILL', count: 20 }
const CHECK = { protocol: 'HTTP', portIndex: 0, intervalSeconds: 2, timeoutSeconds: 1, maxConsecutiveFailures: 1 }

it.each([
  ['4 instances of /web are killed', /(?<!of )6 instances/, [web(), link(15_000, 'cutLink'), act(16_000, 'teardown')]],
  [
    'Marathon asks the master to kill 2 leftover instances',
    /Marathon kills/,
    [web(), LOSE_KILLS, link(10_000, 'cutLink'), link(26_000, 'healLink')],
  ],
  [
    '/web fails its health check on agent-1',
    /loses/,
    [web({ healthChecks: [CHECK] }), LOSE_KILLS, link(15_000, 'cutLink', 'marathon')],
  ],
  [
    '2 messages are lost, the last at 30 s',
    /killed/,
    [web(), LOSE_KILLS, act(30_000, 'scaleApp', { app: '/web', instances: 4 })],
  ],
])('a kill that never arrives is not reported as done: %s', (right, wrong, actions) => {
  const master = { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 }
  const summary = summaryOf(read({ ...cluster(actions, 50_000), master }))
  expect(summary).toContain(right)
  expect(summary).not.toMatch(wrong)
})
