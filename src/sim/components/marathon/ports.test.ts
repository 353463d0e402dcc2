import { describe, expect, it } from 'vitest'
import { makeRng } from '#base/rng.ts'
import type { PortNeed } from '#model/marathon/task.ts'
import { formatResources, normalise, resourcesOf } from '#model/resources.ts'
import { FOREVER, runMarathon, submit } from './marathon.fixture.ts'
import { matchPorts } from './ports.ts'

const any: PortNeed = 0
const none: PortNeed = null
const exactly = (port: number): PortNeed => port

function match(needs: readonly PortNeed[], offered: string, seed = 1) {
  return matchPorts(makeRng(seed, 'ports'), needs, resourcesOf(offered))
}

/** docs/reference/marathon.md#ports */
describe('host ports', () => {
  it('are consecutive from a random start, continuing at the beginning after the end', () => {
    for (let seed = 0; seed < 50; seed += 1) {
      const [first, second] = match([any, any], 'ports:[31000-31003]', seed)?.hostPorts ?? []
      expect(second).toBe(first === 31_003 ? 31_000 : (first ?? 0) + 1)
    }
  })

  it('can start anywhere', () => {
    const starts = new Set(
      Array.from({ length: 100 }, (_, seed) => match([any], 'ports:[31000-31004]', seed)?.hostPorts[0]),
    )
    expect([...starts].toSorted()).toEqual([31_000, 31_001, 31_002, 31_003, 31_004])
  })

  it('include the only port offered', () => {
    expect(match([any], 'ports:[21452-21452]')?.hostPorts).toEqual([21_452])
  })

  it('are exactly the required ones, and dynamic ports differ from them', () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const ports = match([exactly(31_001), any, any], 'ports:[31000-31002]', seed)?.hostPorts ?? []
      expect(ports[0]).toBe(31_001)
      expect(ports.slice(1).toSorted()).toEqual([31_000, 31_002])
    }
  })

  it('are not taken for a port of the container only', () => {
    expect(match([none, any, none], 'ports:[5-5]')?.hostPorts).toEqual([null, 5, null])
    expect(match([none], '')?.hostPorts).toEqual([null])
  })

  it('do not match if the offer has too few, or lacks a required one', () => {
    expect(match([any, any], 'ports:[5-5]')).toBeNull()
    expect(match([exactly(6)], 'ports:[5-5]')).toBeNull()
  })

  it('keep the role in which they were offered', () => {
    const taken = match([exactly(5), exactly(9)], 'ports:[5-5];ports(prod):[9-9]')?.taken ?? []
    expect(formatResources(normalise(taken))).toBe('ports:[5-5];ports(prod):[9-9]')
  })
})

describe('a host port that is mapped twice', () => {
  const portMappings = ['tcp', 'udp'].map((protocol) => ({ containerPort: 53, hostPort: 31_053, protocol }))
  const run = (container = {}) => {
    const app = { id: '/dns', ...FOREVER, networks: [{ mode: 'container/bridge' }] }
    const actions = [submit(2000, { ...app, container: { type: 'MESOS', portMappings, ...container } })]
    const agents = [{ id: 'a', resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-31100]' }]
    return runMarathon({ agents, actions, role: 'prod', untilMs: 10_000 })
  }

  it('makes the master reject the task', () => {
    const rejected = run()
    expect([rejected.broken, rejected.sent('RunTaskMessage')]).toEqual([[], []])
    expect(rejected.sent('StatusUpdateMessage')[0].body.update.status).toMatchObject({
      state: 'TASK_ERROR',
      reason: 'REASON_TASK_INVALID',
      message: "Resource 'ports:[31053-31053, 31053-31053]' is invalid: Invalid ranges resource: overlapping ranges",
    })
  })

  it('makes the master drop the reservation of a resident app', () => {
    const dropped = run({ volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 10 } }] })
    expect(dropped.sent('ACCEPT')[0].body.operations[0].type).toBe('RESERVE')
    expect([dropped.broken, dropped.sent('ApplyOperationMessage')]).toEqual([[], []])
  })
})
