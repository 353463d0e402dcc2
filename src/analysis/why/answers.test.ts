// @module-tag long
/** What summaries and answers say about lost kills, several broken hosts, and schedulers that have lost their data. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { summaryOverviewOf } from '#narration/contest/summaryOverview.ts'
import { historyOf } from '#facts/history/history.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import type { Subject } from '#model/explanation.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

const [WEB, DB, SHIPPER] = [{ app: '/web' }, { app: '/db' }, { framework: 'shipper' }]
const ONLY_FIXES = { ...FULL_BUDGET, nextEvents: 0 }
const ONLY_CAUSE = { ...ONLY_FIXES, maxRuns: 0, horizonMs: 5000 }
const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/answers/${name}.json`, import.meta.url), 'utf8'))
const plain = (text: string): string => text.replaceAll('\u00a0', ' ')

function summary(document: ScenarioDocument): string {
  const { trace, scenario, end } = overviewOfRun(document)
  return plain(summaryLines(summaryOverviewOf(trace, scenario, wordsFor('en', 'chapters')), end, ' ').join('\n'))
}

function answer(document: ScenarioDocument, seconds: number, subject: Subject, budget = ONLY_CAUSE) {
  const result = answerAt(document, seconds, subject, budget)
  expect(result.zh).not.toMatch(/[{}]|undefined|serving|instance|task/)
  return { ...result, en: plain(result.en) }
}

it.each([
  [
    'lost-kill',
    /must stop is out of reach[^]*from 60 s to 61.1 s. Marathon repeats the kill after 30 s/,
    'out of contact',
  ],
  ['failing-no-count', '(11 failures; 2 of 3 running since 12.7 s)', 'was down'],
  ['typical-split', 'Typically 6 tasks for ci, 3 for ml, 3 for bi [3.0–40.0 s]', '1 for bi'],
  ['rollback-leftover', /was down from 25 s to 50.6 s.*\n50.0 s {2}Roll back/, 'old instance is running'],
  ['other-instances', '4 instances were assigned to agent-1', 'other instances'],
  [
    'outage-count',
    'was down from 9.1 s to 11.3 s, from 29.1 s to 38 s, from 40 s to 47.1 s, and 2 other times',
    /was down from[^]*was down from/,
  ],
  [
    'outlasting-outage',
    /\[3.0–49.9 s\]\n +\/cart was down from 10 s to 17.1 s, .* and from 34.1 s to 70.1 s/,
    'down from 34.1 s',
  ],
  [
    'lost-accept',
    /3 launches have not reached agent-1 \[40.0–30.*\n30.* is running.*\n +The first accept was lost/,
    /40.0 s {2}\/web is running/,
  ],
  [
    'stalled-upgrade',
    /35.0 s {2}\/web is waiting: .* out of contact \(6 serving.*\[35.0–74.9 s\][^]*77.4 s {2}\/web is running/,
    '40.0 s',
  ],
  ['backoff-over', '2 launches have not reached agent-1 (1 of 3 running) [30.0–56.0 s]', 'delayed'],
  [
    'resumed-upgrade',
    /\(after waiting until 110 s\).*\n.*down from 85 s to 110 s.* found more instances than the target of 2, and killed 2 old ones/,
    'strategy',
  ],
  ['scale-back', /down from 80 s to 117 s.* stops running ones before those that still wait for an offer/, 'upgrade'],
  ['master-down', 'Marathon exits on purpose because the previous leader is gone.', 'and is restarted'],
  [
    'partial-recovery',
    /2 of 4 instances from 35 s to 36 s[^]*down from 36 s to 55 s, and had only 2 of 4 instances from 55.1 s on/,
    'instances at 80 s',
  ],
  ['all-hosts-off', 'agent-1 and agent-2 are unavailable', 'agent-1 is unavailable'],
  ['lost-last-acknowledgement', 'node gets no acknowledgement, and repeats the update after 10 s', 'waiting'],
  ['same-task-id', /25.0 s {2}shipper is running: 1 task on node.*\n +One task from before/, /health|waiting/],
  ['relaunch', /25.0 s {2}shipper is running: 2 tasks on node-1.*\n +2 tasks from before.* on node-2/, 'waiting'],
  ['old-tasks-fill-cluster', 'shipper is waiting: no agent has 3 CPUs free (0 of 2 running)', '2 of '],
])('the summary of %s', (name, right, wrong) => {
  const text = summary(read(name))
  expect(text).toMatch(right)
  expect(text).not.toMatch(wrong)
})

describe('an answer', () => {
  it('names a lost kill, and the outage that follows the repair', () => {
    const { en, why } = answer(read('lost-kill'), 40, DB, FULL_BUDGET)
    expect(why).toBe('KillUnanswered')
    expect(en).toContain('Marathon wants to stop one instance on agent-1, but no kill can get through.')
    expect(en).toContain('within 22 s; /db is down from 60 s to 61.1 s')
  })

  it('counts and ranks fixes by serving instances', () => {
    const { en, fixes } = answer(read('equal-fixes'), 40, WEB, ONLY_FIXES)
    expect(en.split('\n').slice(-3)).toEqual([
      '- Repair the link between master and agent-1, and restart agent-2: all 3 are running within 5 s',
      '- Restart agent-2: all 3 are serving within 5 s; 1 instance stays on agent-1, which the master cannot reach',
      '- Repair the link between master and agent-1: 2 of 3 keep serving; it leaves 1 instance missing',
    ])
    expect(fixes[1]).toMatchObject({ observed: { running: 2, serving: 3 }, price: { missing: 1, cutOff: 1 } })
  })

  it('does not call the cluster full if a task group fits on no single agent', () => {
    const { en, why } = answer(read('cluster-full'), 30, { framework: 'mpi' })
    expect([why, en.split('\n')[1]]).toEqual([
      'ClusterFull',
      'It needs 3.1 CPUs on one agent, and none has more than 3 free.',
    ])
  })

  it('warns that waiting loses a volume which the repair keeps', () => {
    const document = read('volume-cut-off')
    const { en, fixes } = answer(document, 40, DB, FULL_BUDGET)
    expect(en).toContain(
      'at 107.1 s; 1 old instance keeps serving on agent-1, which the master cannot reach. /db gets a new, empty persistent volume',
    )
    expect(fixes).toMatchObject([{ does: 'healLink', price: { safeguards: [] } }])
    document.actions.push({ atMs: 35_000, do: 'healLink', between: ['master', 'agent-1'] })
    expect(answer(document, 40, DB, ONLY_NEXT).en).toContain('at 61.1 s. /db is down from 60 s to 61 s.\n')
  })

  it('has a fix for now during a long unreachable strategy, for an app and for a pod', () => {
    const document = read('long-strategy')
    expect(answer(document, 300, WEB, ONLY_FIXES).en).toContain(':\n- Restart /web: 1 of 1 is running within 2 s')
    const { unreachableStrategy } = document.actions[0].app
    const containers = [{ name: 'main', resources: { cpus: 0.5, mem: 128 }, exec: { command: { shell: './serve' } } }]
    const pod = { id: '/web', containers, scheduling: { unreachableStrategy } }
    document.actions[0] = { atMs: 2000, framework: 'marathon', ...podRequest(pod) }
    expect(answer(document, 300, WEB, ONLY_FIXES).en).toContain(
      ':\n- Kill the unreachable instance with wipe: 1 of 1 is running within 2 s',
    )
  })
})

describe('a scheduler without its stored data', () => {
  it('has none of the tasks that use the resources', () => {
    const { en, instances } = answer(read('old-tasks-fill-cluster'), 90, SHIPPER)
    expect(en).toMatch(/0 of 2 running at 90 s. 2 tasks from before shipper lost its stored data .* failover timeout/)
    expect(instances).toEqual({ wanted: 2, serving: 2, running: 0 })
  })

  it('does not know the old instances of an app that is submitted again', () => {
    expect(answer(read('submitted-again'), 90, WEB).en).toContain(
      'but should have 2. 2 old instances are on node-1, but Marathon lost its stored data and no longer knows them.',
    )
  })

  it.each([
    ['same-task-id', ['ended', 'running']],
    ['relaunch', ['ended', 'ended', 'running', 'running']],
  ])('loses only its old tasks at the failover timeout: %s', (name, states) => {
    const document = read(name)
    document.frameworks[0].failoverTimeoutMs = 30_000
    const lastSteps = historyOf(overviewOfRun(document)).tasks.map(({ steps }) => steps.at(-1))
    expect(lastSteps).toMatchObject(states.map((state) => ({ state, discrepancy: null })))
  })

  it('starts a queue from the beginning, in one chapter', () => {
    const document = read('relaunch')
    Object.assign(document.frameworks[0].tasks[0], { count: 20, runMs: 15_000 })
    expect(summary(document)).toMatch(
      /without its stored data\n25.0 s {2}shipper is waiting: no agent[^]*\(16 finished\)/,
    )
  })

  it('does not wait for a job that was submitted to the earlier process', () => {
    const document = read('relaunch')
    const tasks = document.frameworks[0].tasks.splice(0)
    document.actions.unshift({ atMs: 2000, do: 'submitTasks', ...SHIPPER, tasks })
    expect(answer(document, 90, SHIPPER)).toMatchObject({ waiting: false, instances: { wanted: 0, serving: 2 } })
  })
})

it.each([
  ['lost-accept', 20, WEB, 'Restart the master: all 3 are running within 288 s', 'does not help'],
  ['stalled-upgrade', 50, WEB, 'Restart agent-1: the 3 new instances are healthy', 'to pass the health check'],
  ['fix-omits-old', 40, WEB, '2 of 3 new instances are running within 7 s; 1 old instance keeps serving', 'missing'],
  ['kill-lasts', 50, WEB, 'Lower /web from 3 CPUs to 2 CPUs', 'Kill the old instance'],
  ['backoff-over', 40, WEB, 'The launches of 2 instances have not reached agent-1.', 'delayed'],
  ['volume-untold', 40, DB, /waiting then: Marathon counts .* persistent volume is bound to its agent/, '  '],
  ['filter-end', 40, { framework: 'etl' }, 'filtered until 82 s', '60.9'],
  [
    'slow-check',
    200,
    WEB,
    /The check timed out[^]*\n- Let Mesos run the health checks .*: 2 of 2 are healthy within 16 s\n/,
    'assumed',
  ],
  ['cut-checks', 80, WEB, /run:\n- Let Mesos run the health checks .*: all 3/, 'assumed to pass'],
])('the answer for %s at %i s', (name, seconds, subject, right, wrong) => {
  const { en } = answer(read(name), seconds, subject, FULL_BUDGET)
  expect(en).toMatch(right)
  expect(en).not.toMatch(wrong)
})
