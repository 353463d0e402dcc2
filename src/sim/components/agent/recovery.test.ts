import { describe, expect, it } from 'vitest'
import type { TraceRecord } from '#model/trace/records.ts'
import { aTask, anAgent, type Cue, FRAMEWORK, messages, path, runTask, statuses, tell } from './world.fixture.ts'

const PARTITION_AWARE = { ...FRAMEWORK, capabilities: ['PARTITION_AWARE'] }
const FORGETFUL = { ...FRAMEWORK, checkpoint: false }
const crash = { atMs: 5000, do: 'crashAgent', agent: 'agent-1' }
const restart = { atMs: 6000, do: 'restartAgent', agent: 'agent-1' }
const registered = (line: string): boolean => /RegisterSlave|ReregisterSlave|SlaveRe/.test(line)
const reregistration = (records: readonly TraceRecord[]): TraceRecord | undefined =>
  records.find((record) => record.type === 'sent' && record.name === 'ReregisterSlaveMessage')

describe('a restarted agent', () => {
  const long = runTask(3000, aTask('t0', 'sleep 100'))

  it.each([
    ['the host was not rebooted', { atMs: 5500 }],
    ['the agent was running', { atMs: 4000, rebooted: true }],
  ])('ignores the resources of a restart that was refused because %s', (_, fields) => {
    const refused = { ...restart, ...fields, resources: 'cpus:1;mem:64' }
    const { records } = tell(anAgent({ actions: [crash, refused, restart].sort((a, b) => a.atMs - b.atMs) }))
    expect(reregistration(records)).toMatchObject({ body: { slave: { resources: expect.stringContaining('4096') } } })
  })

  it('keeps the resources of an earlier restart', () => {
    const resized = { ...restart, atMs: 2500, rebooted: true, resources: 'cpus:1;mem:64' }
    const { records } = tell(anAgent({ actions: [{ ...crash, atMs: 2000 }, resized, crash, restart] }))
    expect(reregistration(records)).toMatchObject({
      body: { slave: { resources: `${resized.resources};ports:[31000-32000]` } },
    })
  })

  it.each([{ rebooted: true }, {}])('keeps its id if it is given the resources that it had: %o', (fields) => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }]
    const same = { ...restart, ...fields, resources: 'mem:4096;cpus:4' }
    const { records } = tell(anAgent({ agents, actions: [crash, same] }))
    expect(reregistration(records)).toMatchObject({ body: { slave: { id: 'M-S0' } } })
  })

  it('reconnects to its executors, and the task continues', () => {
    const result = tell(anAgent({ actions: [crash, restart] }), { cues: [long] })
    const story = messages(result, (line) =>
      /Reconnect|egister(Slave|Executor)|SlaveRe|ExecutorRere/.test(line),
    ).filter((line) => !/ RegisterExecutor/.test(line))
    expect(story).toEqual([
      'agent-1 -> master RegisterSlaveMessage',
      'master -> agent-1 SlaveRegisteredMessage',
      'agent-1 -> execdriver:t0@agent-1 ReconnectExecutorMessage',
      'execdriver:t0@agent-1 -> agent-1 ReregisterExecutorMessage',
      'agent-1 -> execdriver:t0@agent-1 ExecutorReregisteredMessage',
      'agent-1 -> master ReregisterSlaveMessage',
      'master -> agent-1 SlaveReregisteredMessage',
    ])
    expect(reregistration(result.records)).toMatchObject({
      body: {
        slave: { id: 'M-S0' },
        tasks: [{ taskId: 't0', state: 'TASK_RUNNING' }],
        executorInfos: [],
        frameworks: [{ name: 'batch' }],
      },
    })
    expect(statuses(result)).toEqual(['t0 TASK_STARTING', 't0 TASK_RUNNING'])
    expect(path(result, 'execdriver:t0@agent-1')).toEqual(['registering', 'connected', 'disconnected', 'connected'])
  })

  it.each([
    ['tells an executor to go that answers twice', null, 1],
    ['expects several answers where it asks again', 5000, 0],
  ])('%s', (_what, executorReregistrationRetryIntervalMs, shutdowns) => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', flags: { executorReregistrationRetryIntervalMs } }]
    const twice = {
      atMs: 5500,
      do: 'duplicateNext',
      from: 'execdriver:t0@agent-1',
      to: 'agent-1',
      name: 'ReregisterExecutorMessage',
    }
    const result = tell(anAgent({ agents, actions: [crash, twice, restart] }), { cues: [long] })
    expect(messages(result, (line) => line.includes(' ReregisterExecutorMessage'))).not.toEqual([])
    expect(messages(result, (line) => line.includes('ShutdownExecutorMessage'))).toHaveLength(shutdowns)
  })

  it('registers after exactly 2 s and a random wait below 1 s', () => {
    const { records } = tell(anAgent({ actions: [crash, restart] }), { cues: [long] })
    const left = records.find((record) => record.type === 'state' && record.at > 6000 && record.to.startsWith('disc'))
    expect((left?.at ?? 0) - 6005).toBe(2000)
    const waited = (reregistration(records)?.at ?? 0) - (left?.at ?? 0)
    expect(waited).toBeGreaterThanOrEqual(0)
    expect(waited).toBeLessThanOrEqual(1000)
  })

  it('restores an unacknowledged update and sends it again', () => {
    const result = tell(anAgent({ actions: [crash, restart] }), { cues: [long], acknowledges: () => false })
    const sent = messages(result, (line) => line.startsWith('agent-1 -> master StatusUpdateMessage'))
    expect(sent[0]).toBe('agent-1 -> master StatusUpdateMessage TASK_STARTING')
    expect(new Set(sent).size).toBe(1)
    expect(sent.length).toBeGreaterThanOrEqual(2)
  })

  it('receives updates that its executor could not deliver', () => {
    const cues = [runTask(3000, aTask('t0', 'sleep 2.5'))]
    const result = tell(anAgent({ actions: [crash, restart] }), { cues })
    expect(statuses(result)).toEqual(['t0 TASK_STARTING', 't0 TASK_RUNNING', 't0 TASK_FINISHED'])
    expect(messages(result, (line) => line.includes('master StatusUpdateMessage')).at(-1)).toMatch(/TASK_FINISHED/)
  })

  it.each([
    [PARTITION_AWARE, 't0 TASK_GONE REASON_EXECUTOR_REREGISTRATION_TIMEOUT'],
    [FRAMEWORK, 't0 TASK_LOST REASON_EXECUTOR_REREGISTRATION_TIMEOUT'],
  ])('kills an executor that does not re-register within 2 s', (framework, status) => {
    const lose = { atMs: 5500, do: 'loseNext', from: 'execdriver:t0@agent-1', to: 'agent-1' }
    const result = tell(anAgent({ actions: [crash, lose, restart] }), {
      cues: [runTask(3000, aTask('t0', 'sleep 100'), framework)],
    })
    expect(statuses(result).at(-1)).toBe(status)
    expect(path(result, 'task:t0').at(-1)).toBe('')
  })

  it('detects an executor that ended meanwhile', () => {
    const actions = [crash, { atMs: 5500, do: 'crashExecutor', executor: 't0@agent-1' }, restart]
    expect(statuses(tell(anAgent({ actions }), { cues: [long] })).at(-1)).toBe(
      't0 TASK_FAILED REASON_EXECUTOR_TERMINATED',
    )
  })

  it.each([
    [PARTITION_AWARE, 't0 TASK_DROPPED REASON_SLAVE_RESTARTED'],
    [FRAMEWORK, 't0 TASK_LOST REASON_SLAVE_RESTARTED'],
  ])('drops a task that its executor never received', (framework, status) => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', containerLaunchMs: [50, 50] }]
    const lose = { atMs: 3000, do: 'loseNext', from: 'agent-1', to: 'execdriver:t0@agent-1', name: 'RunTaskMessage' }
    const result = tell(anAgent({ agents, actions: [lose, crash, restart] }), {
      cues: [runTask(3000, aTask('t0', 'sleep 100'), framework)],
    })
    expect(statuses(result)).toEqual([status])
    expect(path(result, 'agent-1/executor:t0').slice(-4)).toEqual([
      'running',
      'terminating.asked',
      'terminated',
      'removed',
    ])
  })

  it('does not restore executors without checkpoints, which end when their agent ends', () => {
    const result = tell(anAgent({ actions: [crash, restart] }), {
      cues: [runTask(3000, aTask('t0', 'sleep 100'), FORGETFUL)],
    })
    expect(path(result, 'execdriver:t0@agent-1').slice(1, 3)).toEqual(['connected', 'shuttingDown'])
    expect(statuses(result, 'executor').at(-1)).toBe('t0 TASK_KILLED')
    expect(reregistration(result.records)).toMatchObject({ body: { tasks: [], frameworks: [] } })
  })

  it('asks executors repeatedly if it is configured to', () => {
    const flags = { executorReregistrationRetryIntervalMs: 500 }
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', flags }]
    const lose = { atMs: 5500, do: 'loseNext', from: 'agent-1', to: 'execdriver:t0@agent-1', count: 2 }
    const result = tell(anAgent({ agents, actions: [crash, lose, restart] }), { cues: [long] })
    expect(messages(result, (line) => line.includes('ReconnectExecutorMessage'))).toHaveLength(3)
    expect(statuses(result)).toEqual(['t0 TASK_STARTING', 't0 TASK_RUNNING'])
  })

  it('has executors wait for it for 15 minutes', () => {
    const result = tell(anAgent({ actions: [crash], untilMs: 1_000_000 }), {
      cues: [runTask(3000, aTask('t0', 'sleep 2000'))],
    })
    const [, , alone] = result.records
      .filter(({ type }) => type === 'state')
      .filter((record) => record.type === 'state' && record.of === 'execdriver:t0@agent-1')
    const end = result.records.find((record) => record.type === 'state' && record.to === 'shuttingDown')
    expect((end?.at ?? 0) - (alone?.at ?? 0)).toBe(900_000)
  })

  it('does not get a first registration sent to the old process: the executor ends itself', () => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', containerLaunchMs: [50, 50] }]
    const fast = { ...restart, atMs: 3055 }
    const actions = [{ ...crash, atMs: 3054 }, fast]
    const latency = { network: { latencyMs: [3, 3] } }
    const result = tell(anAgent({ agents, actions, ...latency }), { cues: [runTask(2999, aTask('t0', 'sleep 100'))] })
    expect(messages(result, (line) => /RegisterExecutor|ShutdownExecutor/.test(line))).toEqual([
      'execdriver:t0@agent-1 -> agent-1 RegisterExecutorMessage',
    ])
    expect(statuses(result)).toEqual(['t0 TASK_FAILED REASON_EXECUTOR_TERMINATED'])
  })
})

describe('an agent and its master', () => {
  it('registers again after 75 s without a ping', () => {
    const result = tell(anAgent({ untilMs: 80_000 }))
    expect(messages(result, registered)).toEqual([
      'agent-1 -> master RegisterSlaveMessage',
      'master -> agent-1 SlaveRegisteredMessage',
      'agent-1 -> master ReregisterSlaveMessage',
      'master -> agent-1 SlaveReregisteredMessage',
    ])
    const watchdog = result.records.filter((record) => record.type === 'timer' && record.name === 'pingWatchdog')
    expect((watchdog[1]?.at ?? 0) - (watchdog[0]?.at ?? 0)).toBe(75_000)
  })

  it('stays registered while it receives pings', () => {
    const ping = (atMs: number): Cue => ({
      atMs,
      name: 'PingSlaveMessage',
      body: { connected: true },
      from: 'observer:agent-1',
    })
    const result = tell(anAgent({ untilMs: 140_000 }), { cues: [ping(15_000), ping(30_000), ping(75_000)] })
    expect(messages(result, registered)).toHaveLength(2)
    expect(messages(result, (line) => line.includes('PongSlaveMessage'))).toHaveLength(3)
  })

  it('registers again when the master considers it disconnected', () => {
    const result = tell(anAgent(), {
      cues: [{ atMs: 9000, name: 'PingSlaveMessage', body: { connected: false }, from: 'observer:agent-1' }],
    })
    expect(messages(result, registered)).toHaveLength(4)
  })

  it('repeats its registration at growing random intervals until it is accepted', () => {
    const result = tell(anAgent({ untilMs: 400_000 }), { admits: false })
    const times = messages(result, registered, true).map((line) => Number(line.split(' ')[0]))
    const waits = times.slice(1).map((time, i) => time - (times[i] ?? 0))
    expect(times[0]).toBeLessThanOrEqual(1000)
    expect(waits.every((wait, i) => wait <= Math.min(2000 * 2 ** i, 60_000))).toBe(true)
    expect(Math.max(...waits)).toBeGreaterThan(4000)
  })

  it('re-registers with the new master; sends nothing while no master leads', () => {
    const actions = [
      { atMs: 5000, do: 'crashMaster' },
      { atMs: 9000, do: 'restartMaster' },
    ]
    const master = { zkSessionTimeoutMs: 1000 }
    const result = tell(anAgent({ actions, master }), { cues: [runTask(3000, aTask('t0', 'sleep 5'))] })
    expect(path(result, 'agent-1').slice(3)).toEqual([
      'running',
      'disconnected.noMaster',
      'disconnected.registering',
      'running',
    ])
    const updates = messages(result, (line) => line.startsWith('agent-1 -> master StatusUpdateMessage'), true)
    expect(updates.at(-1)).toMatch(/TASK_FINISHED/)
    expect(Number(updates.at(-1)?.split(' ')[0])).toBeGreaterThan(9000)
  })

  it('is not notified of a new master by a standalone detector: it relies on its watchdog', () => {
    const actions = [{ atMs: 5000, do: 'crashMaster' }]
    const result = tell(anAgent({ actions, master: { detector: 'standalone' }, untilMs: 70_000 }))
    expect(path(result, 'agent-1').at(-1)).toBe('running')
  })

  it.each([
    [PARTITION_AWARE, 'TASK_DROPPED'],
    [FRAMEWORK, 'TASK_LOST'],
  ])('reports tasks that it never received as dropped', (framework, state) => {
    const reconciliations = [{ frameworkId: FRAMEWORK.id ?? '', taskIds: ['t9'], framework }]
    const result = tell(anAgent({ actions: [crash, restart] }), { reconciliations })
    expect(statuses(result)).toEqual([])
    const update = result.records.find((record) => record.type === 'sent' && record.name === 'StatusUpdateMessage')
    expect(update).toMatchObject({
      body: { update: { status: { state, reason: 'REASON_RECONCILIATION', source: 'SOURCE_SLAVE' } }, pid: 'agent-1' },
    })
    expect((update as { body: { update: { uuid: string } } }).body.update.uuid).toHaveLength(36)
  })

  it('ends on SIGUSR1: executors first, then the process; a restarted one is a new agent', () => {
    const actions = [
      { atMs: 5000, do: 'unregisterAgent', agent: 'agent-1' },
      { ...restart, atMs: 15_000 },
    ]
    const result = tell(anAgent({ actions }), { cues: [runTask(3000, aTask('t0', 'sleep 100'))] })
    expect(messages(result, (line) => /UnregisterSlave|ShutdownExec|RegisterSlave/.test(line))).toEqual([
      'agent-1 -> master RegisterSlaveMessage',
      'agent-1 -> master UnregisterSlaveMessage',
      'agent-1 -> execdriver:t0@agent-1 ShutdownExecutorMessage',
      'agent-1 -> master RegisterSlaveMessage',
    ])
    expect(path(result, 'agent-1').slice(4, 7)).toEqual(['terminating', 'ended', ''])
  })

  it('ends on ShutdownMessage', () => {
    const result = tell(anAgent(), { cues: [{ atMs: 5000, name: 'ShutdownMessage', body: { message: 'gone' } }] })
    expect(path(result, 'agent-1').slice(-3)).toEqual(['terminating', 'ended', ''])
  })
})
