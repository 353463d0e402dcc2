// @module-tag long
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { LAUNCH_STEPS } from '#model/launchFailures.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { currentBranch, playbackMoment } from '#store/session/session.ts'
import { describe, expect, it } from 'vitest'
import { buildActionForm } from '../panels/act/operate/actionForm.ts'
import { actionContextAt } from './actionContext.ts'
import { userOf } from './user.fixture.ts'

const MARATHONS = ['marathon', 'second'].map((id) => ({ id, kind: 'marathon' }))
const fetch = [{ uri: 'https://files.example/web.tgz' }]
const container = (type: string) => ({ type, docker: { image: 'web' } })
const app = (type: string, id = '/web') => ({ id, cmd: './serve', cpus: 1, mem: 64, container: container(type), fetch })
const POD = {
  id: '/web',
  containers: [
    {
      name: 'web',
      exec: { command: { shell: './serve' } },
      resources: { cpus: 1, mem: 64 },
      image: { kind: 'DOCKER', id: 'web' },
      artifacts: fetch,
    },
  ],
}
const SUBMISSIONS = {
  docker: { do: 'submitApp', app: app('DOCKER') },
  mesos: { do: 'submitApp', app: app('MESOS') },
  pod: podRequest(POD),
}

async function open(frameworks, actions, atMs = 5000) {
  const user = await userOf()
  const agents = [{ id: 'agent', count: 2, resources: 'cpus:8;mem:8192;disk:1000;ports:[31000-31099]' }]
  user.app.intents.openDocument({ version: 1, agents, frameworks, actions }, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(atMs)
  user.work()
  const now = () => playbackMoment(user.app.store.getState())
  const namesOf = (matches) => historyOf(now()).workloads.flatMap((one) => (matches(one) ? one.framework : []))
  return {
    ...user,
    now,
    failing: () => namesOf(({ tasks }) => tasks.length > 1),
    serving: () => namesOf((workload) => serviceAt(workload, now().ordinal) > 0),
  }
}

const inBoth = (submission) => MARATHONS.map(({ id }, n) => ({ atMs: 3000 + 20_000 * n, framework: id, ...submission }))
const fault = (more) => ({ atMs: 0, do: 'failLaunches', step: 'start', ...more })

describe('a launch fault with a framework', () => {
  it.each(Object.keys(SUBMISSIONS).flatMap((kind) => LAUNCH_STEPS.map((step) => [step, kind])))(
    'at %s spares the other Marathon’s %s app with that id',
    async (step, kind) => {
      const actions = [fault({ step, framework: 'second', app: '/web' }), ...inBoth(SUBMISSIONS[kind])]
      expect((await open(MARATHONS, actions, 120_000)).failing()).toEqual(['second'])
    },
  )

  it.each([
    [{ app: '/web' }, ['marathon', 'second']],
    [{ framework: 'marathon' }, ['marathon']],
  ])('%j makes the launches of %j fail', async (scope, failing) => {
    const user = await open(MARATHONS, [fault(scope), ...inBoth(SUBMISSIONS.mesos)], 60_000)
    expect(user.failing()).toEqual(failing)
  })

  it('ends with its own repair only', async () => {
    const faults = MARATHONS.map(({ id }) => fault({ framework: id, app: '/web' }))
    const repair = { atMs: 30_000, do: 'repairLaunches', framework: 'second', app: '/web' }
    const user = await open(MARATHONS, [...faults, ...inBoth(SUBMISSIONS.mesos), repair], 90_000)
    expect(user.serving()).toEqual(['second'])
  })

  it.each(LAUNCH_STEPS)('at %s is told like one without, and has its own repair', async (step) => {
    const story = async (scope) => {
      const user = await open([MARATHONS[1]], [])
      const lines = []
      for (const action of [
        { ...SUBMISSIONS.docker, framework: 'second' },
        { do: 'failLaunches', step, ...scope },
        { do: 'scaleApp', framework: 'second', app: '/web', instances: 2 },
        { do: 'repairLaunches', ...scope },
      ]) {
        await user.act(action)
        lines.push(...user.read(), ...(await user.suggestions()).map(({ label }) => label))
      }
      return lines.join('\n')
    }
    const named = await story({ framework: 'second', app: '/web' })
    expect(named).toContain('Repair launches: /web\n')
    expect(named.replaceAll('/web, second', '/web')).toBe(await story({ app: '/web' }))
  })

  it('lists each app once in the form of all actions, and then those of the chosen Marathon', async () => {
    const api = { atMs: 3000, do: 'submitApp', framework: 'marathon', app: app('MESOS', '/api') }
    const user = await open(MARATHONS, [api, ...inBoth(SUBMISSIONS.mesos)], 30_000)
    const { document } = currentBranch(user.app.store.getState())
    const choices = (key: string, entered = {}) =>
      buildActionForm(document, 'failLaunches', actionContextAt(user.now()), entered)
        .fields.find((field) => field.key === key)
        .choices.toSorted()
    expect([choices('framework'), choices('app'), choices('app', { framework: 'second' })]).toEqual([
      ['marathon', 'second'],
      ['/api', '/web'],
      ['/web'],
    ])
  })
})
