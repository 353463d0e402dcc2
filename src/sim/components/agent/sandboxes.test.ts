import { describe, expect, it } from 'vitest'
import { aTask, anAgent, runTask, tell, type AgentRun } from './world.fixture.ts'

const WEEK_MS = 604_800_000

const timers = ({ records }: AgentRun, name: string, what: string): number[] =>
  records.flatMap((record) =>
    record.type === 'timer' && record.name === name && record.what === what ? [record.at] : [],
  )
const dues = ({ records }: AgentRun, name: string): (number | null)[] =>
  records.flatMap((record) => (record.type === 'timer' && record.name === name ? [record.dueAt] : []))

describe('the sandbox of an ended executor', () => {
  it('is removed after a week', () => {
    const result = tell(anAgent(), { cues: [runTask(3000, aTask('t0'))] })
    const [left = 0] = timers(result, 'gcDelay t0', 'armed')
    expect(left).toBeGreaterThan(5000)
    expect(dues(result, 'gcDelay t0')).toEqual([left + WEEK_MS])
  })

  it('is removed earlier because of the disk headroom, at a check of the disk', () => {
    const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096', flags: { gcDelayMs: 200_000, gcDiskHeadroom: 0.5 } }]
    const result = tell(anAgent({ agents, untilMs: 250_000 }), { cues: [runTask(3000, aTask('t0'))] })
    expect(timers(result, 'gcDelay t0', 'cancelled')).toEqual([120_000])
    expect(timers(result, 'diskWatchInterval', 'fired').slice(0, 3)).toEqual([60_000, 120_000, 180_000])
  })

  it('is kept when an executor with the same name starts', () => {
    const result = tell(anAgent(), { cues: [runTask(3000, aTask('t0')), runTask(9000, aTask('t0'))] })
    expect(timers(result, 'gcDelay t0', 'armed')).toHaveLength(2)
    expect(timers(result, 'gcDelay t0', 'cancelled')).toHaveLength(1)
  })

  it('is still removed after a restart of the agent', () => {
    const actions = [
      { atMs: 9000, do: 'crashAgent', agent: 'agent-1' },
      { atMs: 9500, do: 'restartAgent', agent: 'agent-1' },
    ]
    const result = tell(anAgent({ actions }), { cues: [runTask(3000, aTask('t0'))] })
    const due = dues(result, 'gcDelay t0')
    expect(due).toHaveLength(2)
    expect(due[0]).toBe(due[1])
  })

  it('does not keep a run from being quiet', () => {
    const result = tell({ ...anAgent(), untilMs: null }, { cues: [runTask(3000, aTask('t0'))] })
    expect(result.records.at(-1)).toMatchObject({ type: 'halted', why: 'quiet' })
  })
})
