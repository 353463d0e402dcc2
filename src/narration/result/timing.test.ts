// @module-tag long
import { simulate } from '#sim/simulate.ts'
import { sum } from 'd3'
import { expect, it } from 'vitest'
import { launchOfTask } from '../cluster/launch.ts'
import { historyOf } from '#facts/history/history.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'
import { timingAt } from './timing.ts'

const ofWeb = (now) => timingAt(now, WORDS, ({ app }) => app === '/web')
const DOCKER = { instances: 6, cmd: undefined, container: { type: 'DOCKER', docker: { image: 'nginx' } } }

function momentsOf(document) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  return (at: number) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
}

it('does not follow an instance that has died with its host', () => {
  const launch = { ...submit('/web', DOCKER), atMs: 10_000 }
  const document = { ...START.document, actions: [launch, { atMs: 11_100, do: 'powerOff', agent: 'agent-1' }] }
  const end = pauseAfter(document, 11_100)
  expect(ofWeb(end).phases).toEqual(end.result.phases)
  const { phases, scope } = ofWeb({ ...end, at: 60_000, ordinal: end.trace.ordinalAt(60_000) })
  expect(scope).toBe('soFar')
  expect(sum(phases, ({ ms }) => ms)).toBe(50_000)
  expect(phases.find(({ ms }) => ms > 30_000).kind).toBe('strategy')
  const dead = launchOfTask(end, 'marathon', historyOf(end).tasksOn('agent-1')[0].id)
  expect([dead.progress, dead.phases.at(-1).toMs]).toEqual(['failed', 11_100])
})

it('keeps the total of a launch after a later result about another app', () => {
  const launched = after(START, submit('/web', DOCKER))
  expect(launched.result.headline).toContain(ofWeb(launched).time)
  expect(ofWeb(after(launched, submit('/api')))).toEqual(ofWeb(launched))
})

it('shows a launch that is under way, and the last task of a finished job', () => {
  const tasks = [{ id: 'etl', count: 2, cpus: 1, mem: 64, runMs: 2000 }]
  const frameworks = [...START.document.frameworks, { id: 'batch', kind: 'batch', tasks }]
  const actions = [{ ...submit('/web', DOCKER), atMs: 10_000 }]
  const at = momentsOf({ ...START.document, frameworks, actions, untilMs: 30_000 })
  expect(ofWeb(at(12_500))).toMatchObject({ scope: 'soFar', phases: [{ kind: 'offer' }, { kind: 'pulling' }] })
  const { scope, phases } = timingAt(at(30_000), WORDS, ({ framework }) => framework === 'batch')
  expect([scope, phases.at(-1).kind]).toEqual(['lastTask', 'starting'])
})

it.each([
  ['it is being destroyed', { do: 'destroyApp', app: '/web' }],
  ['its scheduler is down', { do: 'crashScheduler' }],
])('shows no wait for a running app while %s', (_, action) => {
  const app = { instances: 3, env: { MESOSCOPE_SHUTDOWN: '20' }, taskKillGracePeriodSeconds: 30 }
  const actions = [
    { ...submit('/web', app), atMs: 10_000 },
    { ...action, framework: 'marathon', atMs: 20_000 },
  ]
  const at = momentsOf({ ...START.document, actions, untilMs: 30_000 })
  expect([20_005, 21_000, 30_000].map((ms) => ofWeb(at(ms)).scope)).not.toContain('soFar')
})

const CHECKED = { ...DOCKER, healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 5 }] }
const secondsOf = ({ phases }) => Object.fromEntries(phases.map(({ kind, ms }) => [kind, Math.round(ms / 1000)]))

it.each([
  ['master', { do: 'crashMaster' }],
  ['scheduler', { do: 'crashScheduler', framework: 'marathon' }],
])('keeps the time of a pull that goes on without the %s', (kind, crash) => {
  const actions = [
    { ...submit('/web', DOCKER), atMs: 10_000 },
    { ...crash, atMs: 11_020 },
  ]
  const at = momentsOf({ ...START.document, actions, untilMs: 30_000 })
  expect(secondsOf(ofWeb(at(15_000)))).toEqual({ offer: 1, pulling: 4 })
  expect(secondsOf(ofWeb(at(26_800)))).toMatchObject({ offer: 1, pulling: 6, [kind]: 10 })
})

it('does not blame a health check for the time after it has passed', () => {
  const actions = [
    { ...submit('/web', CHECKED), atMs: 10_000 },
    { do: 'crashMaster', atMs: 17_300 },
  ]
  const at = momentsOf({ ...START.document, actions, untilMs: 60_000 })
  expect(secondsOf(ofWeb(at(50_000)))).toMatchObject({ health: 15, master: 18 })
})

it('does not call the wait for a health check a late status update if the master crashes during the pull', () => {
  const actions = [
    { ...submit('/web', CHECKED), atMs: 10_000 },
    { do: 'crashMaster', atMs: 11_500 },
    { do: 'restartMaster', atMs: 60_000 },
  ]
  const document = { ...START.document, actions }
  const during = secondsOf(ofWeb(momentsOf({ ...document, untilMs: 30_000 })(25_000)))
  expect(during.reporting).toBeUndefined()
  expect(ofWeb(pauseAfter(document, 60_000)).phases).toEqual([])
  expect(during.health).toBeGreaterThan(5)
})

it('follows the slower host during a crash of the master, and has no phases after its restart', () => {
  const actions = [
    { ...submit('/web', { ...DOCKER, instances: 5 }), atMs: 10_000 },
    { do: 'crashMaster', atMs: 11_020 },
  ]
  const crashed = pauseAfter({ ...START.document, actions }, 11_020)
  const plain = after(START, submit('/web', { ...DOCKER, instances: 5 }))
  const pullOf = (now) => ofWeb(now).phases.find(({ kind }) => kind === 'pulling').time
  expect(pullOf(crashed)).toBe(pullOf(plain))
  expect(ofWeb(after(crashed, { do: 'restartMaster' })).phases).toEqual([])
})
