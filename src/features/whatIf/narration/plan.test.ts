import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { LARGE } from '#content/scenarios/large.ts'
import { runWhatIf } from '#features/whatIf/analysis/runTrial.ts'
import { eventText } from '#features/whatIf/ui/wording.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { describe, expect, it } from 'vitest'
import { exceedsBudget } from '#features/whatIf/facts/budget.ts'
import { settingsAt } from './choices.ts'
import { notesOf } from './circumstances.ts'
import { planAt } from './plan.ts'

const framework = 'marathon'
const WEB = { id: '/web', cmd: './serve', cpus: 1, mem: 256, instances: 3 }
const submit = (more = {}) => ({ do: 'submitApp', framework, app: { ...WEB, ...more } })
const update = (app, force = false) => ({ do: 'updateApp', framework, app: { id: '/web', ...app }, force })
const request = (method, path, body, more = {}) => ({
  do: 'request',
  framework,
  method,
  path,
  ...(body && { body }),
  ...more,
})
const scale = (instances) => ({ do: 'scaleApp', framework, app: '/web', instances, force: true })
const pod = (cpus, id = null) => ({
  framework,
  ...podRequest(
    { id: '/web', containers: [{ name: 'a', exec: { command: { shell: './serve' } }, resources: { cpus, mem: 64 } }] },
    id,
  ),
})
const ROLL_BACK = { do: 'cancelDeployment', framework, app: '/web' }
const POWER_OFF = { do: 'powerOff', agent: 'agent-1' }
const CHECK = {
  protocol: 'COMMAND',
  command: { value: 'true' },
  delaySeconds: 1,
  intervalSeconds: 2,
  timeoutSeconds: 1,
}
const BROKEN = update({
  env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
  healthChecks: [{ ...CHECK, gracePeriodSeconds: 7200 }],
})

/** The actions happen at 10 s, 110 s, 210 s and so on. The cursor is 90 s after the last. */
function runOf(...actions) {
  const document = { ...PLAYGROUND, actions: actions.map((one, n) => ({ atMs: 10_000 + 100_000 * n, ...one })) }
  const at = 100_000 * actions.length
  const scenario = parseScenario({ ...document, untilMs: at + 5000 }).value
  const { trace } = simulate(scenario, { bodies: true })
  const now = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
  return { now, document, plan: (setting = '', subject?) => planAt(now, document, WORDS, { setting, subject }).value }
}

function rowOf(plan, value) {
  for (const steps = runWhatIf(plan.document, { ...plan, value }); ;) {
    const step = steps.next()
    if (step.done) return step.value.outcome ?? step.value
  }
}

describe('after a broken version, its rollback and a dead host', () => {
  const { plan, now, document } = runOf(submit(), BROKEN, ROLL_BACK, POWER_OFF)

  it.each([
    ['missedPings', 310_000, 4],
    ['minimumHealthCapacity', 110_000, 3],
    ['maximumOverCapacity', 110_000, 3],
    ['gracePeriod', 110_000, 3],
    ['mem', 10_000, 1],
  ])('tries %s from %i ms, with %i actions', (setting, fromMs, length) => {
    expect(plan(setting)).toMatchObject({ hasEvent: true, fromMs })
    expect(plan(setting).document.actions).toHaveLength(length)
  })

  it('names the update, not its rollback', () => {
    expect(eventText(WORDS, plan('minimumHealthCapacity').event)).toMatch(/updat/)
  })

  it('shows the outage that no minimum capacity causes', () => {
    const { service, upgrade } = rowOf(plan('minimumHealthCapacity'), 0)
    expect(service.downMs).toBeGreaterThan(95_000)
    expect(upgrade.isRolledBack).toBe(true)
  })

  it('changes the grace period of the broken version', () => {
    expect(plan('gracePeriod').place.value).toBe(7200)
    expect(rowOf(plan('gracePeriod'), 10).markCount).toBeGreaterThan(3)
  })

  it('lists the settings that have no event apart', () => {
    const { withoutEvent } = settingsAt(now, document, [])
    expect(withoutEvent).toEqual(['failoverTimeout', 'launchTimeout', 'offerTimeout', 'declineFor', 'backoffFactor'])
    expect(withoutEvent.filter((id) => plan(id).hasEvent)).toEqual([])
  })
})

it('notes an outage that a flag of the master changes before the period', () => {
  const pinned = submit({ constraints: [['hostname', 'LIKE', 'agent-[12]']] })
  const plan = runOf(pinned, POWER_OFF, { ...POWER_OFF, agent: 'agent-2' }).plan('missedPings')
  const notes = notesOf(rowOf(plan, 1).circumstances, rowOf(plan, 5).circumstances)
  expect(notes).toMatchObject([{ kind: 'earlier', measure: 'downMs' }])
})

describe.each(['minimumHealthCapacity', 'maximumOverCapacity'])('%s', (setting) => {
  const group = (cmd) => request('PUT', '/v2/groups/shop', { apps: [{ ...WEB, id: 'web', cmd }] })
  const restart = { do: 'restartApp', framework, app: '/web' }

  it.each([
    ['an app', [submit(), BROKEN, ROLL_BACK, update({ cmd: './v2' })], 3],
    ['a pod', [pod(1), pod(2, '/web'), pod(0.5, '/web')], 2],
    ['a group', [group('./v1'), group('./v2'), group('./v3')], 2],
    ['a restart after scaling', [submit(), update({ instances: 2 }), restart], 0],
  ])('changes only the deployed definition for %s', (_, actions, index) => {
    const plan = runOf(...actions).plan(setting)
    const [before, after] = [plan.document.actions, plan.place.withValue(0).actions]
    expect(after.toSpliced(index, 1)).toEqual(before.toSpliced(index, 1))
    expect(JSON.stringify(after[index])).toContain(`"${setting}":0`)
    expect(notesOf(rowOf(plan, 0).circumstances, rowOf(plan, 1).circumstances)).toEqual([])
  })
})

it.each(['missedPings', 'perHost'])('tries %s on the app’s outage, not on a later empty host', (setting) => {
  const emptyHost = [
    { do: 'addAgent', agent: { id: 'spare' } },
    { ...POWER_OFF, agent: 'spare' },
  ]
  const { plan } = runOf(submit(), POWER_OFF, ...emptyHost, scale(4))
  expect([plan(setting).fromMs, plan(setting, '/web').fromMs]).toEqual([110_000, 110_000])
  expect(runOf(submit(), POWER_OFF, ...emptyHost).plan(setting, '/web').fromMs).toBe(110_000)
  expect(runOf(submit(), ...emptyHost, scale(4)).plan(setting, '/web').fromMs).toBe(210_000)
})

it('dates duplicates from the cut link, not from a later action', () => {
  const plan = runOf(submit(), { do: 'cutLink', between: ['master', 'agent-1'] }, scale(2)).plan('missedPings')
  expect([1, 5].map((pings) => Math.round(rowOf(plan, pings).duplicates.fromMs / 1000))).toEqual([136, 196])
})

it('keeps the actions between a fault and its repair', () => {
  const { plan } = runOf(submit(), POWER_OFF, update({ cmd: './v2' }), { ...POWER_OFF, do: 'restartAgent' }, scale(4))
  expect(plan('missedPings').actions.map((action) => action.do)).toEqual(['powerOff', 'updateApp', 'restartAgent'])
  expect(plan('minimumHealthCapacity').actions.map((action) => action.do)).toEqual(['updateApp'])
})

it('finds the event of the chosen app, and the start of a crash loop', () => {
  const { plan } = runOf(submit(), update({ cmd: 'sleep 5; exit 1' }), submit({ id: '/api' }))
  expect(plan('backoffFactor')).toMatchObject({ fromMs: 110_000, target: { workload: { id: '/web' } } })
  expect(plan('backoffFactor', '/api').hasEvent).toBe(false)
  expect([plan('mem').fromMs, plan('mem', '/web').fromMs]).toEqual([210_000, 10_000])
})

it('tries a weight on the agent that the roles divide after it was set', () => {
  const setWeight = { do: 'setWeight', role: 'shop', weight: 2 }
  const addAgent = { do: 'addAgent', agent: { id: 'agent-4' } }
  const { plan } = runOf(submit(), submit({ id: '/shop/api', role: 'shop' }), setWeight, addAgent)
  expect(plan('weight', 'shop')).toMatchObject({ hasEvent: true, fromMs: 310_000, place: { value: 2 } })
})

it('counts a host fault only if an app existed at that time', () => {
  const destroy = { do: 'destroyApp', framework, app: '/web' }
  expect(runOf(submit(), destroy, POWER_OFF).plan()).toMatchObject({ setting: 'cpus', fromMs: 10_000 })
  const { plan } = runOf(submit(), POWER_OFF, destroy, { ...POWER_OFF, do: 'restartAgent' })
  expect(plan('perHost')).toMatchObject({ hasEvent: true, fromMs: 110_000 })
})

it('suggests the size, not the upgrade strategy, for an update of an app that never ran', () => {
  expect(runOf(submit({ cpus: 6 }), update({ cpus: 4 }, true)).plan().setting).toBe('cpus')
})

it.each([
  ['a rollback', 1, [submit(), update({ cpus: 5 }), ROLL_BACK]],
  ['a rollback and a scaling', 1, [submit(), update({ cpus: 5 }), ROLL_BACK, scale(4)]],
  ['the rollback of a pod', 1, [pod(1), pod(5, '/web'), ROLL_BACK]],
  ['a refused update', 5, [submit({ cpus: 5 }), update({ cpus: -1 }, true)]],
  ['a lost update', 1, [submit(), { do: 'loseNext', from: 'client', to: framework }, update({ cpus: 2 }), scale(4)]],
  ['a PATCH', 2, [submit(), request('PATCH', '/v2/apps/web', { cpus: 2 })]],
  ['a PUT that creates the app', 2, [request('PUT', '/v2/apps/web', { cmd: './serve', cpus: 2 })]],
  ['a PUT after a deletion', 1, [submit({ cpus: 2 }), request('DELETE', '/v2/apps/web'), update({ cmd: './serve' })]],
  [
    'a PUT that replaces the app',
    1,
    [submit({ cpus: 2 }), request('PUT', '/v2/apps/web', { cmd: './b' }, { query: { partialUpdate: 'false' } })],
  ],
  ['a PUT of a list', 2, [request('PUT', '/v2/apps', null, { list: [{ ...WEB, cpus: 2 }] })]],
  ['a PUT of a group', 2, [request('PUT', '/v2/groups/shop', { apps: [{ ...WEB, id: 'web', cpus: 2 }] })]],
])('has the scheduler’s value after %s, and changes the definition in force', (_, cpus, actions) => {
  const plan = runOf(...actions).plan('cpus')
  expect(plan.place.value).toBe(cpus)
  const sizes = rowOf(plan, 0.5).placement.agents.flatMap(({ blocks }) => blocks.map((block) => block.cpus))
  expect(new Set(sizes)).toEqual(new Set([0.5]))
})

it('says so if a value never reaches the scheduler', () => {
  const plan = runOf(submit(), update({ cpus: 2 })).plan('cpus')
  const loss = { atMs: 100_000, do: 'loseNext', from: 'client', to: framework }
  const document = { ...plan.document, actions: [...plan.document.actions, loss] }
  expect(rowOf({ ...plan, document }, 0.5)).toEqual({ state: 'notApplied' })
})

it('expects 10,000 agents with 50 frameworks to exceed the budget, but not 1,000', () => {
  const scenario = parseScenario(LARGE).value
  const smaller = { ...scenario, agents: scenario.agents.slice(0, 1000) }
  expect(exceedsBudget({ scenario, at: 5000, ordinal: 1_000_000 }, 30_000)).toBe(true)
  expect(exceedsBudget({ scenario: smaller, at: 5000, ordinal: 100_000 }, 360_000)).toBe(false)
})
