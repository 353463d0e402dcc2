import { describe, expect, it } from 'vitest'
import { FOREVER, submit, runMarathon, type Story } from './marathon.fixture.ts'

const TWO = [1, 2].map((n) => ({ id: `agent-${n}`, resources: 'cpus:4;mem:4096;ports:[31000-31100]' }))
/** An agent is unreachable after 4 s of silence. */
const SHORT = { agentPingTimeoutMs: 2000, maxAgentPingTimeouts: 2 }
const ONE_EACH = [['hostname', 'UNIQUE']]

/** Worked timeline T6 of docs/reference/marathon.md#timelines, and #unreachable-instances. */
describe('a lost agent', () => {
  const story: Story = {
    agents: TWO,
    master: SHORT,
    actions: [
      submit(7000, { id: '/web', ...FOREVER, instances: 1 }),
      { atMs: 12_000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 12_000, do: 'crashAgent', agent: 'agent-2' },
      { atMs: 30_000, do: 'restartAgent', agent: 'agent-1' },
      { atMs: 30_000, do: 'restartAgent', agent: 'agent-2' },
    ],
    untilMs: 40_000,
  }

  it('by default loses its instances at once; new ones replace them, and a returning task is killed', () => {
    const run = runMarathon(story)
    expect(run.broken).toEqual([])
    const [lost, other] = run.lives('web')
    expect(lost).toBe('Scheduled Provisioned Starting Running UnreachableInactive Expunged')
    expect(other).toBe('Scheduled Provisioned Starting Running')
    const [first] = run.tasks('web')
    expect(run.sent('KILL').map(({ body }) => (body as { taskId: string }).taskId)).toEqual([first])
    expect(run.events(30_000)).toContain('unknown_instance_terminated_event Killed')
    expect(run.app('/web', 40_000)).toMatchObject({ running: 1 })
  })

  it('has a returning task killed once, even if a new leader receives its update during the kill', () => {
    const web = { id: '/web', ...FOREVER, cmd: "trap '' TERM; sleep 100", taskKillGracePeriodSeconds: 60 }
    const run = runMarathon({
      ...story,
      flags: { enableFeatures: ['task_killing'], reconciliationInitialDelayMs: 1000 },
      actions: [
        submit(7000, web),
        ...story.actions.slice(1),
        { atMs: 35_000, do: 'crashScheduler', framework: 'marathon' },
        { atMs: 36_000, do: 'restartScheduler', framework: 'marathon' },
      ],
      untilMs: 45_000,
    })
    const [first] = run.tasks('web')
    const killing = run.records.filter(
      (record) => record.type === 'task' && record.seenBy === 'scheduler' && record.state === 'TASK_KILLING',
    )
    expect(killing.filter(({ at }) => at > 36_000)).not.toEqual([])
    expect(run.sent('KILL').map(({ body }) => (body as { taskId: string }).taskId)).toEqual([first])
    expect(run.events(30_000).filter((event) => event.startsWith('unknown_instance'))).toEqual([])
  })

  it('has its instances replaced after the strategy’s time and the next reconciliation, then expunged', () => {
    const flags = {
      taskLostExpungeInitialDelayMs: 10_000,
      taskLostExpungeIntervalMs: 5000,
      reconciliationInitialDelayMs: 2000,
      reconciliationIntervalMs: 10_000,
    }
    const run = runMarathon({
      agents: TWO,
      master: SHORT,
      flags,
      actions: [
        submit(7000, {
          id: '/web',
          ...FOREVER,
          instances: 2,
          constraints: ONE_EACH,
          unreachableStrategy: { inactiveAfterSeconds: 6, expungeAfterSeconds: 20 },
        }),
        { atMs: 12_000, do: 'crashAgent', agent: 'agent-1' },
      ],
      untilMs: 60_000,
    })
    const lives = run.lives('web')
    expect(lives).toContain('Scheduled Provisioned Starting Running Unreachable UnreachableInactive Expunged')
    expect(lives.at(-1)).toBe('Scheduled')
    const times = run.changes('marathon/instance:web').filter(({ to }) => to === 'Unreachable' || to === 'Expunged')
    const inactive = run.changes('marathon/instance:web').find(({ to }) => to === 'UnreachableInactive')
    const [since, end] = times.map(({ at }) => at)
    expect(Math.floor((inactive?.at ?? 0) / 1000)).toBe(Math.ceil(((since ?? 0) + 4000) / 10_000) * 10 + 2)
    expect(end).toBe(Math.ceil(((since ?? 0) + 20_000) / 5000) * 5000)
  })

  it('has its instances replaced at once if they become inactive after 0 s, and expunged only later', () => {
    const [app, ...faults] = story.actions
    const strategy = { inactiveAfterSeconds: 0, expungeAfterSeconds: 600 }
    const run = runMarathon({
      ...story,
      agents: TWO,
      actions: [
        { ...(app as object), app: { id: '/web', ...FOREVER, unreachableStrategy: strategy } } as never,
        ...faults.slice(0, 1),
      ],
    })
    const [first = '', second = ''] = run.lives('web')
    expect(first).toBe('Scheduled Provisioned Starting Running UnreachableInactive')
    expect(second).toBe('Scheduled Provisioned Starting Running')
  })

  it('has its inactive instances counted by constraints until they are expunged', () => {
    const unreachableStrategy = { inactiveAfterSeconds: 0, expungeAfterSeconds: 60 }
    const livesAt = (untilMs: number) =>
      runMarathon({
        agents: TWO.map((agent) => ({ ...agent, attributes: { rack: 'r1' } })),
        master: SHORT,
        flags: { taskLostExpungeInitialDelayMs: 1000 },
        actions: [
          submit(7000, { id: '/web', ...FOREVER, constraints: [['rack', 'UNIQUE']], unreachableStrategy }),
          { atMs: 12_000, do: 'crashAgent', agent: 'agent-1' },
        ],
        untilMs,
      }).lives('web')
    expect(livesAt(60_000)).toEqual(['Scheduled Provisioned Starting Running UnreachableInactive', 'Scheduled'])
    expect(livesAt(200_000).at(-1)).toBe('Scheduled Provisioned Starting Running')
  })

  it('that returns in time has its instances Running again', () => {
    const strategy = { inactiveAfterSeconds: 100, expungeAfterSeconds: 200 }
    const [app, ...faults] = story.actions
    const run = runMarathon({
      ...story,
      actions: [
        { ...(app as object), app: { id: '/web', ...FOREVER, unreachableStrategy: strategy } } as never,
        ...faults,
      ],
    })
    expect(run.lives('web')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running'])
  })

  it('keeps a decommissioned instance until its task returns and is killed', () => {
    const strategy = { inactiveAfterSeconds: 100, expungeAfterSeconds: 200 }
    const [, ...faults] = story.actions
    const run = runMarathon({
      ...story,
      actions: [
        submit(7000, { id: '/web', ...FOREVER, unreachableStrategy: strategy }),
        ...faults,
        { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 0 },
      ],
    })
    expect(run.app('/web', 25_000)).toMatchObject({ wanted: 0, deployments: [], tasks: [{ condition: 'Unreachable' }] })
    expect(run.lives('web')).toEqual(['Scheduled Provisioned Starting Running Unreachable Running Killed Expunged'])
    expect(run.broken).toEqual([])
  })

  it('has been unreachable since Mesos lost it, not since Marathon heard of it', () => {
    const run = runMarathon({
      ...story,
      flags: { reconciliationInitialDelayMs: 1000 },
      actions: [
        submit(7000, {
          id: '/web',
          ...FOREVER,
          unreachableStrategy: { inactiveAfterSeconds: 10, expungeAfterSeconds: 600 },
        }),
        { atMs: 11_000, do: 'crashScheduler', framework: 'marathon' },
        { atMs: 12_000, do: 'crashAgent', agent: 'agent-1' },
        { atMs: 12_000, do: 'crashAgent', agent: 'agent-2' },
        { atMs: 35_000, do: 'restartScheduler', framework: 'marathon' },
      ],
      untilMs: 45_000,
    })
    expect(run.lives('web')[0]).toMatch(/Running UnreachableInactive$/)
  })
})

describe('a scheduler that crashes', () => {
  const actions = [
    submit(7000, { id: '/web', ...FOREVER, instances: 2 }),
    { atMs: 14_000, do: 'crashScheduler', framework: 'marathon' } as const,
  ]

  it('restores its store under the same framework id, and starts no instance twice', () => {
    const run = runMarathon({
      actions: [...actions, { atMs: 20_000, do: 'restartScheduler', framework: 'marathon' }],
      untilMs: 40_000,
    })
    expect(run.broken).toEqual([])
    expect(run.tasks('web')).toHaveLength(2)
    const ids = run.sent('FrameworkRegisteredMessage').map(({ body }) => (body as { frameworkId: string }).frameworkId)
    expect(new Set(ids).size).toBe(1)
    expect(run.app('/web', 40_000)).toMatchObject({ running: 2, status: 'Running' })
  })

  it('continues with the waiting app; the deployment has nothing left to start', () => {
    const run = runMarathon({
      actions: [
        submit(7000, { id: '/big', cmd: 'sleep infinity', cpus: 6 }),
        { atMs: 9000, do: 'crashScheduler', framework: 'marathon' },
        { atMs: 12_000, do: 'restartScheduler', framework: 'marathon' },
        { atMs: 14_000, do: 'addAgent', agent: { id: 'large', resources: 'cpus:8;mem:4096;ports:[1-9]' } },
      ],
      untilMs: 25_000,
    })
    expect(run.lives('big')).toEqual(['Scheduled Scheduled Provisioned Starting Running'])
    expect(run.app('/big', 13_900)).toMatchObject({ queued: 1, deployments: [] })
  })

  it('learns by reconciliation which tasks ended meanwhile', () => {
    const run = runMarathon({
      agents: TWO,
      actions: [
        submit(7000, { id: '/web', ...FOREVER, instances: 2, constraints: ONE_EACH }),
        { atMs: 14_000, do: 'crashScheduler', framework: 'marathon' },
        { atMs: 15_000, do: 'markAgentGone', agent: 'agent-1' },
        { atMs: 20_000, do: 'restartScheduler', framework: 'marathon' },
      ],
      untilMs: 40_000,
    })
    const lives = run.lives('web')
    expect(lives.filter((life) => life.includes('Gone'))).toHaveLength(1)
    const gone = run.changes('marathon/instance:web').find(({ to }) => to === 'Gone')
    expect(gone?.at).toBeGreaterThanOrEqual(35_000)
  })

  it('after a teardown ends again at every start, because its framework id stays in its store', () => {
    const restart = (atMs: number) => ({ atMs, do: 'restartScheduler', framework: 'marathon' }) as const
    const run = runMarathon({
      actions: [
        submit(7000, { id: '/web', ...FOREVER }),
        { atMs: 12_000, do: 'teardown', framework: 'marathon' },
        { atMs: 14_000, do: 'crashScheduler', framework: 'marathon' },
        restart(16_000),
        restart(20_000),
      ],
      untilMs: 50_000,
    })
    const errors = run.sent('FrameworkErrorMessage').filter(({ at }) => at > 16_000)
    expect(errors.map(({ body }) => body)).toEqual(Array(2).fill({ message: 'Framework has been removed' }))
    expect(run.sent('FrameworkRegisteredMessage')).toHaveLength(1)
    expect(run.tasks('web')).toHaveLength(1)
  })

  it('is replaced by a second instance, which the client then uses', () => {
    const run = runMarathon({
      actions: [
        ...actions.slice(0, 1),
        { atMs: 14_000, do: 'restartScheduler', framework: 'marathon', takeover: true },
        { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 3 },
      ],
      untilMs: 30_000,
    })
    expect(run.broken).toEqual([])
    expect(run.changes('marathon').find(({ of, to }) => of === 'marathon' && to === 'leaving')).toBeDefined()
    expect(run.sent('PUT /v2/apps/{id}').map(({ to }) => to)).toEqual(['marathon~2'])
    expect(run.app('/web', 30_000)).toMatchObject({ running: 3 })
    const restarted = run.changes('marathon~2/instance:web').filter(({ event }) => event === 'start')
    expect(restarted.map(({ to }) => to)).toEqual(['Running', 'Running', 'Scheduled'])
  })
})

describe('a launch that Mesos never received', () => {
  const lost: Story = {
    agents: TWO,
    actions: [
      { atMs: 6000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' },
      submit(7000, { id: '/web', ...FOREVER }),
    ],
    untilMs: 30_000,
  }

  it('stays Provisioned: reconciliation does not include it', () => {
    const run = runMarathon({ ...lost, flags: { reconciliationIntervalMs: 5000 } })
    expect(run.lives('web')).toEqual(['Scheduled Provisioned'])
  })

  /** The lost offer stays outstanding at the master: the next launch is on the other agent. */
  it('is killed after taskLaunchConfirmTimeout, which is checked every 5 s', () => {
    const flags = { reconciliationInitialDelayMs: 500_000, taskLaunchConfirmTimeoutMs: 20_000 }
    const run = runMarathon({ ...lost, flags, untilMs: 40_000 })
    const provisioned = run.changes('marathon/instance:web').find(({ to }) => to === 'Provisioned')?.at ?? 0
    const [kill] = run.times('KILL')
    expect(kill).toBe(Math.ceil((provisioned + 20_001) / 5000) * 5000)
    expect(run.lives('web')[0]).toMatch(/Provisioned \w+ Provisioned Starting Running$/)
  })
})

describe('a client', () => {
  it('looks up its scheduler again when the connection breaks', () => {
    const run = runMarathon({
      actions: [
        { atMs: 5000, do: 'crashScheduler', framework: 'marathon' },
        { atMs: 9500, do: 'restartScheduler', framework: 'marathon' },
      ],
      untilMs: 12_000,
    })
    expect(run.sent('GET /v2/info').map(({ step }) => step)).toEqual([1, 1])
    expect(run.changes('client/connection:marathon').map(({ to }) => to)).toEqual([
      'looking',
      'attaching',
      'listening',
      'lost',
      'looking',
      'attaching',
      'listening',
    ])
  })

  it('has its requests lost on a cut link', () => {
    const run = runMarathon({
      actions: [
        { atMs: 5000, do: 'cutLink', between: ['client', 'marathon'] },
        submit(7000, { id: '/web', ...FOREVER }),
      ],
      untilMs: 9000,
    })
    expect(run.records.filter(({ type }) => type === 'lost')).toMatchObject([
      { name: 'POST /v2/apps', why: 'the link is cut' },
    ])
    expect(run.lives('web')).toEqual([])
  })
})

it('a restarted Marathon repeats a kill that was lost before its crash', () => {
  const run = runMarathon({
    agents: TWO.slice(0, 1),
    actions: [
      submit(7000, { id: '/web', ...FOREVER }),
      { atMs: 19_000, do: 'loseNext', from: 'master', to: 'agent-1', name: 'KillTaskMessage' },
      { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 0 },
      { atMs: 24_000, do: 'crashScheduler', framework: 'marathon' },
      { atMs: 30_000, do: 'restartScheduler', framework: 'marathon' },
    ],
    untilMs: 70_000,
  })
  expect(run.broken).toEqual([])
  expect(run.sent('KILL').map(({ at }) => Math.round(at / 1000))).toEqual([20, 60])
})
