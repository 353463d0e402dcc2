import { describe, expect, it } from 'vitest'
import type { ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'
import {
  aTask,
  anAgent,
  type Cue,
  FRAMEWORK,
  killTask,
  messages,
  path,
  runGroup,
  runTask,
  statuses,
  tell,
  type AgentRun,
} from '../agent/world.fixture.ts'
import { HTTP_EXECUTOR } from './programs.ts'

const CUSTOM: ExecutorInfo = { type: 'CUSTOM', executorId: 'custom', resources: '' }
const KILLING = { ...FRAMEWORK, capabilities: ['TASK_KILLING_STATE'] }

function custom(taskId: string, command: string, api: 'v0' | 'v1' = 'v0'): TaskInfo {
  const { command: _command, ...task } = aTask(taskId)
  return {
    ...task,
    executor: { ...CUSTOM, command: { shell: true, value: api === 'v1' ? HTTP_EXECUTOR : './executor' } },
    data: command,
  }
}

const between = (result: AgentRun, key: string): string[] =>
  messages(result, (line) => {
    const [from = '', , to = ''] = line.split(' ')
    return [from, to].includes('agent-1') && [from, to].includes(`execdriver:${key}@agent-1`)
  }).map((line) => line.replaceAll(`execdriver:${key}@agent-1`, 'exec').replaceAll('agent-1', 'agent'))

describe("a framework's own executor", () => {
  it('reports TASK_RUNNING and the end, runs several tasks and continues afterwards', () => {
    const result = tell(anAgent(), {
      cues: [runTask(3000, custom('t0', 'sleep 1')), runTask(3500, custom('t1', 'exit 3'), FRAMEWORK, false)],
    })
    expect(statuses(result)).toEqual(['t0 TASK_RUNNING', 't1 TASK_RUNNING', 't1 TASK_FAILED', 't0 TASK_FINISHED'])
    expect(path(result, 'executor:custom@agent-1')).toEqual(['starting', 'serving'])
    expect(path(result, 'agent-1/executor:custom').at(-1)).toBe('running')
  })

  it('reports a task without a duration in one callback, without a process', () => {
    const result = tell(anAgent(), { cues: [runTask(3000, custom('t0', 'sleep 0'))] })
    const [running, finished] = result.records.filter(
      (record) => record.type === 'task' && record.seenBy === 'executor',
    )
    expect([running, finished]).toMatchObject([{ state: 'TASK_RUNNING' }, { state: 'TASK_FINISHED', at: running?.at }])
    expect(path(result, 'task:t0')).toEqual([])
  })

  it('uses the v1 API for a v1 framework', () => {
    const result = tell(anAgent(), { cues: [runTask(3000, custom('t0', 'sleep 1', 'v1')), killTask(3500, 't0')] })
    expect(between(result, 'custom')).toEqual([
      'exec -> agent SUBSCRIBE',
      'agent -> exec 200',
      'agent -> exec SUBSCRIBED',
      'agent -> exec LAUNCH',
      'exec -> agent UPDATE TASK_RUNNING',
      'agent -> exec 202',
      'agent -> exec ACKNOWLEDGED',
      'agent -> exec KILL',
      'exec -> agent UPDATE TASK_KILLED',
      'agent -> exec 202',
      'agent -> exec ACKNOWLEDGED',
    ])
  })

  it('is shut down with its framework, tasks first, and runs until the end of the grace period', () => {
    const end = { atMs: 5000, name: 'ShutdownFrameworkMessage', body: { frameworkId: FRAMEWORK.id } }
    const result = tell(anAgent(), { cues: [runTask(3000, custom('t0', 'sleep 100')), end] })
    expect(path(result, 'executor:custom@agent-1')).toEqual(['starting', 'serving', 'shuttingDown', ''])
    expect(messages(result, (line) => line.includes('ExitedExecutorMessage'))).toHaveLength(1)
    const [exited] = result.records.filter((record) => record.type === 'exited' && record.of === 'agent-1')
    expect(exited?.at).toBeGreaterThanOrEqual(10_000)
  })

  it.each([
    ['launched again while it is there', true, 't1 TASK_LOST REASON_EXECUTOR_TERMINATED'],
    ['counted on while it is not', false, 't1 TASK_LOST REASON_EXECUTOR_TERMINATED'],
  ])('%s: the task is dropped', (_what, launchExecutor, status) => {
    const there = launchExecutor ? [runTask(3000, custom('t0', 'sleep 100'))] : []
    const cues = [...there, runTask(5000, custom('t1', 'sleep 1'), FRAMEWORK, launchExecutor)]
    expect(statuses(tell(anAgent(), { cues }))).toContain(status)
  })

  it('unknown to the master is shut down when a new one is to be launched', () => {
    const cues = [runTask(3000, custom('t0', 'sleep 100')), runTask(5000, custom('t1', 'sleep 1'), FRAMEWORK)]
    const result = tell(anAgent(), { cues })
    expect(messages(result, (line) => line.includes('ShutdownExecutorMessage'))).toHaveLength(1)
    expect(statuses(result).at(-1)).toBe('t0 TASK_KILLED')
  })

  it.each([
    ['v0', 'driver:batch', 'agent-1 -> driver:batch ExecutorToFrameworkMessage'],
    ['v1', '', 'agent-1 -> master ExecutorToFrameworkMessage'],
  ] as const)('receives messages of its framework and answers (%s)', (api, pid, line) => {
    const launch = runTask(3000, custom('t0', 'sleep 100', api))
    const message: Cue = {
      atMs: 5000,
      name: 'FrameworkToExecutorMessage',
      body: { slaveId: 'M-S0', frameworkId: FRAMEWORK.id, executorId: 'custom', data: 'hello' },
    }
    const result = tell(anAgent(), { cues: [{ ...launch, body: { ...(launch.body as object), pid } }, message] })
    expect(messages(result, (sent) => sent.includes('ExecutorToFrameworkMessage')).at(-1)).toBe(line)
  })

  it('rejects a command task with its own id', () => {
    const own = { ...custom('x', 'sleep 100'), executor: { ...CUSTOM, executorId: 't0' } }
    const cues = [runTask(3000, own), runTask(5000, aTask('t0', 'sleep 1'))]
    expect(statuses(tell(anAgent(), { cues })).at(-1)).toBe('t0 TASK_LOST REASON_TASK_INVALID')
  })
})

describe('a task group', () => {
  it('is launched as a whole by the default executor, which ends with its last task', () => {
    const result = tell(anAgent(), { cues: [runGroup(3000, [aTask('a', 'sleep 1'), aTask('b', 'sleep 2')])] })
    const lines = between(result, 'pod').filter((line) => !/202|ACKNOWLEDGED/.test(line))
    expect(lines.slice(0, 8)).toEqual([
      'exec -> agent SUBSCRIBE',
      'agent -> exec 200',
      'agent -> exec SUBSCRIBED',
      'agent -> exec LAUNCH_GROUP',
      'exec -> agent UPDATE TASK_STARTING',
      'exec -> agent UPDATE TASK_STARTING',
      'exec -> agent UPDATE TASK_RUNNING',
      'exec -> agent UPDATE TASK_RUNNING',
    ])
    expect(statuses(result).slice(4)).toEqual(['a TASK_FINISHED', 'b TASK_FINISHED'])
    expect(path(result, 'executor:pod@agent-1')).toEqual(['starting', 'serving', 'leaving', 'gone', ''])
    expect(path(result, 'agent-1/executor:pod').at(-1)).toBe('removed')
  })

  it('runs once the agent has launched every container, and is not killed before', () => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', containerLaunchMs: 500 }]
    const cues = [runGroup(3000, [aTask('a', 'sleep 1'), aTask('b', 'sleep 1')]), killTask(3800, 'a')]
    const result = tell(anAgent({ agents }), { cues })
    const said = result.records.flatMap((record) =>
      record.type === 'task' && record.seenBy === 'executor' ? [{ at: record.at, state: record.state }] : [],
    )
    expect(said.map(({ state }) => state.slice(5))).toEqual([
      'STARTING',
      'STARTING',
      'RUNNING',
      'RUNNING',
      'FINISHED',
      'FINISHED',
    ])
    expect((said[2]?.at ?? 0) - (said[0]?.at ?? 0)).toBe(500)
    expect(said[3]?.at).toBe(said[2]?.at)
  })

  it('ends when one of its tasks fails', () => {
    const result = tell(anAgent(), { cues: [runGroup(3000, [aTask('a', 'sleep 1; exit 1'), aTask('b', 'sleep 50')])] })
    expect(statuses(result).slice(4)).toEqual(['a TASK_FAILED', 'b TASK_KILLED'])
  })

  it('ends when one of its tasks is killed, even if that task exits with 0', () => {
    const cues = [
      runGroup(3000, [aTask('a', "trap '' TERM; sleep 4"), aTask('b', 'sleep 50')]),
      killTask(5000, 'a', 10_000),
    ]
    const result = tell(anAgent(), { cues })
    expect(statuses(result).slice(4)).toEqual(['a TASK_KILLED', 'b TASK_KILLED'])
  })

  it('gives the other tasks 3 s after a failure, regardless of their kill policy', () => {
    const stubborn = aTask('b', "trap '' TERM; sleep 50", { killPolicy: { gracePeriod: 500_000_000 } })
    const result = tell(anAgent(), { cues: [runGroup(3000, [aTask('a', 'sleep 1; exit 1'), stubborn])] })
    const at = (name: string): number => result.records.find((r) => r.type === 'sent' && r.name === name)?.at ?? 0
    expect(at('SIGKILL') - at('SIGTERM')).toBe(3000)
  })

  it('is killed as a whole while it is queued', () => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', containerLaunchMs: [500, 500] }]
    const result = tell(anAgent({ agents }), {
      cues: [runGroup(3000, [aTask('a'), aTask('b')]), killTask(3200, 'a')],
    })
    expect(statuses(result)).toEqual([
      'a TASK_KILLED REASON_TASK_KILLED_DURING_LAUNCH',
      'b TASK_KILLED REASON_TASK_KILLED_DURING_LAUNCH',
    ])
    expect(between(result, 'pod')).toEqual(['exec -> agent SUBSCRIBE', 'agent -> exec SHUTDOWN'])
  })

  it('survives a restart of its agent, and its executor subscribes again', () => {
    const actions = [
      { atMs: 5000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 5500, do: 'restartAgent', agent: 'agent-1' },
    ]
    const result = tell(anAgent({ actions, seed: 3 }), { cues: [runGroup(3000, [aTask('a', 'sleep 3')])] })
    expect(between(result, 'pod').filter((line) => /SUBSCRIBE/.test(line))).toHaveLength(4)
    expect(statuses(result)).toEqual(['a TASK_STARTING', 'a TASK_RUNNING', 'a TASK_FINISHED'])
  })
})

describe('a container', () => {
  const image = (name: string) => ({ container: { type: 'DOCKER', image: name } as const })

  it('pulls its image once on an agent', () => {
    const result = tell(anAgent({ untilMs: 60_000 }), {
      cues: [
        runTask(3000, aTask('t0', 'sleep 1', image('a'))),
        runTask(20_000, aTask('t1', 'sleep 1', image('a'))),
        runTask(40_000, aTask('t2', 'sleep 1', { container: { ...image('a').container, forcePullImage: true } })),
      ],
    })
    expect(['t0', 't1', 't2'].map((id) => path(result, `agent-1/executor:${id}`)[0])).toEqual([
      'registering.pulling',
      'registering.starting',
      'registering.pulling',
    ])
    expect(statuses(result, 'executor').filter((line) => line.endsWith('TASK_FINISHED'))).toHaveLength(3)
  })

  it('with an image that is being pulled waits for that pull', () => {
    const result = tell(anAgent(), {
      cues: [runTask(3000, aTask('t0', 'sleep 1', image('a'))), runTask(3500, aTask('t1', 'sleep 1', image('a')))],
    })
    const dues = result.records.flatMap((record) =>
      record.type === 'timer' && record.name === 'imagePull' && record.what === 'armed' ? [record.dueAt] : [],
    )
    expect(dues).toHaveLength(2)
    expect(dues[0]).toBe(dues[1])
  })

  describe('before `docker inspect` has found it', () => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', imagePullMs: 1000, containerLaunchMs: 20 }]

    it('reports its own end: a kill finds no task', () => {
      const cues = [runTask(3000, aTask('t0', 'sleep 0.1', image('a'))), killTask(4350, 't0')]
      const result = tell(anAgent({ agents }), { cues })
      const due = result.records.find((record) => record.type === 'timer' && record.name === 'dockerInspect')
      expect(due).toMatchObject({ what: 'armed' })
      expect(statuses(result)).toEqual(['t0 TASK_STARTING', 't0 TASK_RUNNING', 't0 TASK_FINISHED'])
    })

    it('reports no TASK_RUNNING after its time is up', () => {
      const task = aTask('t0', 'sleep 100', { ...image('a'), maxCompletionTime: 200_000_000 })
      const result = tell(anAgent({ agents }), { cues: [runTask(3000, task)] })
      expect(statuses(result)).toEqual(['t0 TASK_STARTING', 't0 TASK_FAILED REASON_MAX_COMPLETION_TIME_REACHED'])
    })
  })
})

describe('max_completion_time', () => {
  it('fails a task without a grace period', () => {
    const result = tell(anAgent(), {
      cues: [runTask(3000, aTask('t0', "trap '' TERM; sleep 100", { maxCompletionTime: 2_000_000_000 }))],
    })
    expect(statuses(result).at(-1)).toBe('t0 TASK_FAILED REASON_MAX_COMPLETION_TIME_REACHED')
    const times = result.records
      .filter((record) => record.type === 'task' && record.seenBy === 'executor')
      .map(({ at }) => at)
    const took = (times[2] ?? 0) - (times[1] ?? 0)
    expect(took).toBeGreaterThanOrEqual(2000)
    expect(took).toBeLessThanOrEqual(2100)
  })

  it('sends no TASK_KILLING, because no kill was requested', () => {
    const task = aTask('t0', 'sleep 100', { maxCompletionTime: 2_000_000_000 })
    const result = tell(anAgent(), { cues: [runTask(3000, task, KILLING)] })
    expect(statuses(result).slice(2)).toEqual(['t0 TASK_FAILED REASON_MAX_COMPLETION_TIME_REACHED'])
  })

  it('of 0 has no effect', () => {
    const result = tell(anAgent(), { cues: [runTask(3000, aTask('t0', 'sleep 1', { maxCompletionTime: 0 }))] })
    expect(statuses(result).at(-1)).toBe('t0 TASK_FINISHED')
  })
})

describe('the command executor over HTTP', () => {
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', flags: { httpCommandExecutor: true } }]

  it('ends as soon as its last update is acknowledged', () => {
    const result = tell(anAgent({ agents }), { cues: [runTask(3000, aTask('t0', 'sleep 1'))] })
    expect(between(result, 't0').slice(0, 6)).toEqual([
      'exec -> agent SUBSCRIBE',
      'agent -> exec 200',
      'agent -> exec SUBSCRIBED',
      'agent -> exec LAUNCH',
      'exec -> agent UPDATE TASK_STARTING',
      'exec -> agent UPDATE TASK_RUNNING',
    ])
    const at = (name: string): number => result.records.findLast((r) => r.type === 'sent' && r.name === name)?.at ?? 0
    expect(at('stop') - at('ACKNOWLEDGED')).toBeLessThan(10)
  })

  it('exchanges heartbeats with its agent every 30 minutes', () => {
    const result = tell(anAgent({ agents, untilMs: 3_700_000 }), {
      cues: [runTask(3000, aTask('t0', 'sleep infinity'))],
      pings: true,
    })
    expect(
      between(result, 't0')
        .filter((line) => line.endsWith('HEARTBEAT'))
        .sort(),
    ).toEqual([
      'agent -> exec HEARTBEAT',
      'agent -> exec HEARTBEAT',
      'exec -> agent HEARTBEAT',
      'exec -> agent HEARTBEAT',
    ])
  })

  it('repeats SUBSCRIBE every second until it is answered', () => {
    const actions = [{ atMs: 3000, do: 'loseNext', from: 'execdriver:t0@agent-1', to: 'agent-1', count: 2 }]
    const result = tell(anAgent({ agents, actions }), { cues: [runTask(3000, aTask('t0', 'sleep 1'))] })
    const times = messages(result, (line) => line.endsWith('SUBSCRIBE'), true).map((line) => Number(line.split(' ')[0]))
    expect(times.map((time) => time - (times[0] ?? 0))).toEqual([0, 1000, 2000])
    expect(statuses(result).at(-1)).toBe('t0 TASK_FINISHED')
  })
})

describe('users’ actions', () => {
  it('end the process of a task', () => {
    const finish = { atMs: 5000, do: 'finishTask', task: 't0' }
    const fail = { atMs: 5000, do: 'failTask', task: 't1', exitCode: 7 }
    const cues = [runTask(3000, aTask('t0', 'sleep 100')), runTask(3000, aTask('t1', 'sleep 100'))]
    const result = tell(anAgent({ actions: [finish, fail] }), { cues })
    expect(statuses(result)).toEqual(expect.arrayContaining(['t0 TASK_FINISHED', 't1 TASK_FAILED']))
    expect(JSON.stringify(result.records)).toContain('Command exited with status 7')
  })

  it('report why they are impossible', () => {
    const actions = [
      { atMs: 5000, do: 'finishTask', task: 't9' },
      { atMs: 5000, do: 'crashExecutor', executor: 't9@agent-1' },
      { atMs: 5000, do: 'restartAgent', agent: 'agent-1' },
    ]
    const why = tell(anAgent({ actions })).records.flatMap((record) =>
      record.type === 'action' ? [(record as unknown as { impossible: string }).impossible] : [],
    )
    expect(why).toEqual(['task t9 does not run', 'executor t9@agent-1 does not run', 'agent-1 already runs'])
  })

  it('add an agent', () => {
    const agent = { id: 'agent-2', resources: 'cpus:1;mem:128' }
    const result = tell(anAgent({ actions: [{ atMs: 5000, do: 'addAgent', agent }] }))
    expect(messages(result, (line) => line.startsWith('agent-2 -> master'))[0]).toMatch(/RegisterSlaveMessage/)
  })
})
