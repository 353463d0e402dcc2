import { describe, expect, it } from 'vitest'
import type { FrameworkDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Action } from '#model/scenario/types.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { SentRecord, TraceRecord } from '#model/trace/records.ts'
import { simulate } from '../../simulate.ts'

const AGENT = {
  id: 'node',
  resources: 'cpus:4;mem:4096',
  flags: { registrationBackoffFactorMs: 0 },
  containerLaunchMs: [20, 20],
}

interface Story {
  readonly framework: Partial<Extract<FrameworkDocument, { kind: 'batch' }>>
  readonly actions?: readonly unknown[]
  readonly detector?: 'leader' | 'standalone'
  readonly untilMs?: number
  readonly seed?: number
}

function recordsOf({
  framework,
  actions = [],
  detector = 'leader',
  untilMs = 8000,
  seed,
}: Story): readonly TraceRecord[] {
  const result = parseScenario({
    version: 1,
    ...(seed === undefined ? {} : { seed }),
    master: { detector },
    network: { latencyMs: [1, 1] },
    agents: [AGENT],
    frameworks: [{ id: 'fw', kind: 'batch', startAtMs: 1000, ...framework }],
    actions: actions as readonly Action[],
    untilMs,
  })
  if (!result.ok) throw new Error(JSON.stringify(result.error))
  const { trace } = simulate(result.value, { checkEvery: 1 })
  return Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
}

/** Time and name of the calls from the framework's process to the master. */
function said(records: readonly TraceRecord[], from = 'driver:fw'): readonly string[] {
  return records
    .filter((record): record is SentRecord => record.type === 'sent' && record.from === from && record.to === 'master')
    .map(({ at, name }) => `${at} ${name}`)
}

const ACKNOWLEDGED = 'StatusUpdateAcknowledgementMessage'
const SHORT = { id: 't', cpus: 1, mem: 64, runMs: 100 }

describe('a batch framework', () => {
  it.each(['v0', 'v1'] as const)(
    'suppresses offers while it is idle, and revives them for new work, over %s',
    (api) => {
      const tasks = [{ id: 'first' }, { id: 'second', atMs: 5000 }]
      const calls = said(recordsOf({ framework: { api, suppressWhenIdle: true, refuseMs: 0, tasks } }))
      const answers = calls.flatMap((call) => /ACCEPT|DECLINE|SUPPRESS|REVIVE/.exec(call) ?? [])
      expect(answers).toEqual(['ACCEPT', 'SUPPRESS', 'REVIVE', 'ACCEPT', 'SUPPRESS'])
      expect(calls).toContain('5000 REVIVE')
    },
  )

  describe.each(['v0', 'v1'] as const)('that starts suppressed and suppresses when idle, over %s', (api) => {
    const framework = { api, role: 'etl', suppressedRoles: ['etl'], suppressWhenIdle: true, refuseMs: 0 }
    const submit = (atMs: number) => ({ atMs, do: 'submitTasks', framework: 'fw', tasks: [SHORT] })
    const answersIn = (story: Story) =>
      said(recordsOf(story)).flatMap((call) => /ACCEPT|DECLINE|SUPPRESS|REVIVE/.exec(call) ?? [])

    it('asks for offers only once tasks are submitted', () => {
      expect(answersIn({ framework })).toEqual([])
      expect(answersIn({ framework, actions: [submit(5000)] })).toEqual(['REVIVE', 'ACCEPT', 'SUPPRESS'])
    })

    it('launches the tasks that are due at its start', () => {
      expect(answersIn({ framework: { ...framework, tasks: [SHORT] } })).toEqual(['ACCEPT', 'SUPPRESS'])
    })

    it('launches tasks that were submitted while the master was down', () => {
      const actions = [{ atMs: 2000, do: 'crashMaster' }, submit(5000), { atMs: 6000, do: 'restartMaster' }]
      expect(answersIn({ framework, actions, untilMs: 60_000 })).toContain('ACCEPT')
    })
  })

  it('declines offers without a waiting task, each time the filter has expired', () => {
    expect(said(recordsOf({ framework: { refuseMs: 2000 } }))).toEqual([
      '1000 SUBSCRIBE',
      '1002 DECLINE',
      '4001 DECLINE',
      '7001 DECLINE',
    ])
  })

  it('lets its v0 driver acknowledge each update when the callback returns', () => {
    const records = recordsOf({ framework: { tasks: [SHORT] } })
    expect(said(records).map((line) => line.split(' ')[1])).toEqual([
      'SUBSCRIBE',
      'ACCEPT',
      'ACKNOWLEDGE',
      'ACKNOWLEDGE',
      'ACKNOWLEDGE',
      'DECLINE',
    ])
  })

  it('acknowledges late if its callbacks take time', () => {
    const records = recordsOf({ framework: { tasks: [SHORT], callbackMs: 300 } })
    const run = records.find((record) => record.type === 'delivered' && record.name === 'statusUpdate')
    const acknowledged = records.find((record) => record.type === 'sent' && record.name === 'ACKNOWLEDGE')
    expect((acknowledged?.at ?? 0) - (run?.at ?? 0)).toBe(300)
  })

  it('stops its driver in the callback of the last update, which is not acknowledged then', () => {
    const names = said(recordsOf({ framework: { tasks: [SHORT], onDone: 'teardown' } })).map(
      (line) => line.split(' ')[1],
    )
    expect(names).toEqual(['SUBSCRIBE', 'ACCEPT', 'ACKNOWLEDGE', 'ACKNOWLEDGE', 'TEARDOWN'])
  })

  it('acknowledges the last update if it only disconnects', () => {
    const records = recordsOf({ framework: { tasks: [SHORT], onDone: 'disconnect' } })
    const names = said(records).map((line) => line.split(' ')[1])
    expect(names).toEqual(['SUBSCRIBE', 'ACCEPT', 'ACKNOWLEDGE', 'ACKNOWLEDGE', 'ACKNOWLEDGE'])
    expect(records.some((record) => record.type === 'exited' && record.of === 'master')).toBe(true)
  })

  it('that disconnects over v1 may be disconnected before its last acknowledgement arrives', () => {
    const acknowledged = Array.from({ length: 8 }, (_, seed) => {
      const records = recordsOf({ framework: { api: 'v1', tasks: [SHORT], onDone: 'disconnect' }, seed })
      expect(said(records).at(-1)).toMatch(/ACKNOWLEDGE$/)
      return records.filter((record) => record.type === 'sent' && record.name === ACKNOWLEDGED && record.to === 'node')
        .length
    })
    expect([...new Set(acknowledged)].sort()).toEqual([2, 3])
  })

  it('acknowledges updates itself over the v1 library', () => {
    const records = recordsOf({ framework: { api: 'v1', tasks: [SHORT], onDone: 'teardown' } })
    const names = said(records).map((line) => line.split(' ')[1])
    expect(names).toEqual(['SUBSCRIBE', 'ACCEPT', 'ACKNOWLEDGE', 'ACKNOWLEDGE', 'ACKNOWLEDGE', 'TEARDOWN'])
  })

  it('launches no task again after a restart', () => {
    const actions = [
      { atMs: 3000, do: 'crashScheduler', framework: 'fw' },
      { atMs: 4000, do: 'restartScheduler', framework: 'fw' },
    ]
    const framework = { tasks: [{ ...SHORT, runMs: null }], failoverTimeoutMs: 60_000 }
    const names = said(recordsOf({ framework, actions })).map((line) => line.split(' ')[1])
    expect(names.filter((name) => name === 'ACCEPT')).toHaveLength(1)
    expect(names.filter((name) => name === 'SUBSCRIBE')).toHaveLength(2)
  })

  it('is replaced by a second instance, which continues with its tasks', () => {
    const actions = [
      { atMs: 3000, do: 'restartScheduler', framework: 'fw', takeover: true },
      { atMs: 5000, do: 'killTask', framework: 'fw', task: 't' },
    ]
    const framework = { tasks: [{ ...SHORT, runMs: null }], failoverTimeoutMs: 60_000 }
    const records = recordsOf({ framework, actions })
    expect(said(records).at(-1)).toBe('3002 DeactivateFrameworkMessage')
    const second = said(records, 'driver:fw~2').map((line) => line.split(' ')[1])
    expect(second.slice(0, 3)).toEqual(['SUBSCRIBE', 'KILL', 'ACKNOWLEDGE'])
  })

  it('passes an action to the newer instance during a second takeover', () => {
    const actions = [
      { atMs: 3000, do: 'restartScheduler', framework: 'fw', takeover: true },
      { atMs: 5000, do: 'restartScheduler', framework: 'fw', takeover: true },
      { atMs: 5000, do: 'crashScheduler', framework: 'fw' },
    ]
    const framework = { tasks: [{ ...SHORT, runMs: null }], failoverTimeoutMs: 60_000 }
    const ended = recordsOf({ framework, actions }).filter(({ at, event }) => at === 5000 && event === 'gone')
    expect(ended.map(({ of }) => of).toSorted()).toEqual(['driver:fw', 'fw'])
  })

  it('is notified of the master’s end only by ZooKeeper', () => {
    const actions = [{ atMs: 3000, do: 'crashMaster' }]
    const records = recordsOf({ framework: {}, actions, untilMs: 14_000 })
    expect(records.some((record) => record.type === 'sent' && record.name === 'disconnected')).toBe(true)
    const alone = recordsOf({ framework: {}, actions, detector: 'standalone' })
    expect(alone.some((record) => record.type === 'sent' && record.name === 'disconnected')).toBe(false)
  })

  it('refuses to kill an unlaunched task whose own id ends in a number', () => {
    const framework = { tasks: [{ id: 'job-1', cpus: 99 }] }
    const records = recordsOf({ framework, actions: [{ atMs: 2000, do: 'killTask', framework: 'fw', task: 'job-1' }] })
    expect(records.find(({ type }) => type === 'action')).toMatchObject({ impossible: 'job-1 is not launched yet' })
  })

  it.each([
    [{ do: 'killTask', framework: 'fw', task: 't-1' }, 't-1 is not launched yet'],
    [{ do: 'restartScheduler', framework: 'fw' }, 'fw already runs'],
    [{ do: 'suppress', framework: 'fw' }, null],
  ])('%j: %s', (action, why) => {
    const framework = { tasks: [{ ...SHORT, count: 2, runMs: null, perOffer: 1 }], refuseMs: 100_000 }
    const [record] = recordsOf({ framework, actions: [{ atMs: 2000, ...action }] }).filter(
      ({ type }) => type === 'action',
    )
    expect((record as { impossible?: string } | undefined)?.impossible ?? null).toBe(why)
  })
})

describe('a batch framework with tasks that need reservations', () => {
  const KEPT = { ...SHORT, reserve: true, runMs: 1500 }
  const operationsOf = (records: readonly TraceRecord[]) =>
    records.flatMap((record) =>
      record.type === 'sent' && record.name === 'ACCEPT'
        ? (record.body as { operations: { type: string; resources?: string; role?: string }[] }).operations
        : [],
    )
  const framework = { role: 'prod', refuseMs: 1000 }

  it.each(['v0', 'v1'] as const)(
    'reserves before it launches, in one ACCEPT, and unreserves at the end, over %s',
    (api) => {
      const records = recordsOf({ framework: { ...framework, api, tasks: [KEPT] } })
      const operations = operationsOf(records)
      expect(operations.map(({ type, resources, role }) => ({ type, resources, role }))).toEqual([
        { type: 'RESERVE', resources: 'cpus:1;mem:64', role: 'prod' },
        { type: 'LAUNCH', resources: undefined, role: undefined },
        { type: 'UNRESERVE', resources: 'cpus:1;mem:64', role: 'prod' },
      ])
      expect(operations[1]).toMatchObject({ taskInfos: [{ resources: 'cpus(prod):1;mem(prod):64' }] })
      const states = records.flatMap((record) =>
        record.type === 'task' && record.seenBy === 'scheduler' ? [record.state] : [],
      )
      expect(states.at(-1)).toBe('TASK_FINISHED')
      const applied = records.flatMap((record) =>
        record.type === 'delivered' && record.name === 'ApplyOperationMessage' ? [record.to] : [],
      )
      expect(applied).toEqual(['node', 'node'])
    },
  )

  it('uses the reservation of an earlier task for a later one', () => {
    const later = { ...KEPT, id: 'u', atMs: 5000 }
    const operations = operationsOf(recordsOf({ framework: { ...framework, tasks: [KEPT, later] }, untilMs: 12_000 }))
    expect(operations.map(({ type }) => type)).toEqual(['RESERVE', 'LAUNCH', 'LAUNCH', 'UNRESERVE'])
  })

  it('reserves nothing in the role *', () => {
    const operations = operationsOf(recordsOf({ framework: { tasks: [KEPT] } }))
    expect(operations.map(({ type }) => type)).toEqual(['LAUNCH'])
  })
})
