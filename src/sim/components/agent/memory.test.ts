import { describe, expect, it } from 'vitest'
import { aTask, anAgent, path, runGroup, runTask, statuses, tell } from './world.fixture.ts'

const exceed = [{ atMs: 30_000, do: 'exceedMemory', task: 't0' }]
const docker = { container: { type: 'DOCKER', image: 'web' } } as const

const messageOf = ({ records }: ReturnType<typeof tell>): unknown =>
  records
    .flatMap((record) => (record.type === 'sent' && record.to === 'master' ? [record.body] : []))
    .findLast((body) => JSON.stringify(body).includes('TASK_FAILED'))

describe('a task that exceeds the memory limit of its container', () => {
  it('fails with its container, and the message contains the memory of task and executor', () => {
    const result = tell(anAgent({ actions: exceed, untilMs: 40_000 }), {
      cues: [runTask(3000, aTask('t0', 'sleep 100'))],
    })
    expect(statuses(result).at(-1)).toBe('t0 TASK_FAILED REASON_CONTAINER_LIMITATION_MEMORY')
    expect(path(result, 'agent-1/executor:t0')).toContain('terminating.destroyed')
    expect(JSON.stringify(messageOf(result))).toMatch(/Memory limit exceeded: Requested: (\d+)MB Maximum Used: \1MB/)
  })

  it('is killed by the kernel in a Docker container, whose executor reports the exit status', () => {
    const result = tell(anAgent({ actions: exceed, untilMs: 40_000 }), {
      cues: [runTask(3000, aTask('t0', 'sleep 100', docker))],
    })
    expect(statuses(result).at(-1)).toMatch(/^t0 TASK_FAILED/)
    expect(JSON.stringify(messageOf(result))).toContain('Container exited with status 137')
  })

  it('cannot be limited while its agent is down', () => {
    const actions = [{ atMs: 29_000, do: 'crashAgent', agent: 'agent-1' }, ...exceed]
    const { records } = tell(anAgent({ actions, untilMs: 40_000 }), { cues: [runTask(3000, aTask('t0', 'sleep 100'))] })
    const refused = records.flatMap((record) => (record.type === 'action' && 'impossible' in record ? [record] : []))
    expect(refused).toMatchObject([{ impossible: 'no agent watches the container of t0 now' }])
  })
})

it('a task with its own cgroup runs out of memory without its executor', () => {
  const task = aTask('t0', 'sleep 100', { container: { type: 'MESOS', linuxInfo: { shareCgroups: false } } })
  const result = tell(anAgent({ actions: exceed, untilMs: 31_000 }), { cues: [runGroup(3000, [task])] })
  expect(statuses(result, 'executor').at(-1)).toBe('t0 TASK_FAILED REASON_CONTAINER_LIMITATION_MEMORY')
})
