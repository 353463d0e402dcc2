import { describe, expect, it } from 'vitest'
import { knownTo, sent, runCluster } from './records.fixture.ts'

const EVENTS = [
  'OFFERS',
  'UPDATE',
  'FAILURE',
  'MESSAGE',
  'LAUNCH',
  'LAUNCH_GROUP',
  'SUBSCRIBED',
  'SUBSCRIBE',
  'ACCEPT',
  'ACKNOWLEDGE',
  'KILL',
]

/** Disconnects an agent until its pings have timed out, then reconnects it. */
const AWAY = [
  { atMs: 5000, do: 'cutLink', between: ['master', 'a1'] },
  { atMs: 95_000, do: 'healLink', between: ['master', 'a1'] },
]

function words(api: 'v0' | 'v1'): string {
  const tasks = [
    { id: 't', cpus: 1, mem: 64, runMs: null },
    { id: 'g', cpus: 0.5, mem: 32, runMs: null, group: true },
  ]
  const framework = { id: 'f', kind: 'batch', api, tasks, capabilities: ['PARTITION_AWARE'] }
  const records = runCluster({ frameworks: [framework], actions: AWAY, untilMs: 120_000 })
  expect(knownTo(records, 'scheduler')).toContain(
    `TASK_RUNNING REASON_${api === 'v1' ? 'AGENT' : 'SLAVE'}_REREGISTERED`,
  )
  const framed = (of: string) => of === 'driver:f' || of.startsWith('execdriver:g')
  return JSON.stringify(
    EVENTS.flatMap((name) => sent(records, name).filter(({ from, to }) => framed(from) || framed(to))),
  )
}

describe('the two dialects of Mesos', () => {
  it('use “agent” instead of “slave” over HTTP', () => {
    const heard = words('v1')
    expect(heard).toContain('"agentId"')
    expect(heard).not.toMatch(/slaveId|_SLAVE/)
  })
})
