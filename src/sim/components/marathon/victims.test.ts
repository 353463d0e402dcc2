import { parseApp } from '#model/marathon/answer.ts'
import { describe, expect, it } from 'vitest'
import type { InstanceRecord, RunSpec } from './store.ts'
import { chooseVictims } from './victims.ts'

function specOf(more: object = {}): RunSpec {
  const app = parseApp({ id: '/web', cmd: 'sleep 60', ...more })
  if (!app.ok) throw new Error(JSON.stringify(app.error))
  return { app: app.value, version: 0, lastScalingAt: 0, configVersion: 0 }
}

const SPEC = specOf()

interface InstanceOptions {
  readonly condition: string
  readonly stagedAt?: number
  readonly startedAt?: number | null
  readonly since?: number
  readonly rack?: string
}

function instance(
  id: string,
  { condition, stagedAt = 0, startedAt = null, since = 0, rack = 'a' }: InstanceOptions,
): InstanceRecord {
  const placement = {
    agent: `h-${id}`,
    hostname: `h-${id}`,
    slaveId: `S-${id}`,
    region: null,
    zone: null,
    attributes: { rack },
  }
  const task = { id: `${id}.1`, placement, hostPorts: [], stagedAt, startedAt, state: null, mesosHealthy: null }
  return {
    id,
    spec: SPEC,
    goal: 'Running',
    condition,
    incarnation: 1,
    task: condition === 'Scheduled' ? null : task,
    reservation: null,
    since,
    unreachableSinceMs: null,
    activeSince: 0,
    healthy: null,
  }
}

function chosen(instances: readonly InstanceRecord[], count: number, spec = SPEC): string {
  return chooseVictims(spec, instances, count)
    .map(({ id }) => id)
    .join(' ')
}

describe('the instances killed when an app is scaled down', () => {
  const one = (condition: string): InstanceRecord => instance(condition, { condition, startedAt: 1 })

  it('are chosen by condition: unreachable ones first, waiting ones last', () => {
    const all = ['Scheduled', 'Running', 'Provisioned', 'Starting', 'Unreachable', 'Failed', 'Staging'].map(one)
    expect(chosen(all, 4)).toBe('Unreachable Staging Starting Running')
    expect(chosen([one('Scheduled'), one('Running')], 1)).toBe('Running')
  })

  it('are chosen among running ones by start time, not by launch time', () => {
    const slow = instance('slow', { condition: 'Running', stagedAt: 1, startedAt: 90 })
    const quick = instance('quick', { condition: 'Running', stagedAt: 50, startedAt: 51 })
    expect(chosen([quick, slow], 1)).toBe('slow')
    expect(chosen([quick, slow], 1, specOf({ killSelection: 'OLDEST_FIRST' }))).toBe('quick')
  })

  it('are chosen among staging ones by staging time, among starting ones by the time of that condition', () => {
    const staging = [1, 3, 2].map((stagedAt) => instance(`s${stagedAt}`, { condition: 'Staging', stagedAt }))
    expect(chosen(staging, 3)).toBe('s3 s2 s1')
    const starting = [1, 3, 2].map((since) =>
      instance(`t${since}`, { condition: 'Starting', since, stagedAt: 9 - since }),
    )
    expect(chosen(starting, 3)).toBe('t3 t2 t1')
  })

  it('keep groups balanced first: the first instance that does is chosen, of any age', () => {
    const spec = specOf({ constraints: [['rack', 'GROUP_BY', '2']] })
    const racks = ['a', 'a', 'a', 'b'].map((rack, k) =>
      instance(`${rack}${k}`, { condition: 'Running', startedAt: k, rack }),
    )
    expect(chosen([...racks, instance('new', { condition: 'Staging', rack: 'b' })], 2, spec)).toBe('a0 a1')
  })
})
