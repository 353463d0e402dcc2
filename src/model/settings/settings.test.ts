import { describe, expect, it } from 'vitest'
import { parseProcess } from '../bcs/process.ts'
import { podRequest } from '../marathon/podDocument.ts'
import { SETTINGS } from './settings.ts'

const framework = 'marathon'
const FRAMEWORKS = [
  { id: framework, kind: 'marathon' },
  { id: 'bcs', kind: 'bcs' },
]
const documentOf = (...actions) => ({
  version: 1,
  agents: [{ id: 'a' }],
  frameworks: FRAMEWORKS,
  actions: actions.map((action, n) => ({ atMs: 1000 * n, ...action })),
})
const submit = (app) => ({ do: 'submitApp', framework, app: { id: '/web', ...app } })
const update = (app) => ({ ...submit(app), do: 'updateApp' })
const WEB = { framework, workload: { kind: 'app', id: '/web' } }
const appsWith = (id, value, ...actions) =>
  SETTINGS[id]
    .place(documentOf(...actions), WEB)
    .withValue(value)
    .actions.map(({ app }) => app)

describe('a setting of an app', () => {
  it('changes from the action that last set it, also where an update repeats it', () => {
    const apps = appsWith(
      'cpus',
      3,
      submit({ cpus: 1 }),
      update({ cpus: 2 }),
      update({ cmd: 'b' }),
      update({ cpus: 2 }),
    )
    expect(apps.map(({ cpus }) => cpus)).toEqual([1, 3, undefined, 3])
  })

  it('changes from the submission if it was never set', () => {
    const apps = appsWith('backoffFactor', 2, submit({}), update({ cmd: 'b' }))
    expect(apps.map(({ backoffFactor }) => backoffFactor)).toEqual([2, undefined])
  })

  it('ignores a refused update', () => {
    const document = documentOf(submit({ cpus: 1 }), update({ cpus: 2 }))
    expect(SETTINGS.cpus.place(document, { ...WEB, refused: [1] }).value).toBe(1)
  })

  it('is found in a group and among the stored apps', () => {
    const group = { do: 'submitGroup', framework, group: { id: '/', apps: [{ id: 'web', mem: 64 }] } }
    expect(SETTINGS.mem.place(documentOf(group), WEB).withValue(32).actions[0].group.apps[0].mem).toBe(32)
    const stored = { ...documentOf(), frameworks: [{ ...FRAMEWORKS[0], apps: [{ id: '/web' }] }] }
    expect(SETTINGS.mem.place(stored, WEB).withValue(32).frameworks[0].apps).toEqual([{ id: '/web', mem: 32 }])
  })

  it('has an imported app launched anew only if it decides where its tasks fit', () => {
    const tasks = ['web', 'api'].map((app) => ({
      id: `${app}.instance-3f0c7a52-91de-11e9-8f1a-02420a000001._app.1`,
      framework,
    }))
    const imported = {
      version: 1,
      agents: [{ id: 'a', tasks }],
      frameworks: [{ ...FRAMEWORKS[0], apps: [{ id: '/web' }] }],
    }
    expect(SETTINGS.cpus.place(imported, WEB).withValue(2).agents[0].tasks).toEqual([tasks[1]])
    expect(SETTINGS.backoffFactor.place(imported, WEB).withValue(2).agents[0].tasks).toEqual(tasks)
  })

  it('reads UNIQUE as one per host, and keeps other constraints', () => {
    const rack = ['rack', 'MAX_PER', '3']
    const submission = submit({ constraints: [['hostname', 'UNIQUE'], rack] })
    expect(SETTINGS.perHost.place(documentOf(submission), WEB).value).toBe(1)
    expect(appsWith('perHost', null, submission)[0].constraints).toEqual([rack])
  })

  it('keeps the upgrade strategy that a volume implies', () => {
    const [app] = appsWith(
      'minimumHealthCapacity',
      0,
      submit({ container: { volumes: [{ persistent: { size: 1 } }] } }),
    )
    expect(app.upgradeStrategy).toEqual({ minimumHealthCapacity: 0, maximumOverCapacity: 0 })
  })

  it('has no grace period without a health check', () => {
    expect(SETTINGS.gracePeriod.place(documentOf(submit({})), WEB)).toBeNull()
  })
})

it('divides the size of a pod among its containers', () => {
  const containers = [1, 1, 1].map((cpus) => ({ resources: { cpus } }))
  const document = documentOf({ framework, ...podRequest({ id: '/web', containers }) })
  const place = SETTINGS.cpus.place(document, { framework, workload: { kind: 'pod', id: '/web' } })
  expect(place.value).toBe(3)
  expect(place.withValue(1).actions[0].body.containers.map(({ resources }) => resources.cpus)).toEqual([
    0.333, 0.333, 0.334,
  ])
})

it('finds the keys of a BCS process in any letter case', () => {
  const process = {
    kind: 'process',
    Metadata: { name: 'game' },
    Spec: { procName: 'a', startCmd: 'a', StartGracePeriod: 7 },
  }
  const document = documentOf({ do: 'submitProcess', framework: 'bcs', process })
  const place = SETTINGS.gracePeriod.place(document, { framework: 'bcs', workload: { kind: 'process', id: 'game' } })
  expect(place.value).toBe(7)
  expect(parseProcess(place.withValue(30).actions[0].process).value.processes[0].startGracePeriod).toBe(30)
})

it('changes a weight in the action that last set it, or else in the role', () => {
  const document = documentOf({ do: 'setWeight', role: 'a', weight: 2 }, { do: 'setWeight', role: 'a', weight: 3 })
  const withWeight = (role) => SETTINGS.weight.place(document, { role }).withValue(5)
  expect(withWeight('a').actions.map(({ weight }) => weight)).toEqual([2, 5])
  expect(withWeight('b')).toEqual({ ...document, roles: { b: { weight: 5 } } })
})

it('knows the defaults of the program and of DC/OS', () => {
  expect(SETTINGS.missedPings.place(documentOf()).defaults).toEqual([
    { of: 'Mesos', value: 5 },
    { of: 'DC/OS', value: 20 },
  ])
})

it.each([
  ['missedPings', 20, '--max_agent_ping_timeouts=20'],
  ['offerTimeout', 30_000, '--offer_timeout=30secs'],
  ['offerTimeout', 1500, '--offer_timeout=1500ms'],
  ['launchTimeout', 60_000, '--task_launch_confirm_timeout 60000'],
  ['declineFor', 5000, '--decline_offer_duration 5000'],
  ['failoverTimeout', 60_000, '--failover_timeout 60'],
  ['minimumHealthCapacity', 0.5, 'minimumHealthCapacity: 0.5'],
])('writes %s of %d as the real program takes it', (id, value, text) => {
  const { key, syntax } = SETTINGS[id].place(documentOf(submit({})), WEB)
  expect(syntax(key, value)).toBe(text)
})
