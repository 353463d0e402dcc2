import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { BUILT_IN } from '#content/scenarios/index.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import { ABOUT } from '../scenario/about.ts'
import { parseScenario } from '../scenario/parse.ts'
import { SCENARIO } from '../scenario/table.ts'
import { NOT_SIMULATED, scenarioWarnings } from './scenario.ts'

const BASE = {
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    { id: 'm', kind: 'marathon' },
    { id: 'b', kind: 'batch' },
  ],
}

function warningsOf(parts) {
  const document = { ...BASE, ...parts }
  const parsed = parseScenario(document)
  expect(parsed.error).toBeUndefined()
  return scenarioWarnings(document, parsed.value, document.untilMs ?? 60_000)
}
const acting = (action) => ({ actions: [{ atMs: 3000, ...action }] })
const adding = (agent) => acting({ do: 'addAgent', agent: { id: 'new', resources: 'cpus:4;mem:4096', ...agent } })
const submitting = (app) => acting({ do: 'submitApp', framework: 'm', app: { id: '/web', cmd: 'sleep 9', ...app } })
const TASKS = [{ id: 't', framework: 'b' }]

describe('a warning', () => {
  it.each([
    [adding({ reserved: 'cpus(prod):2' }), '/actions/0/agent/reserved: has no effect without agentId'],
    [adding({ tasks: TASKS }), '/actions/0/agent/tasks: has no effect without agentId'],
    [
      adding({ tasks: TASKS, agentId: 'S9' }),
      '/actions/0/agent/tasks/0/framework: has no effect without /frameworks/1/frameworkId',
    ],
    [adding({ startAtMs: 500_000 }), '/actions/0/agent/startAtMs: has no effect: an added agent starts at'],
    [
      acting({ atMs: 90_000, do: 'crashMaster' }),
      '/actions/0/atMs: never happens: it is due at 90 s, and the run ends at 60 s',
    ],
    [{ agents: [{ id: 'n', count: 3, agentId: 'S1' }] }, '/agents/0/agentId: several agents have the id "S1"'],
    [{ master: { whitelist: ['a', 'z'] } }, '/master/whitelist/1: there is no agent "z"'],
    [
      { frameworks: [{ id: 'm', kind: 'marathon', apps: [{ id: '/Bad', cmd: 'sleep 9' }] }] },
      '/frameworks/0/apps/0: Marathon refuses the app /Bad: /id: ',
    ],
    [
      acting({ do: 'loseNext', from: 'master', to: 'a', name: 'RunTaskMesage' }),
      '/actions/0/name: no message is named "RunTaskMesage", so the action has no effect; did you mean "RunTaskMessage"?',
    ],
    [submitting({ cpus: '0.5' }), '/actions/0/app: Marathon refuses the app /web: /cpus: error.expected.jsnumber'],
    [
      submitting({ contraints: [] }),
      '/actions/0/app/contraints: Marathon ignores this key; did you mean "constraints"?',
    ],
    [submitting({ env: { MESOSCOPE_HEALTHY_AFTER: '30s' } }), '/actions/0/app/env/MESOSCOPE_HEALTHY_AFTER: this value'],
    [submitting({ env: { MESOSCOPE_READY_AFTER: 'Never' } }), '/actions/0/app/env/MESOSCOPE_READY_AFTER: this value'],
    [submitting({ env: { MESOSCOPE_PUL: 'fail' } }), 'did you mean "MESOSCOPE_PULL"?'],
    [
      acting({ do: 'killTask', framework: 'b', task: 't', scale: true }),
      '/actions/0/scale: has no effect with kind: batch',
    ],
    [
      acting({ do: 'submitTasks', framework: 'b', tasks: [{ id: 't', exitCode: 3 }] }),
      '/exitCode: has no effect without runMs',
    ],
  ])('names the path and the cause: %#', (parts, line) => {
    const lines = warningsOf(parts).map(
      (warning) => `${warning.path}: ${warningText(wordsFor('en', 'warnings'))(warning)}`,
    )
    expect(lines).toEqual([expect.stringContaining(line)])
  })

  it('is not given for a built-in scenario, or for values that work', () => {
    for (const { id, document } of BUILT_IN) expect(warningsOf(document), id).toEqual([])
    expect(warningsOf(submitting({ env: { MESOSCOPE_HEALTHY_AFTER: '30', MESOSCOPE_MEMORY: 'leak' } }))).toEqual([])
  })
})

/** The names of all keys of a shape, at any depth. */
function keysIn(shape): readonly string[] {
  if (shape.kind === 'object') return Object.entries(shape.keys).flatMap(([name, key]) => [name, ...keysIn(key.shape)])
  const inner = shape.kind === 'variants' ? Object.values(shape.of) : [shape.of, shape.other]
  return inner.filter((one) => one?.kind).flatMap(keysIn)
}

describe('every key of a scenario', () => {
  const folder = path.resolve(import.meta.dirname, '../../sim')
  const files = readdirSync(folder, { recursive: true }).filter((file) =>
    /(?<!\.test|\.fixture|\.bench)\.ts$/.test(file),
  )
  // Marathon's offer matcher, which the simulator shares with `explain`.
  files.push('../model/demand.ts')
  const code = files.map((file) => readFileSync(path.join(folder, file), 'utf8').replace(/\/\*[^]*?\*\/|\/\/.*/g, ''))
  const used = new Set(code.flatMap((text) => text.match(/\w+/g) ?? []))
  const { master, agentFlags, marathonFlags } = NOT_SIMULATED
  const warned = [...master, ...agentFlags, ...marathonFlags]
  /** Keys that the page shows, that the parser turns into others, or that allow one value. */
  const RESOLVED = [
    'title',
    'en',
    'zh',
    'failedTasks',
    'mesosRole',
    'suppressOffers',
    'allocator',
    'roleSorter',
    'frameworkSorter',
  ]

  it('is read by the simulator, or has a warning', () => {
    const keys = [...new Set(keysIn(SCENARIO))]
    expect(keys.length).toBeGreaterThan(150)
    expect(keys.filter((key) => !used.has(key) && !warned.includes(key) && !RESOLVED.includes(key))).toEqual([])
  })

  it('that is documented as having no effect has a warning', () => {
    const documented = Object.keys(ABOUT).filter((key) => ABOUT[key].includes('No effect here'))
    const set = (keys) => Object.fromEntries(keys.map((key) => [key, 7]))
    const warnings = warningsOf({
      master: set(master),
      agents: [{ id: 'a', flags: set(agentFlags) }],
      frameworks: [{ id: 'm', kind: 'marathon', flags: set(marathonFlags) }],
    })
    const names = (paths) => paths.map((one) => one.split(/[./]/).at(-1)).sort()
    expect(names(warnings.map((warning) => warning.path))).toEqual(names(documented))
  })
})

it('warns of a constraint that names an agent by its id, but not by its host name', () => {
  const agents = [{ id: 'a', hostname: 'db1.example' }]
  const pinned = (value) => warningsOf({ agents, ...submitting({ constraints: [['hostname', 'CLUSTER', value]] }) })
  expect(pinned('a')).toEqual([
    { code: 'pinnedToId', path: '/actions/0/app/constraints', params: { id: 'a', hostname: 'db1.example' } },
  ])
  expect(pinned('db1.example')).toEqual([])
})

it('warns of a failing pull or fetch in an app that has none', () => {
  const found = warningsOf(submitting({ env: { MESOSCOPE_PULL: 'fail', MESOSCOPE_FETCH: 'fail' } }))
  expect(found.map(({ params }) => params.key)).toEqual(['container.docker.image', 'fetch'])
})

it('warns that a limit does not bind a nested role', () => {
  const frameworks = [{ id: 'web', kind: 'batch', role: 'eng/web' }]
  expect(warningsOf({ frameworks, roles: { eng: { quota: { limits: 'cpus:1' } } } })).toMatchObject([
    { code: 'limitNotInherited' },
  ])
})

describe('a role without a framework', () => {
  const paths = (parts) => warningsOf(parts).flatMap(({ code, path }) => (code === 'unusedRole' ? path : []))
  const roles = { red: { weight: 3 } }

  it('has no use for a weight or a limit', () => {
    expect(paths({ roles: { ...roles, blue: { quota: { limits: 'cpus:1' } } } })).toEqual([
      '/roles/red/weight',
      '/roles/blue/quota/limits',
    ])
    expect(paths(acting({ do: 'setWeight', role: 'red', weight: 2 }))).toEqual(['/actions/0/role'])
  })

  it('may have a guarantee, a role below it, or an app', () => {
    expect(paths({ roles: { red: { quota: { guarantees: 'cpus:1' } } } })).toEqual([])
    expect(paths({ roles, frameworks: [{ id: 'b', kind: 'batch', role: 'red/web' }] })).toEqual([])
    expect(paths({ roles, ...submitting({ id: '/red/web', role: 'red' }) })).toEqual([])
  })
})

describe('a BCS process', () => {
  const ports = [{ name: 'main', hostPort: 6400 }]
  const only = (entry) => ({ constraint: { intersectionItem: [{ unionData: [entry] }] } })
  const set = { type: 4, set: { item: ['1'] } }

  it.each([
    [[{ ports, instance: 2 }], ['fixedPort']],
    [[{ ports }], []],
    [[{ ports, instance: 2, ...only({ name: 'hostname', operate: 'UNIQUE' }) }], []],
    [[{ ports }, { ports }], ['fixedPortShared']],
    [[only({ name: 'hostname', operate: 'UNLIKE', text: { value: 'a' } })], ['untypedHolds']],
    [[only({ name: 'hostname', operate: 'MAXPER', text: { value: '2' } })], ['untypedFails']],
    [[only({ name: 'rack', operate: 'CLUSTER', ...set })], ['numericHolds']],
    [[only({ name: 'rack', operate: 'GROUPBY', ...set })], ['numericFails']],
    [[{ resources: { limits: { storage: '100' } } }], ['notSimulated']],
  ])('%j gets %j', (specs, codes) => {
    const actions = specs.map((spec, n) => {
      const process = {
        kind: 'process',
        metadata: { name: `p${n}` },
        spec: { procName: 'p', startCmd: './s', ...spec },
      }
      return { atMs: 3000, do: 'submitProcess', framework: 'bcs', process }
    })
    const cluster = { agents: [{ id: 'a', attributes: { rack: 1 } }], frameworks: [{ id: 'bcs', kind: 'bcs' }] }
    expect(warningsOf({ ...cluster, actions }).map(({ code }) => code)).toEqual(codes)
  })
})

describe('a change that would hang on a real Marathon', () => {
  const web = { id: '/web', cmd: 'sleep 9', instances: 3, portDefinitions: [{ port: 0, name: 'http' }] }
  const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
  const checked = { ...web, upgradeStrategy, healthChecks: [{ protocol: 'HTTP', portIndex: 0 }] }
  const spread = { ...web, constraints: [['hostname', 'GROUP_BY', '3']] }
  const mesosChecks = { healthChecks: [{ protocol: 'MESOS_HTTP', portIndex: 0 }] }
  const update = (keys) => ({ do: 'updateApp', app: { id: '/web', ...keys } })
  const scale = (instances) => ({ do: 'scaleApp', app: '/web', instances })
  const found = (apps, ...actions) =>
    warningsOf({
      frameworks: [{ id: 'm', kind: 'marathon', apps }],
      actions: actions.map((action, i) => ({ atMs: 10_000 * (i + 1), framework: 'm', ...action })),
    }).map(({ code, path: where }) => `${code} ${where}`)

  it.each([
    ['an upgrade', checked, update({ cmd: 'sleep 8' }), ['upgradeHangs /actions/0/app']],
    ['a restart', checked, { do: 'restartApp', app: '/web' }, ['upgradeHangs /actions/0']],
    ['a switch to Mesos checks', checked, update(mesosChecks), ['upgradeHangs /actions/0/app']],
    [
      'that switch in a group',
      checked,
      { do: 'submitGroup', group: { id: '/', apps: [{ ...checked, ...mesosChecks }] } },
      ['upgradeHangs /actions/0/group/apps/0'],
    ],
    ['that switch with spare capacity', checked, update({ ...mesosChecks, upgradeStrategy: {} }), []],
    ['an update of only the number of instances', checked, update({ instances: 2 }), []],
    ['a scale-up with GROUP_BY', spread, scale(6), ['groupByScaled /actions/0']],
    ['that scale-up as an update', spread, update({ instances: 6 }), ['groupByScaled /actions/0/app']],
    ['a scale-up into empty groups', { ...spread, instances: 1 }, scale(3), []],
    ['a scale-down', { ...spread, instances: 6 }, scale(4), []],
  ])('is judged by the stored version: %s', (_, app, action, expected) => {
    expect(found([app], action)).toEqual(expected)
  })

  it('does not repeat the warning of a submitted app, except at the switch that seems to cure it', () => {
    expect(found([], { do: 'submitApp', app: checked }, update({ cmd: 'sleep 8' }), update(mesosChecks))).toEqual([
      'upgradeHangs /actions/0/app/upgradeStrategy',
      'upgradeHangs /actions/2/app',
    ])
  })

  it('advises adding a health check, because a readiness check cannot be run by Mesos', () => {
    const warnings = warningsOf(submitting({ ...web, upgradeStrategy, readinessChecks: [{ portName: 'http' }] }))
    expect(warnings.map(warningText(wordsFor('en', 'warnings'))).join()).toContain('Adding a Mesos health check')
  })
})
