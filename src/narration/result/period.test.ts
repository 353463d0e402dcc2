import { EXAMPLES } from '#content/scenarios/examples.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { describe, expect, it } from 'vitest'
import { withFramework } from '#facts/additions/additions.ts'
import { read } from '../chapters/chapters.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { rollbacksAt } from '../repairs/repairs.ts'
import { after, pauseAfter, resultOf, START, submit } from './result.fixture.ts'

const MARATHON = { framework: 'marathon' }
const ADD_AGENT = { do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096' } }
const onAgent = (name: string) => (n: number) => ({ do: name, agent: `agent-${n}` })
const [powerOff, restart] = [onAgent('powerOff'), onAgent('restartAgent')]
const lastActionMs = ({ document }): number => document.actions.at(-1).atMs
const kindsOf = ({ result }) => result.phases.map(({ kind }) => kind)

const web = after(START, submit('/web', { mem: 512, instances: 3 }))

function podWith(shell: string, method: string, path: string) {
  const containers = [{ name: 'main', resources: { cpus: 1, mem: 64 }, exec: { command: { shell } } }]
  return { do: 'request', ...MARATHON, method, path, body: { id: '/web', containers } }
}

describe.each([
  ['an app', web, { do: 'updateApp', ...MARATHON, app: { id: '/web', cmd: 'sleep 2; exit 1' } }],
  ['a pod', after(START, podWith('serve', 'POST', '/v2/pods')), podWith('sleep 2; exit 1', 'PUT', '/v2/pods/web')],
])('the rollback of %s in a crash loop', (_, start, update) => {
  const failing = after(start, update)
  const repaired = after(failing, rollbacksAt(failing)[0])

  it('happens within a second', () => {
    expect(lastActionMs(repaired) - failing.at).toBeLessThanOrEqual(1000)
  })

  it('is good news, with the cost since the update', () => {
    expect(repaired.result).toMatchObject({
      after: 'After /web was rolled back',
      headline: '/web is running again',
      isTrouble: false,
      detail: expect.stringMatching(/^\/web was down from 23.1\ss to .*, and from 33.3\ss to 34(\.1)?\ss\./),
      period: { fromMs: lastActionMs(failing) },
    })
  })

  it('calls only the instances of the restored version v3', () => {
    const run = read({ ...repaired.document, untilMs: repaired.at })
    const labels = run.body(run.of('/web').at(-1)).rows.map(({ label }) => label)
    expect(labels.join()).toContain('v3 of /web')
    expect(labels.join()).not.toMatch(/v3 of \/web × [4-9]/)
  })
})

describe('an app with one instance on each host', () => {
  const short = after(START, submit('/web', { instances: 3, constraints: [['hostname', 'UNIQUE']] }), powerOff(1))

  it('is not told of an old outage after a new fault', { tags: 'long' }, () => {
    const { result } = after(short, powerOff(2), powerOff(3), restart(1), restart(2), powerOff(2))
    expect(result).toMatchObject({
      headline: expect.stringMatching(/^\/web has only \d of \d/),
      affected: { downMs: 0 },
    })
  })

  it('gets its instance back with a new agent, and was blocked until then', () => {
    const repaired = after(short, ADD_AGENT)
    expect(repaired.result).toMatchObject({ headline: '/web has its instances back', isTrouble: false })
    expect(kindsOf(repaired)).toEqual(['notice', 'constraint', 'starting'])
  })

  it('has a duration for each count', { tags: 'long' }, () => {
    const { lines } = after(short, powerOff(2), restart(2), ADD_AGENT)
    expect(lines[2]).toMatch(
      /^After agent-1 lost power, .* It was degraded for 18\d s\. For 9\d s, only 1 of 3 instances was serving\./,
    )
  })
})

it('a shortage that lasts comes before an outage that is over', () => {
  const pinned = { constraints: [['hostname', 'UNIQUE']], instances: 3 }
  const both = after(web, submit('/api', pinned))
  const { headline, others } = after(both, { do: 'drainAgent', agent: 'agent-1' }).result
  expect([headline, others[0].text]).toEqual([
    expect.stringMatching(/^\/api has only \d of \d/),
    expect.stringMatching(/^was down for/),
  ])
})

it('freed room is used before playback pauses', () => {
  const full = after(web, submit('/big', { cpus: 4 }), { do: 'scaleApp', ...MARATHON, app: '/web', instances: 10 })
  const freed = after(full, { do: 'destroyApp', ...MARATHON, app: '/big' })
  expect(freed.result).toMatchObject({
    headline: expect.stringMatching(/^\/web is running after \d/),
    detail: expect.stringMatching(/^10 instances/),
  })
  expect(kindsOf(freed)).toContain('room')
})

it.each([1, 15_000])('a team that joins at %i ms has its result when the split stands', (atMs) => {
  const { document } = SCENARIOS.find(({ id }) => id === 'two-frameworks')
  const pause = pauseAfter(withFramework(document, scenarioOf(document), 'batch', atMs), atMs)
  const later = resultOf({ ...pause, ordinal: pause.trace.ordinalAt(pause.at + 9000), at: pause.at + 9000 })
  expect(pause.result.splits[0].parts).toHaveLength(3)
  expect(pause.result.splits).toEqual(later.result.splits)
})

it('a removed framework waits for no offer', () => {
  expect(kindsOf(after(web, { do: 'teardown', ...MARATHON }))).toEqual(['removed'])
})

it('an unhealthy process is an outage while Marathon is down, and its recovery a repair', () => {
  const health = (healthy: boolean) => ({ do: 'setHealth', task: '/one', healthy })
  const sick = after(START, submit('/one'), { do: 'crashScheduler', ...MARATHON }, health(false))
  expect([sick, after(sick, health(true))].map(({ result }) => result.headline)).toEqual([
    '/one is down',
    '/one is running again',
  ])
})

it.each([
  ['crash-loop', /\d+ launches had failed, and the backoff/],
  [
    'short-partition',
    /stayed up, but had 3 duplicate instances.*6 instances instead of 3.*returned 50 s after the repair/,
  ],
  ['scheduler-crash', /stayed up.*failover timeout/],
  ['spread-out', /stayed up.*spread over several hosts/],
  ['held-offers', /holding its offer.*no offer timeout/],
  ['declined-offers', /\d+ s until its decline filter ended/],
  ['slow-start', /needs 58 s.*grace period/],
  ['rolling-upgrade', /Version 2 of \/web is running.*3 of 4 instances were serving/],
])('the result of the example %s names its cause', (name, cause) => {
  const { trace, scenario, end } = read(EXAMPLES.find(({ id }) => id === name).document)
  expect(resultOf({ trace, scenario, ordinal: end, at: trace.at[end] }).lines.join(' ')).toMatch(cause)
})

it('lists the wait for a master before the longer wait for the scheduler that follows it', () => {
  const submitMs = lastActionMs(web)
  const failover = [
    { atMs: submitMs + 10, do: 'crashMaster' },
    { atMs: submitMs + 1000, do: 'restartMaster' },
  ]
  const { trace, scenario, end } = read({
    ...web.document,
    actions: [...web.document.actions, ...failover],
    untilMs: 60_000,
  })
  const told = resultOf({ trace, scenario, ordinal: end, at: trace.at[end] })
  expect(kindsOf(told)).toEqual(['master', 'scheduler', 'starting'])
})
