/** Special cases in the life of tasks, agents and frameworks in Mesos, with whole clusters. */
import { describe, expect, it } from 'vitest'
import { knownTo, sent, textsOf, runCluster } from './records.fixture.ts'

const F = { id: 'f', kind: 'batch', startAtMs: 1500 }
const T = { id: 't', cpus: 1, mem: 64 }

describe("the master's record of a task", () => {
  it('follows launch, updates and teardown, but not statuses that the master creates itself', () => {
    const records = runCluster({
      frameworks: [{ ...F, refuseMs: 1000, tasks: [T] }],
      actions: [
        { atMs: 5000, do: 'submitTasks', framework: 'f', tasks: [T] },
        { atMs: 9000, do: 'teardown', framework: 'f' },
      ],
      untilMs: 11_000,
    })
    expect(textsOf(records)).toContain('Task has duplicate ID: t')
    // The agent knew TASK_RUNNING when it forwarded TASK_STARTING: `latest_state`.
    expect(knownTo(records, 'master')).toEqual(['TASK_STAGING', 'TASK_RUNNING', 'TASK_KILLED REASON_FRAMEWORK_REMOVED'])
    expect(knownTo(records, 'agent')).toEqual(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])
    expect(knownTo(records, 'scheduler')).toContain('TASK_ERROR REASON_TASK_INVALID')
  })

  it('is kept until the last update is acknowledged, and only then is the agent drained', () => {
    const records = runCluster({
      frameworks: [{ ...F, checkpoint: true, failoverTimeoutMs: 60_000, tasks: [{ ...T, runMs: 500 }] }],
      actions: [
        { atMs: 1510, do: 'crashScheduler', framework: 'f' },
        { atMs: 15_000, do: 'drainAgent', agent: 'a1' },
        { atMs: 20_000, do: 'restartScheduler', framework: 'f' },
        { atMs: 20_003, do: 'reconcile', framework: 'f' },
      ],
      untilMs: 22_000,
    })
    const moves = records.filter(({ type }) => type === 'state')
    const drained = moves.find((record) => JSON.stringify(record).includes('connected.drained'))
    expect(drained?.at).toBeGreaterThan(20_000)
    const [answer] = sent(records, 'StatusUpdateMessage', 'master')
    expect(answer?.at).toBeGreaterThan(20_000)
  })

  it('contains the task’s health for reconciliation, also if only the agent stored it', () => {
    const check = { protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 1, intervalSeconds: 1 }
    const app = { id: '/a', cmd: 'sleep 100', cpus: 1, mem: 64, healthChecks: [check] }
    const records = runCluster({
      master: { registry: 'in_memory', zkSessionTimeoutMs: 1000 },
      frameworks: [
        { id: 'marathon', kind: 'marathon', restartDelayMs: 0, flags: { reconciliationInitialDelayMs: 10_000 } },
      ],
      actions: [
        { atMs: 1500, do: 'submitApp', framework: 'marathon', app },
        { atMs: 12_000, do: 'crashMaster' },
        { atMs: 12_500, do: 'restartMaster' },
      ],
      untilMs: 20_000,
    })
    const answers = sent(records, 'StatusUpdateMessage', 'master').map(({ body }) => body)
    for (const reason of ['REASON_RECONCILIATION', 'REASON_SLAVE_REREGISTERED']) {
      const status: unknown = expect.objectContaining({ reason, healthy: true })
      expect(answers).toContainEqual(expect.objectContaining({ update: expect.objectContaining({ status }) }))
    }
  })

  it('distinguishes a reused id of an unreachable task from that of a running one', () => {
    const records = runCluster({
      master: { agentPingTimeoutMs: 1000 },
      agents: [
        { id: 'a1', resources: 'cpus:4;mem:4096' },
        { id: 'a2', resources: 'cpus:4;mem:4096', startAtMs: 12_000 },
      ],
      frameworks: [{ ...F, checkpoint: true, capabilities: ['PARTITION_AWARE'], refuseMs: 1000, tasks: [T] }],
      actions: [
        { atMs: 4000, do: 'cutLink', between: ['master', 'a1'] },
        { atMs: 14_000, do: 'submitTasks', framework: 'f', tasks: [T] },
      ],
      untilMs: 18_000,
    })
    expect(textsOf(records)).toContain('Task reuses the ID of an unreachable task: t')
  })
})

describe('an agent with a domain', () => {
  const agents = [{ id: 'a1', resources: 'cpus:4;mem:4096', domain: { region: 'eu', zone: 'a' } }]

  it('is ignored by a master without a domain, and keeps trying to register', () => {
    const records = runCluster({ agents, frameworks: [], untilMs: 30_000 })
    expect(sent(records, 'RegisterSlaveMessage').length).toBeGreaterThan(2)
    expect(sent(records, 'SlaveRegisteredMessage')).toEqual([])
  })

  it('registers with a master that has a domain', () => {
    const master = { domain: { region: 'eu', zone: 'b' } }
    expect(sent(runCluster({ agents, master, frameworks: [], untilMs: 5000 }), 'SlaveRegisteredMessage')).toHaveLength(
      1,
    )
  })
})

describe('the docker executor', () => {
  const agents = [{ id: 'a1', resources: 'cpus:4;mem:4096', imagePullMs: 100 }]
  const docker = { ...T, image: 'busybox' }

  it('reports TASK_RUNNING when docker inspect finds the container, and ends when the last update is acknowledged', () => {
    const records = runCluster({ agents, frameworks: [{ ...F, tasks: [{ ...docker, runMs: 2000 }] }], untilMs: 6000 })
    const [starting, running, finished] = sent(records, 'StatusUpdateMessage', 'execdriver:t@a1')
    expect((running?.at ?? 0) - (starting?.at ?? 0)).toBe(500)
    const gone = records.find((record) => record.type === 'exited' && record.peer === 'execdriver:t@a1')
    expect((gone?.at ?? 0) - (finished?.at ?? 0)).toBeLessThan(10)
    expect(textsOf(records).at(-1)).toBe('Container exited with status 0')
  })

  it('reports both states of a container that ends before it is inspected', () => {
    const records = runCluster({ agents, frameworks: [{ ...F, tasks: [{ ...docker, runMs: 10 }] }], untilMs: 6000 })
    expect(knownTo(records, 'executor')).toEqual(['TASK_STARTING', 'TASK_RUNNING', 'TASK_FINISHED'])
  })

  it('reports the exit status of docker run: 143 after SIGTERM', () => {
    const actions = [{ atMs: 6000, do: 'killTask', framework: 'f', task: 't' }]
    const records = runCluster({ agents, frameworks: [{ ...F, tasks: [docker] }], actions, untilMs: 8000 })
    expect(textsOf(records).at(-1)).toBe('Container exited with status 143')
  })

  it('sends SIGKILL after the agent’s grace period, with status 137', () => {
    const [agent] = agents
    const patient = { ...agent, flags: { executorShutdownGracePeriodMs: 20_000 } }
    const actions = [{ atMs: 5000, do: 'killTask', framework: 'f', task: 't' }]
    const frameworks = [{ ...F, tasks: [{ ...docker, ignoreSigterm: true }] }]
    const records = runCluster({ agents: [patient], frameworks, actions, untilMs: 30_000 })
    const [term] = sent(records, 'SIGTERM')
    expect((sent(records, 'SIGKILL')[0]?.at ?? 0) - (term?.at ?? 0)).toBe(20_000)
    expect(textsOf(records).at(-1)).toBe('Container exited with status 137')
  })

  it('runs until the end of the shutdown grace period in a teardown, because the last update is not acknowledged', () => {
    const actions = [{ atMs: 6000, do: 'teardown', framework: 'f' }]
    const records = runCluster({ agents, frameworks: [{ ...F, tasks: [docker] }], actions, untilMs: 13_000 })
    const gone = records.find((record) => record.type === 'exited' && record.peer === 'execdriver:t@a1')
    expect(gone?.at).toBeGreaterThan(11_000)
    expect(gone?.at).toBeLessThan(11_020)
  })
})

describe('a draining agent with markGone', () => {
  it('reports TASK_KILLING as the end already, and is gone before the task has ended', () => {
    const capabilities = ['PARTITION_AWARE', 'TASK_KILLING_STATE']
    const records = runCluster({
      frameworks: [{ ...F, checkpoint: true, capabilities, tasks: [{ ...T, ignoreSigterm: true }] }],
      actions: [{ atMs: 5000, do: 'drainAgent', agent: 'a1', markGone: true }],
      untilMs: 12_000,
    })
    const gone = records.find((record) => record.type === 'task' && record.state === 'TASK_GONE_BY_OPERATOR')
    expect(gone?.at).toBeLessThan(5020)
    expect(sent(records, 'ShutdownMessage')[0]?.at).toBeLessThan(5030)
    expect(knownTo(records, 'scheduler').slice(2)).toEqual(['TASK_GONE_BY_OPERATOR REASON_SLAVE_DRAINING'])
  })
})

describe('a new master', () => {
  const agents = [{ id: 'a1', resources: 'cpus:4;mem:4096', flags: { registrationBackoffFactorMs: 0 } }]
  const actions = [
    { atMs: 5000, do: 'crashMaster' },
    { atMs: 6000, do: 'restartMaster' },
  ]
  const master = { zkSessionTimeoutMs: 1000 }

  it('leads, and is detected, only when the ZooKeeper session of the old one has expired', () => {
    const records = runCluster({ agents, frameworks: [F, { ...F, id: 'g', api: 'v1' }], actions, untilMs: 17_000 })
    const moves = records.flatMap((one) =>
      one.type === 'state' && one.at > 4000 ? [`${one.at} ${one.of} ${one.to}`] : [],
    )
    expect(moves).toContain('6000 master contending')
    expect(moves.find((move) => move.endsWith('master leading'))).toMatch(/^1500[01] /)
    expect(moves).toContain('15001 a1 disconnected.noMaster')
    expect(sent(records, 'disconnected').map(({ at, from }) => `${at} ${from}`)).toEqual([
      '5001 driver:g',
      '15001 driver:f',
    ])
  })

  it('notifies registered agents of a re-registered framework, also if it has no tasks there', () => {
    const frameworks = [{ ...F, api: 'v1', failoverTimeoutMs: 600_000 }]
    const records = runCluster({ master, agents, frameworks, actions, untilMs: 8000 })
    const [update] = sent(records, 'UpdateFrameworkMessage')
    expect(update?.at).toBeGreaterThan(6000)
  })

  const survivors = [{ ...F, api: 'v1', checkpoint: true, failoverTimeoutMs: 600_000, tasks: [T] }]
  const reregistered = 'TASK_RUNNING REASON_SLAVE_REREGISTERED'

  it('knows its agents from the registry, and sends no updates of surviving tasks', () => {
    const records = runCluster({ master, agents, frameworks: survivors, actions, untilMs: 9000 })
    expect(knownTo(records, 'master').at(-1)).toBe('TASK_RUNNING')
  })

  it('without a registry on disk knows no agents, and sends updates of surviving tasks', () => {
    const slow = [{ ...agents[0], flags: { registrationBackoffFactorMs: 2000 } }]
    const records = runCluster({
      master: { ...master, registry: 'in_memory' },
      agents: slow,
      frameworks: survivors,
      actions,
      untilMs: 9000,
    })
    expect(knownTo(records, 'master').at(-1)).toBe(reregistered)
    expect(
      records.some((record) => record.type === 'state' && record.of === 'master/agent:a1' && record.to === 'recovered'),
    ).toBe(false)
  })
})

describe('the default executor without its agent', () => {
  it('sends no signals and reports no task as killed', () => {
    const group = { id: 'g', cpus: 1, mem: 64, group: true, count: 2 }
    const records = runCluster({
      frameworks: [{ ...F, failoverTimeoutMs: 60_000, tasks: [group] }],
      actions: [{ atMs: 5000, do: 'crashAgent', agent: 'a1' }],
      untilMs: 12_000,
    })
    expect(sent(records, 'SIGTERM')).toEqual([])
    expect(knownTo(records, 'executor', 'g-0')).toEqual(['TASK_STARTING', 'TASK_RUNNING'])
    expect(records.some((record) => record.type === 'state' && record.to === 'gone')).toBe(true)
  })
})

describe('a task that is killed during its launch, or starts too late', () => {
  it('ends with the messages of Mesos', () => {
    const records = runCluster({
      agents: [{ id: 'a1', resources: 'cpus:4;mem:4096', imagePullMs: 70_000, containerLaunchMs: 1000 }],
      frameworks: [{ ...F, tasks: [T, { id: 'slow', cpus: 1, mem: 64, image: 'big' }] }],
      actions: [{ atMs: 1700, do: 'killTask', framework: 'f', task: 't' }],
      untilMs: 64_000,
    })
    expect(textsOf(records)).toEqual([
      'Killed before delivery to the executor',
      expect.stringMatching(/^Failed to launch container: discarded/),
    ])
  })
})

describe('operations on resources', () => {
  it('are reported repeatedly until the master has acknowledged the result', () => {
    const records = runCluster({
      frameworks: [{ ...F, role: 'prod', tasks: [{ ...T, reserve: true }] }],
      actions: [
        { atMs: 1, do: 'loseNext', from: 'master', to: 'a1', name: 'AcknowledgeOperationStatusMessage', count: 1 },
      ],
      untilMs: 15_000,
    })
    const [applied] = sent(records, 'ApplyOperationMessage')
    const answers = sent(records, 'UpdateOperationStatusMessage')
    const ids = [applied, ...answers].map((one) => JSON.stringify(one?.body['operationUuid']))
    expect(new Set(ids).size).toBe(1)
    expect(answers.map(({ at }) => at - (applied?.at ?? 0))).toEqual([1, 10_001])
    expect(sent(records, 'AcknowledgeOperationStatusMessage')).toHaveLength(2)
  })

  it('that never arrived are reconciled when the agent re-registers, and dropped', () => {
    const records = runCluster({
      frameworks: [{ ...F, role: 'prod', tasks: [{ ...T, reserve: true }] }],
      actions: [
        { atMs: 1, do: 'loseNext', from: 'master', to: 'a1', name: 'ApplyOperationMessage', count: 1 },
        { atMs: 5000, do: 'crashAgent', agent: 'a1' },
        { atMs: 6000, do: 'restartAgent', agent: 'a1' },
      ],
      untilMs: 15_000,
    })
    const { operationUuid } = sent(records, 'ApplyOperationMessage')[0]?.body ?? {}
    expect(sent(records, 'ReconcileOperationsMessage').map(({ body }) => body)).toEqual([
      { operations: [{ operationUuid }] },
    ])
    const answers = sent(records, 'UpdateOperationStatusMessage').filter(
      ({ body }) => body['operationUuid'] === operationUuid,
    )
    expect(answers.map(({ body }) => body['status'])).toMatchObject([{ state: 'OPERATION_DROPPED' }])
  })
})

describe('after a restart with changes', () => {
  const LONG = { ...F, checkpoint: true, failoverTimeoutMs: 600_000, tasks: [T] }
  const restarted = (how: object) =>
    runCluster({
      frameworks: [LONG],
      actions: [
        { atMs: 5000, do: 'crashAgent', agent: 'a1' },
        { atMs: 6000, do: 'restartAgent', agent: 'a1', ...how },
      ],
      untilMs: 12_000,
    })

  it('an agent on a rebooted host keeps its id, and its tasks have failed', () => {
    const records = restarted({ rebooted: true })
    expect(sent(records, 'ReregisterSlaveMessage')).toHaveLength(1)
    expect(knownTo(records, 'scheduler').at(-1)).toBe('TASK_FAILED REASON_EXECUTOR_TERMINATED')
    expect(textsOf(records)).toContain('Abnormal executor termination: unknown container')
  })

  it('an agent without its work directory, or with other resources, is a new one', () => {
    for (const how of [{ newId: true }, { rebooted: true, resources: 'cpus:2;mem:2048' }]) {
      const records = restarted(how)
      const registrations = sent(records, 'RegisterSlaveMessage')
      expect(registrations.length).toBeGreaterThan(1)
      expect(JSON.stringify(registrations.at(-1)?.body['slave'])).toContain('resources' in how ? 'cpus:2' : 'cpus:4')
      expect(knownTo(records, 'scheduler').at(-1)).toMatch(/^TASK_LOST/)
    }
  })

  it('a scheduler without its id is a new framework; the tasks of the old one continue', () => {
    const records = runCluster({
      frameworks: [LONG],
      actions: [
        { atMs: 5000, do: 'crashScheduler', framework: 'f' },
        { atMs: 6000, do: 'restartScheduler', framework: 'f', forgets: true },
      ],
      untilMs: 12_000,
    })
    const ids = sent(records, 'FrameworkRegisteredMessage').map(({ body }) => JSON.stringify(body['frameworkId']))
    expect(new Set(ids).size).toBe(2)
    expect(sent(records, 'RunTaskMessage', 'master')).toHaveLength(2)
    expect(sent(records, 'SIGTERM')).toEqual([])
  })
})

describe('a v1 framework that an operator removes', () => {
  it('is disconnected, and gets the reason when it subscribes again', () => {
    const actions = [{ atMs: 5000, do: 'teardown', framework: 'f' }]
    const records = runCluster({ frameworks: [{ ...F, api: 'v1', tasks: [T] }], actions, untilMs: 8000 })
    expect(sent(records, 'disconnected').map(({ at }) => at)).toEqual([5001])
    expect(sent(records, 'ERROR').map(({ body }) => body['message'])).toEqual(['Framework has been removed'])
  })
})

describe('the v1 scheduler library', () => {
  it('drops a second SUBSCRIBE of a scheduler that has not processed SUBSCRIBED yet', () => {
    const slow = { ...F, api: 'v1', callbackMs: 4000 }
    expect(sent(runCluster({ frameworks: [slow], untilMs: 12_000 }), 'SUBSCRIBE')).toHaveLength(1)
  })

  it('reports to its scheduler which call the master refused', () => {
    const frameworks = [{ ...F, api: 'v1', failoverTimeoutMs: 60_000, tasks: [T] }]
    const actions = [
      { atMs: 5000, do: 'closeConnection', of: 'master', peer: 'f' },
      { atMs: 6000, do: 'killTask', framework: 'f', task: 't' },
    ]
    const events = sent(runCluster({ frameworks, actions, untilMs: 8000 }), 'received')
    expect(JSON.stringify(events.at(-1)?.body)).toContain(
      "Received unexpected '403 Forbidden' (Framework is not subscribed) for KILL",
    )
  })
})

describe('a half-open connection', () => {
  it('is ignored by an agent and a v0 driver while the master still leads', () => {
    const actions = ['a1', 'f'].map((of) => ({ atMs: 4000, do: 'closeConnection', of, peer: 'master' }))
    const records = runCluster({ frameworks: [F], actions, untilMs: 20_000 })
    expect(records.filter(({ type, at }) => type === 'exited' && at >= 4000)).toHaveLength(2)
    expect(sent(records, 'SUBSCRIBE')).toHaveLength(1)
    expect(sent(records, 'ReregisterSlaveMessage')).toEqual([])
  })

  it('ends a v0 scheduler on the master’s side: its next call is answered with an error', () => {
    const framework = { ...F, failoverTimeoutMs: 60_000, refuseMs: 1000 }
    const actions = [
      { atMs: 4000, do: 'cutOneWay', from: 'master', to: 'f' },
      { atMs: 4001, do: 'closeConnection', of: 'master', peer: 'f' },
      { atMs: 8000, do: 'healLink', between: ['master', 'f'] },
      { atMs: 9000, do: 'reconcile', framework: 'f' },
    ]
    const records = runCluster({ frameworks: [framework], actions, untilMs: 12_000 })
    const errors = sent(records, 'FrameworkErrorMessage')
    expect(errors.map(({ at }) => at > 9000)).toEqual([false, true])
    expect(sent(records, 'error', 'driver:f')).toHaveLength(1)
  })
})
