import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { historyOf } from '#facts/history/history.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { appStateAt, classifyAppStatus } from '#facts/why/appState.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { causeText } from './causeText.ts'
import { appStatusText } from './statusLine.ts'

const words = makeWords('en', en)
const framework = 'marathon'
const WEB = { id: '/web', cmd: 'sleep infinity', cpus: 1.5, mem: 64, instances: 2 }
const FAILING = { healthChecks: [{ protocol: 'COMMAND', command: { value: 'false' }, gracePeriodSeconds: 300 }] }

/** The row of /web, which has one instance on each of two agents, some time after an action at 20 s. */
function rowAfter(action, afterMs, app = {}, form = 'full') {
  const parsed = parseScenario({
    version: 1,
    agents: [{ id: 'agent', count: 2, resources: 'cpus:2;mem:1024;ports:[31000-31009]' }],
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions: [
      { atMs: 10_000, do: 'submitApp', framework, app: { ...WEB, ...app } },
      { atMs: 20_000, ...action },
    ],
  })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const at = 20_000 + afterMs
  const { trace } = simulate(parsed.value, { untilMs: at + 1000 })
  const moment = { trace, scenario: parsed.value, at, ordinal: trace.ordinalAt(at) }
  const state = appStateAt(moment, appsAt(trace, moment.ordinal)[0])
  const cause = causeText(words, moment, historyOf(moment).workload('/web'))
  if (!state) return null
  return `${classifyAppStatus(state)}: ${appStatusText(words, state, cause)[form]}`
}

const scale = (instances) => ({ do: 'scaleApp', framework, app: '/web', instances })
const update = (app) => ({ do: 'updateApp', framework, app: { id: '/web', ...app } })
const CRASH = { do: 'crashScheduler', framework }
const CUT = { do: 'cutLink', between: ['master', 'agent-1'] }

it.each([
  ['runs: 2 of 2 running on 2 agents', scale(2), 5000],
  ['waits: 2 of 3 running; waiting: no agent has 1.5 CPUs free', scale(3), 30_000],
  ['stopped: stopped (0 instances)', scale(0), 10_000],
  [null, { do: 'destroyApp', framework, app: '/web' }, 10_000],
  ['runs: 2 of 2 serving; 1 of them is cut off from the master', CUT, 5000],
  ['runs: 2 of 2 serving; 1 of them is cut off from the master', CUT, 120_000],
  ['unhealthy: 1 of 2 serving; 1 undetected loss', { do: 'powerOff', agent: 'agent-1' }, 5000],
  ['runs: 2 of 2 running; Marathon is down', CRASH, 5000],
  [
    'starts: 2 of 2 serving (all old); 2 new instances have not passed their checks yet',
    update({ cpus: 0.1, ...FAILING }),
    10_000,
  ],
  ['waits: 2 of 2 serving (all old); the upgrade is stuck: no agent has 3 CPUs free', update({ cpus: 3 }), 30_000],
])('reads “%s” after %j', (text, action, afterMs) => {
  expect(rowAfter(action, afterMs)).toBe(text)
})

it('keeps the count when there is little room', () => {
  expect(rowAfter(CRASH, 5000, {}, 'brief')).toBe('runs: 2 of 2; Marathon down')
  expect(rowAfter(CRASH, 5000, {}, 'short')).toBe('runs: 2 of 2 running')
  expect(rowAfter(update({ cpus: 3 }), 30_000, {}, 'brief')).toBe('waits: 2 of 2; upgrade stuck')
})

it('counts the duplicates of instances that are cut off', () => {
  expect(rowAfter(CUT, 120_000, { cpus: 0.6, mem: 64, instances: 4 })).toBe(
    'runs: 6 serving instead of 4; 3 of them are cut off from the master',
  )
})

it('says that a deployment hangs although all instances run', () => {
  const slow = { cpus: 0.1, env: { MESOSCOPE_SHUTDOWN: '90' }, taskKillGracePeriodSeconds: 90 }
  expect(rowAfter(update({ mem: 32 }), 30_000, slow)).toBe(
    'waits: 4 serving instead of 2 (2 old); deployment stuck: waiting for instances to stop',
  )
})

it('says “stopping” between the request and the end of the last task', () => {
  expect([10, 20, 40, 80].map((afterMs) => rowAfter(scale(0), afterMs))).toContain('stopped: stopping')
})

it('does not take a surplus instance for an old version', () => {
  const slow = { env: { MESOSCOPE_SHUTDOWN: '5' }, taskKillGracePeriodSeconds: 9 }
  expect(rowAfter(scale(1), 1000, slow)).toBe('runs: 2 serving instead of 1; 1 is being stopped')
})

it('calls a restart a restart', () => {
  const checks = { cpus: 0.5, healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 8 }] }
  const restart = { do: 'restartApp', framework, app: '/web', force: true }
  expect(rowAfter(restart, 6500, checks, 'brief')).toContain('; restarting')
})

it('a command that exits with 0 keeps finishing', () => {
  expect(rowAfter(scale(2), 30_000, { cmd: 'sleep 10' })).toContain('keeps finishing')
})
