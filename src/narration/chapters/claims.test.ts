/** Runs whose summary or answer is easily misleading, each with its right value. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { describe, expect, it } from 'vitest'
import { summaryOverviewOf } from '../contest/summaryOverview.ts'
import { statusDetails } from '../text/statusText.ts'
import { explain } from '#facts/why/explain.ts'
import { act } from './chapters.fixture.ts'
import { overviewOfRun } from './overview.fixture.ts'
import { summaryLines } from './summary.ts'

const words = wordsFor('en', 'chapters')

function run(name: string, edit?: (document) => unknown) {
  const document = JSON.parse(readFileSync(new URL(`__cases__/claims/${name}.json`, import.meta.url), 'utf8'))
  edit?.(document)
  const { trace, scenario, end, chapters } = overviewOfRun(document)
  const summary = summaryLines(summaryOverviewOf(trace, scenario, words), end, ' ')
    .join('\n')
    .replaceAll('\u00a0', ' ')
  const answer = (framework: string) => explain({ trace, scenario, ordinal: end, at: document.untilMs }, { framework })
  return { summary, chapters, answer }
}

const container = (name) => ({ name, resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'serve' } } })
const post = (kind, definition) =>
  act(3000, 'request', { method: 'POST', path: `/v2/${kind}`, body: { id: '/web', ...definition } })

describe('a summary', () => {
  it.each([
    ['no-task', '/web was down from 35 s on.', /No effect/],
    ['not-marked', 'That instance is on agent-1, which the master cannot reach.', /not marked|currently list/],
    ['late-split', '0 tasks for etl, 8 for train (from 129.1 s on)', /20 tasks for etl, 0 for train \(/],
    ['executor-blamed', '52.8 s  A new instance of /web is running on agent-1', /executor|loses 1/],
    ['later-victim', 'Rack c loses power. After 85.3 s', /is unreachable/],
    ['since-unchanged', '4 of 4 serving, 3 old and 1 new from 41.1 s', /since/],
    ['late-free', 'no agent has 3 CPUs free [15.0–70.0 s]', /It needs/],
    ['delay-over', 'keeps failing: its container did not start (24 failures', /relaunch|starts \/crm\/api first/],
    ['still-degraded', 'from 159.1 s on, and 4 other times.', /to 170 s/],
    ['stillthere', 'Its failover timeout is 0', /Both are|loses 2/],
  ])('of %s says "%s"', (name, right, wrong) => {
    const { summary } = run(name)
    expect(summary).toContain(right)
    expect(summary).not.toMatch(wrong)
  })

  it.each([
    ['the master is down', { do: 'crashMaster' }],
    ['Marathon is down', { do: 'crashScheduler', framework: 'marathon' }],
    ['its agent is unreachable', { do: 'cutLink', between: ['master', 'agent-1'] }],
  ])('shows the failure of a pod that an action names while %s', (_, fault) => {
    const actions = [
      post('pods', { containers: ['main', 'side'].map(container) }),
      { atMs: 20_000, ...fault },
      { atMs: 110_000, do: 'failTask', task: '/web' },
    ]
    const { summary } = run('no-task', (one) => Object.assign(one, { actions, untilMs: 120_000 }))
    expect(summary).toContain('/web was down from 110 s on.')
  })

  it.each([1, 2, 3])('gives the count that held during an ended wait, and no details (seed %i)', (seed) => {
    expect(run('passing-count', (one) => (one.seed = seed)).summary).toMatch(/\(6 of 9 running\) \[.*\]\n\d/)
  })

  it('counts a loss once, and the label includes the instances that were not serving yet', () => {
    const { summary, chapters } = run('lost-count')
    expect(summary).toContain('6 tasks die on 3 agents')
    expect(summary).not.toContain('/web loses')
    expect(chapters.map(({ label }) => label)).toContainEqual(expect.stringMatching(/^\/web loses 6\sinstances/))
  })
})

it('blames a failover timeout of 0 for a removal, but not for a teardown', () => {
  expect(run('stillthere').answer('jobs').facts.noFailover).toBe(true)
  const { facts } = run('stillthere', ({ actions }) => (actions[0].do = 'teardown')).answer('jobs')
  expect(facts).toEqual({ framework: 'jobs', how: 'removed' })
})

describe.each(['mine', 'My Scheduler'])('an outside scheduler that subscribes as %s', (name) => {
  const outside = (file: string, ...later: object[]) =>
    run(file, ({ actions }) => {
      actions[0].call.subscribe.framework_info.name = name
      actions.push(...later.map((action) => ({ atMs: 5000, ...action })))
    })

  it('is connected, and its wishes are unknown', () => {
    const { summary, answer } = outside('ownscheduler')
    expect(answer('mine')).toMatchObject({ waiting: false, why: null, instances: { serving: 1 } })
    expect(statusDetails(words, answer('mine')).join(' ')).toMatch(/is connected.*TASK_STARTING.*is unknown/)
    expect(summary).not.toMatch(/is down|not connected|count/)
  })

  it('is not connected after its connection closes', () => {
    const { answer } = outside('ownscheduler', { do: 'crashScheduler', framework: 'mine' })
    expect(statusDetails(words, answer('mine')).join(' ')).toContain('removed mine. Its failover timeout is 0')
  })

  it('is disconnected, not down, after the master has crashed', () => {
    const { summary } = outside('noack', { do: 'crashMaster' })
    expect(summary).toContain('its scheduler is disconnected')
    expect(summary).not.toMatch(/is down|acknowledged/)
  })

  it('hears of a lost agent without acknowledgements', () => {
    const { summary } = outside('noack', { do: 'powerOff', agent: 'node' })
    expect(summary).toContain('Mesos reports TASK_LOST')
    expect(summary).not.toContain('no later status update')
  })

  it('has its launch refused for a wrong list of offers', () => {
    const { summary, answer } = outside('refusedaccept')
    expect(summary).toMatch(/The master rejected the launch\..*Duplicate offer/)
    expect(answer('mine')).toMatchObject({ why: null, failures: { reason: 'REASON_INVALID_OFFERS' } })
  })

  it('does not learn of an end without acknowledgements', () => {
    expect(outside('noack').summary).toMatch(/finished \(at 8(\.1)? s\).*\n +mine has not acknowledged TASK_STARTING/)
  })
})

describe('a launch is timed until its checks have passed', () => {
  const check = { intervalSeconds: 2, timeoutSeconds: 1 }
  const app = { cmd: 'serve', portDefinitions: [{ port: 0, name: 'http-api' }] }
  const healthChecks = [{ ...check, protocol: 'HTTP', portIndex: 0 }]
  const side = { ...container('side'), healthCheck: { ...check, exec: { command: { shell: 'true' } } } }

  it.each([
    ['running', 'apps', app],
    ['healthy', 'apps', { ...app, healthChecks }],
    ['ready', 'apps', { ...app, healthChecks, readinessChecks: [check] }],
    ['healthy', 'pods', { containers: [container('main'), side, container('log')] }],
  ])('and is then called %s (%s)', (state, kind, definition) => {
    const { chapters } = run('no-task', (one) => (one.actions = [post(kind, definition)]))
    expect(chapters.at(-1).result).toMatch(new RegExp(`^${state} after`))
  })
})
