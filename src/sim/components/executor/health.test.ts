import { describe, expect, it } from 'vitest'
import type { HealthCheckInfo } from '#model/messages/objects.ts'
import { aTask, anAgent, runGroup, runTask, statuses, tell, type AgentRun } from '../agent/world.fixture.ts'

describe('a health check', () => {
  const CHECK: HealthCheckInfo = {
    type: 'COMMAND',
    delaySeconds: 1,
    intervalSeconds: 2,
    timeoutSeconds: 20,
    consecutiveFailures: 3,
    gracePeriodSeconds: 0,
  }
  const checked = (more: Partial<HealthCheckInfo> = {}) =>
    runTask(3000, aTask('t0', 'sleep 100', { healthCheck: { ...CHECK, ...more } }))
  const HEALTH = 'TASK_RUNNING REASON_TASK_HEALTH_CHECK_STATUS_UPDATED'
  const healths = (result: AgentRun): (boolean | undefined)[] =>
    result.records.flatMap((record) => {
      if (record.type !== 'sent' || record.name !== 'sendStatusUpdate') return []
      return [(record.body as { status: { healthy?: boolean } }).status.healthy]
    })

  it('is reported at its first success, and not while nothing changes', () => {
    const result = tell(anAgent(), { cues: [checked()] })
    expect(healths(result)).toEqual([undefined, undefined, true])
  })

  it('kills after the maximum number of consecutive failures', () => {
    const actions = [{ atMs: 5000, do: 'setHealth', task: 't0', healthy: false }]
    const result = tell(anAgent({ actions }), { cues: [checked()] })
    expect(statuses(result).slice(2)).toEqual([
      `t0 ${HEALTH}`,
      `t0 ${HEALTH}`,
      `t0 ${HEALTH}`,
      `t0 ${HEALTH}`,
      't0 TASK_KILLED',
    ])
    expect(healths(result)).toEqual([undefined, undefined, true, false, false, false, false])
  })

  it('marks the end of every task of the default executor once one was killed as unhealthy', () => {
    const healthCheck = { ...CHECK, consecutiveFailures: 1 }
    const actions = [{ atMs: 5000, do: 'setHealth', task: 'a', healthy: false }]
    const cues = [runGroup(3000, [aTask('a', 'sleep 100', { healthCheck }), aTask('b', 'sleep 100')])]
    const result = tell(anAgent({ actions }), { cues })
    const ends = result.records.flatMap((record) => {
      if (record.type !== 'sent' || record.name !== 'sendStatusUpdate') return []
      const { status } = record.body as { status: { taskId: string; state: string; healthy?: boolean } }
      return status.state === 'TASK_KILLED' ? [[status.taskId, status.healthy]] : []
    })
    expect(ends).toEqual([
      ['a', false],
      ['b', false],
    ])
  })

  it('of the default executor waits for the agent, and runs as soon as it has returned', () => {
    const actions = [
      { atMs: 5000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 5100, do: 'setHealth', task: 'a', healthy: false },
      { atMs: 5500, do: 'restartAgent', agent: 'agent-1' },
    ]
    const healthCheck = { ...CHECK, intervalSeconds: 600 }
    const cues = [runGroup(3000, [aTask('a', 'sleep 100', { healthCheck })])]
    const { records } = tell(anAgent({ actions, seed: 3 }), { cues })
    const back = records.findLast((record) => record.type === 'delivered' && record.name === 'SUBSCRIBED')
    const failed = records.find(
      (record) =>
        record.type === 'sent' &&
        record.name === 'sendStatusUpdate' &&
        (record.body as { status: { healthy?: boolean } }).status.healthy === false,
    )
    expect(failed?.at).toBe(back?.at)
  })

  it('of the default executor runs in two series if the agent was away for less than the interval', () => {
    const actions = [
      { atMs: 5000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 5500, do: 'restartAgent', agent: 'agent-1' },
    ]
    const cues = [runGroup(3000, [aTask('a', 'sleep 100', { healthCheck: { ...CHECK, intervalSeconds: 10 } })])]
    const { records } = tell(anAgent({ actions, seed: 3, untilMs: 30_000 }), { cues })
    const checks = records.flatMap((record) =>
      record.type === 'timer' && record.name.startsWith('healthCheck') && record.what === 'fired' ? [record.at] : [],
    )
    const [first = 0, resumed = 0, ...later] = checks
    expect(later.slice(0, 4)).toEqual([first + 10_000, resumed + 10_000, first + 20_000, resumed + 20_000])
  })

  it('of a container that ignores SIGTERM stops the container again every 5 s', () => {
    const container = { type: 'DOCKER', image: 'a' } as const
    const killPolicy = { gracePeriod: 12_000_000_000 }
    const healthCheck = { ...CHECK, consecutiveFailures: 1 }
    const actions = [{ atMs: 30_000, do: 'setHealth', task: 't0', healthy: false }]
    const task = aTask('t0', "trap '' TERM; sleep 100", { container, killPolicy, healthCheck })
    const { records } = tell(anAgent({ actions, untilMs: 60_000 }), { cues: [runTask(3000, task)] })
    const signals = records.flatMap((record) =>
      record.type === 'sent' && record.name.startsWith('SIG') ? [{ at: record.at, name: record.name }] : [],
    )
    const first = signals[0]?.at ?? 0
    expect(signals.map(({ at, name }) => [name, at - first])).toEqual([
      ['SIGTERM', 0],
      ['SIGTERM', 5000],
      ['SIGTERM', 10_000],
      ['SIGKILL', 12_000],
    ])
  })

  it('resets its failures when the task is healthy again', () => {
    const actions = [
      { atMs: 5000, do: 'setHealth', task: 't0', healthy: false },
      { atMs: 7000, do: 'setHealth', task: 't0', healthy: true },
    ]
    expect(healths(tell(anAgent({ actions }), { cues: [checked()] }))).toEqual([
      undefined,
      undefined,
      true,
      false,
      true,
    ])
  })

  it('does not count failures in the grace period before the first success', () => {
    const actions = [{ atMs: 3500, do: 'setHealth', task: 't0', healthy: false }]
    const result = tell(anAgent({ actions }), { cues: [checked({ gracePeriodSeconds: 8 })] })
    const told0 = tell(anAgent({ actions }), { cues: [checked()] })
    expect(told0.records.find((record) => record.type === 'task' && record.state === 'TASK_KILLED')?.at).toBeLessThan(
      9000,
    )
    const first = result.records.find((record) => record.type === 'task' && record.reason !== null)
    expect(first?.at).toBeGreaterThan(11_000)
  })
})
