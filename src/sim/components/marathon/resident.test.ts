/** Resident apps, from the first RESERVE to the last UNRESERVE. */
import type { Operation } from '#model/messages/objects.ts'
import type { Action, AgentDocument } from '#model/scenario/document.ts'
import type { AgentPoint } from '#model/trace/series.ts'
import { formatResources, resourcesOf, withRole } from '#model/resources.ts'
import { describe, expect, it } from 'vitest'
import { submit, runMarathon, type MarathonRun } from './marathon.fixture.ts'

const TOTAL = 'cpus:4;mem:4096;disk:1000;ports:[31000-31100]'
const AGENTS: readonly AgentDocument[] = [
  { id: 'a', resources: TOTAL },
  { id: 'b', resources: TOTAL },
]
const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }]
const DB = {
  id: '/db',
  cmd: 'sleep infinity',
  cpus: 1,
  mem: 128,
  disk: 5,
  portDefinitions: [],
  container: { type: 'MESOS', volumes },
}
const on = (atMs: number, name: string, keys: object): Action =>
  ({ atMs, do: name, framework: 'marathon', ...keys }) as Action

function story(actions: readonly Action[], untilMs: number, app: object = DB): MarathonRun {
  return runMarathon({ agents: AGENTS, role: 'prod', actions: [submit(3000, app), ...actions], untilMs })
}

type Given = readonly [Operation, ...Operation[]]
type Body = { readonly operations: readonly Operation[] }

/** Operations of all ACCEPTs with time and agent; ids are omitted. */
function operations(run: MarathonRun): readonly string[] {
  const offers = new Map<string, string>()
  for (const { body } of run.sent('ResourceOffersMessage'))
    for (const { id, hostname } of (body as { offers: { id: string; hostname: string }[] }).offers)
      offers.set(id, hostname)
  return run.sent('ACCEPT').map(({ body }) => {
    const [offer = ''] = (body as { offerIds: string[] }).offerIds
    return [offers.get(offer), ...(body as Body).operations.map(operationText)].join(' ')
  })
}

function operationText(operation: Operation): string {
  switch (operation.type) {
    case 'LAUNCH':
      return `LAUNCH .${operation.taskInfos.map(({ taskId }) => taskId.split('.').at(-1)).join('+')}`
    case 'CREATE':
    case 'DESTROY':
      return `${operation.type} ${formatResources(withRole(resourcesOf(operation.volumes), 'prod'))}`
    case 'LAUNCH_GROUP':
      return operation.type
    default:
      return `${operation.type} ${operation.resources}`
  }
}

function totalOf(run: MarathonRun, agent: string): string {
  const series = run.trace.series.get(`agent/${agent}`)
  if (!series) throw new Error(`${agent} never registered`)
  return (run.trace.pointBody(series, series.points.length - 1) as AgentPoint).total
}

const RESERVE = 'RESERVE cpus:1;mem:128;disk:105'
const FIRST = `${RESERVE} CREATE disk(prod):100`
const GONE = 'DESTROY disk(prod):100 UNRESERVE cpus:1;mem:128;disk:105'

function onlyAgent(run: MarathonRun): string {
  return run.app('/db', 60_000).tasks[0]?.agent ?? 'none'
}

describe('a resident app', () => {
  it('reserves its resources and creates its volume, then launches there with the next offer', { tags: 'long' }, () => {
    const run = story([], 12_000)
    const [first, second] = operations(run)
    expect([first, second]).toEqual([`a ${FIRST}`, 'a LAUNCH .1'])
    const [[reserve], [launch]] = run.sent('ACCEPT').map(({ body }) => (body as Body).operations) as [Given, Given]
    const { instance } = run.app('/db', 12_000).tasks[0] ?? { instance: '' }
    const labels = { marathon_framework_id: expect.stringMatching(/-0000$/), marathon_task_id: instance }
    expect(reserve).toMatchObject({ type: 'RESERVE', labels })
    const { taskInfos } = launch as Extract<Operation, { type: 'LAUNCH' }>
    const task = resourcesOf(taskInfos[0]?.resources ?? '')
    expect(task.every(({ role, labels }) => role === 'prod' && labels?.includes(instance))).toBe(true)
    expect(task.map(({ name, milli, volume }) => [name, milli, volume?.split('#')[1]])).toEqual([
      ['cpus', 1000, undefined],
      ['mem', 128_000, undefined],
      ['disk', 5000, undefined],
      ['disk', 100_000, expect.stringMatching(/^data$/)],
    ])
    expect(run.broken).toEqual([])
  })

  it('counts an offer used for its reservation as used, others as without a reservation', () => {
    const run = story([], 7500)
    const [, used] = run.sent('ResourceOffersMessage')
    expect(used).toBeDefined()
    const { funnel } = run.app('/db', 7500)
    const missing = funnel?.find(({ reason }) => reason === 'NoCorrespondingReservationFound')
    expect([funnel?.[0]?.processed, missing?.declined]).toEqual([2, 1])
    expect(run.sent('ACCEPT').map(({ step }) => step)).toEqual([undefined])
  })

  it('needs at most one second between reservation and launch', () => {
    const [reserve = 0, launch = 0] = story([], 12_000).times('ACCEPT')
    expect(launch - reserve).toBeGreaterThan(900)
    expect(launch - reserve).toBeLessThanOrEqual(1010)
  })

  it('is launched again on its volume, as the next incarnation', { tags: 'long' }, () => {
    const run = story([], 60_000, { ...DB, cmd: 'sleep 5; exit 1' })
    const [, ...launches] = operations(run)
    expect(launches.length).toBeGreaterThan(2)
    expect(launches).toEqual(launches.map((_, n) => `a LAUNCH .${n + 1}`))
    expect(run.lives('db')).toHaveLength(1)
  })

  it('keeps its reservation while it is scaled to 0, and uses it again afterwards', () => {
    const run = story(
      [on(20_000, 'scaleApp', { app: '/db', instances: 0 }), on(30_000, 'scaleApp', { app: '/db', instances: 1 })],
      60_000,
    )
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', 'a LAUNCH .2'])
    expect(run.lives('db')).toEqual([
      'Scheduled Provisioned Starting Running Killed Scheduled Provisioned Starting Running',
    ])
    const stopped = run.app('/db', 25_000)
    expect(stopped).toMatchObject({ wanted: 0, running: 0, deployments: [], status: 'Suspended' })
    expect(stopped.tasks).toMatchObject([{ agent: 'a', condition: 'Killed', keptMb: 100 }])
  })

  it('starts again elsewhere without a failure when the operator marks its agent as gone', () => {
    const run = story([{ atMs: 15_000, do: 'markAgentGone', agent: 'a' }], 40_000)
    expect(run.broken).toEqual([])
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', `b ${FIRST}`, 'b LAUNCH .2'])
    expect(run.lives('db')).toEqual(['Scheduled Provisioned Starting Running Scheduled Provisioned Starting Running'])
    expect(run.app('/db', 16_000)).toMatchObject({
      tasks: [{ condition: 'Scheduled', agent: null }],
      delayUntilMs: null,
    })
    expect(run.app('/db', 40_000)).toMatchObject({ running: 1 })
  })

  it('is deleted when its task has ended; the next offer with its volume and reservation releases them', () => {
    const run = story([on(20_000, 'destroyApp', { app: '/db' })], 60_000)
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', `a ${GONE}`])
    expect(totalOf(run, 'a')).toBe(TOTAL)
    const killed = run.changes('marathon/instance:db').find(({ to }) => to === 'Killed')
    const [terminated = 0] = run.times('app_terminated_event')
    expect(terminated).toBe(killed?.at)
    expect(run.times('ACCEPT')[2]).toBeGreaterThan(terminated)
    expect(run.app('/db', terminated)).toMatchObject({ gone: true, deployments: [], tasks: [{ keptMb: 100 }] })
    expect(run.app('/db', 60_000)).toMatchObject({ gone: true, tasks: [] })
    expect(run.broken).toEqual([])
  })

  it('requests offers to release a reservation', () => {
    const run = story([on(20_000, 'destroyApp', { app: '/db' })], 40_000)
    const told_ = run
      .sent('UPDATE_FRAMEWORK')
      .map(({ at, body }) => [at, (body as { suppressedRoles: string[] }).suppressedRoles])
    const last = told_.filter(([at]) => (at as number) > 20_000).map(([, roles]) => roles)
    expect(last).toEqual([[], ['prod']])
  })

  it('makes a new reservation after a kill with wipe', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const run = story([on(20_000, 'killTask', { task: first, wipe: true })], 60_000)
    expect(operations(run)).toContain(`a ${GONE}`)
    expect(operations(run).filter((text) => text.endsWith(FIRST))).toHaveLength(2)
    expect(run.lives('db')).toHaveLength(2)
    expect(run.app('/db', 60_000).running).toBe(1)
  })

  it('is shown with its volumes, running or not; only an active task has times and ports', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const stopped = [on(19_000, 'scaleApp', { app: '/db', instances: 0 }), on(30_000, 'killTask', { task: first })]
    const shown = [[on(19_000, 'killTask', { task: first })], stopped].map((actions) => {
      const { body } = story(actions, 40_000)
        .sent('200')
        .findLast((answer) => 'task' in (answer.body as { body: object }).body) as { body: unknown }
      return (body as { body: { task: object } }).body.task
    })
    const localVolumes = [
      { runSpecId: '/db', containerPath: 'data', persistenceId: expect.stringMatching(/^db#data#/) },
    ]
    expect(shown).toMatchObject([
      { localVolumes, state: 'TASK_RUNNING' },
      { localVolumes, state: 'TASK_KILLED' },
    ])
    expect(shown.map((task) => 'stagedAt' in task)).toEqual([true, false])
  })

  it('keeps its agent after a kill, and has one instance less after a kill with scale', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const plain = story([on(20_000, 'killTask', { task: first })], 40_000)
    expect(operations(plain)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', 'a LAUNCH .2'])
    const scaled = story([on(20_000, 'killTask', { task: first, scale: true })], 40_000)
    expect(operations(scaled)).toEqual([`a ${FIRST}`, 'a LAUNCH .1'])
    expect(scaled.app('/db', 40_000)).toMatchObject({ wanted: 0, running: 0 })
    expect(totalOf(scaled, 'a')).toContain('disk(prod)')
  })
})

describe('the reservation of a resident app', () => {
  it('expires if it does not lead to a launch within the timeout; another one is made', () => {
    const lose: Action = { atMs: 3000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' }
    const run = story([lose], 60_000)
    expect(operations(run)[0]).toBe(`a ${FIRST}`)
    const [reserved = 0] = run.times('ACCEPT')
    const expunged = run.changes('marathon/instance:db').find(({ to }) => to === 'Expunged')
    expect(expunged?.at).toBeGreaterThanOrEqual(reserved + 20_000)
    expect(expunged?.at).toBeLessThan(reserved + 25_000)
    expect(operations(run).slice(1)).toEqual([`b ${FIRST}`, 'b LAUNCH .1'])
  })

  it('without an instance is released from the next offer that contains it', () => {
    const late = { do: 'delayNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT', byMs: 40_000 } as const
    const run = story([{ atMs: 3000, ...late }], 90_000)
    expect(operations(run).filter((text) => text.startsWith('a'))).toEqual([`a ${FIRST}`, `a ${GONE}`])
    expect(run.app('/db', 90_000)).toMatchObject({ running: 1 })
    expect(run.lives('db')[0]).toBe('Scheduled Expunged')
    expect(totalOf(run, 'a')).toBe(TOTAL)
    expect(run.broken).toEqual([])
  })

  it('is used only by its instance: neither by another app nor by another instance of the app', () => {
    const other = { id: '/web', cmd: 'sleep infinity', cpus: 3.5, mem: 32, portDefinitions: [] }
    const agents: readonly AgentDocument[] = [{ id: 'a', resources: TOTAL }]
    const stop = on(20_000, 'scaleApp', { app: '/db', instances: 0 })
    const run = runMarathon({
      agents,
      role: 'prod',
      actions: [submit(3000, DB), stop, submit(25_000, other)],
      untilMs: 60_000,
    })
    const web = run.app('/web', 60_000)
    expect(web).toMatchObject({ running: 0, status: 'Waiting' })
    expect(web.offers?.[0]?.reasons).toEqual([{ reason: 'InsufficientCpus', needed: '3.5', offered: '3' }])
  })

  it('is waited for while its agent is not offered: no other offer is used', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const away: Action = { atMs: 20_000, do: 'deactivateAgent', agent: 'a' }
    const run = story([away, { atMs: 21_000, do: 'failTask', task: first }], 60_000)
    const { offers, status } = run.app('/db', 60_000)
    expect(status).toBe('Waiting')
    expect(offers?.map(({ agent, reasons }) => [agent, reasons])).toEqual([
      ['b', [{ reason: 'NoCorrespondingReservationFound' }]],
    ])
  })

  it('is abandoned with an agent that is marked gone', () => {
    const run = story([{ atMs: 20_000, do: 'markAgentGone', agent: 'a' }], 60_000)
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', `b ${FIRST}`, 'b LAUNCH .2'])
    expect(onlyAgent(run)).toBe('b')
  })

  it('survives a new leader of Marathon and a new master', () => {
    const crash: readonly Action[] = [
      on(20_000, 'crashScheduler', {}),
      on(22_000, 'restartScheduler', {}),
      { atMs: 30_000, do: 'crashMaster' },
      { atMs: 31_000, do: 'restartMaster' },
    ]
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const run = story([...crash, { atMs: 40_000, do: 'failTask', task: first }], 80_000)
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', 'a LAUNCH .2'])
    expect(run.broken).toEqual([])
  })
})

describe('an unreachable instance of a resident app', () => {
  const cut: Action = { atMs: 20_000, do: 'cutLink', between: ['master', 'a'] }
  const heal: Action = { atMs: 140_000, do: 'healLink', between: ['master', 'a'] }

  it('is not replaced, and continues when its agent returns', () => {
    const run = story([cut, heal], 200_000)
    expect(run.lives('db')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running'])
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1'])
  })

  // TaskReplaceActor.scala counts it as ended; LaunchQueueActor.scala reuses only terminal instances.
  it('is replaced on a new volume elsewhere if an upgrade waits for its end', () => {
    const run = story([cut, on(30_000, 'updateApp', { app: { id: '/db', cmd: 'sleep 9999' } })], 130_000)
    expect(operations(run).slice(2)).toEqual([`b ${FIRST}`, 'b LAUNCH .1'])
  })

  it('is not given up by a kill', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const run = story([cut, on(130_000, 'killTask', { task: first }), heal], 200_000)
    expect(run.lives('db')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running'])
  })

  it('does not delay the deletion of the app, and is killed and released when it returns', () => {
    const run = story([cut, on(130_000, 'destroyApp', { app: '/db' }), heal], 240_000)
    const [terminated = 0] = run.times('app_terminated_event')
    expect(Math.floor(terminated / 1000)).toBe(130)
    expect(run.times('deployment_success').at(-1)).toBe(terminated)
    expect(run.lives('db')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running Killed Expunged'])
    expect(operations(run).at(-1)).toBe(`a ${GONE}`)
    expect(run.app('/db', 240_000)).toMatchObject({ gone: true, tasks: [] })
    expect(run.broken).toEqual([])
  })

  it('is replaced at once after a kill with wipe', () => {
    const first = story([], 15_000).tasks('db')[0] ?? ''
    const run = story([cut, on(130_000, 'killTask', { task: first, wipe: true })], 139_000)
    expect(run.lives('db')).toEqual([
      'Scheduled Provisioned Starting Running Unreachable Expunged',
      'Scheduled Provisioned Starting Running',
    ])
    expect(run.events(130_000)).toContain('instance_changed_event Killed')
    expect(run.app('/db', 139_000).tasks).toMatchObject([{ agent: 'b' }])
    expect(run.broken).toEqual([])
  })

  it('is killed when it returns and is not needed any more', () => {
    const stop = on(130_000, 'scaleApp', { app: '/db', instances: 0 })
    const run = story([cut, stop, heal], 220_000)
    expect(run.lives('db')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running Killed'])
    expect(run.app('/db', 220_000)).toMatchObject({ wanted: 0, deployments: [] })
  })
})

describe('a new version of a resident app', () => {
  it('takes over the reservation: the old instance stops first', () => {
    const run = story([on(20_000, 'updateApp', { app: { id: '/db', cmd: 'sleep 1000' } })], 60_000)
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1', 'a LAUNCH .2'])
    expect(run.lives('db')).toEqual([
      'Scheduled Provisioned Starting Running Killed Scheduled Provisioned Starting Running',
    ])
    expect(run.app('/db', 60_000)).toMatchObject({ running: 1, deployments: [] })
  })

  it.each([
    [{ cpus: 2 }, 'Resident Tasks may not change resource requirements!'],
    [
      { container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 200 } }] } },
      'Persistent volumes can not be changed!',
    ],
  ])('must not have %j', (change, error) => {
    const run = story([on(20_000, 'updateApp', { app: { id: '/db', ...change } })], 30_000)
    const [answer] = run.sent('422')
    expect(answer?.body).toMatchObject({ body: { details: [{ path: '/app(0)', errors: [error] }] } })
  })
})

describe('several instances of a resident app', () => {
  it('reserve separately, at most one per turn', () => {
    const run = story([], 30_000, { ...DB, instances: 3 })
    expect(run.app('/db', 30_000).running).toBe(3)
    expect(
      operations(run)
        .join(' ')
        .match(/RESERVE/g),
    ).toHaveLength(3)
    expect(run.broken).toEqual([])
  })

  it('with UNIQUE: a second reservation on one agent expires and is made elsewhere', () => {
    const run = story([], 120_000, { ...DB, instances: 2, constraints: [['hostname', 'UNIQUE']] })
    const agents = run.app('/db', 120_000).tasks.map(({ agent }) => agent)
    expect([...agents].sort()).toEqual(['a', 'b'])
    expect(run.app('/db', 120_000).running).toBe(2)
    expect(run.broken).toEqual([])
  })

  it('reserve unreserved resources', () => {
    const run = story([], 12_000, { ...DB, acceptedResourceRoles: ['*'] })
    expect(operations(run)).toEqual([`a ${FIRST}`, 'a LAUNCH .1'])
  })

  it('with a volume on a separate disk match no offer', () => {
    const persistent = { size: 100, type: 'mount' }
    const container = { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent }] }
    const run = story([], 20_000, { ...DB, container })
    expect(run.app('/db', 20_000).offers?.[0]?.reasons[0]?.reason).toBe('InsufficientDisk')
  })
})

it('the reservation of a stopped instance is released when its app is deleted', () => {
  const run = story(
    [on(15_000, 'scaleApp', { app: '/db', instances: 0 }), on(30_000, 'destroyApp', { app: '/db' })],
    40_000,
  )
  expect(operations(run).at(-1)).toContain('UNRESERVE')
})
