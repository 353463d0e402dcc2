/** A scheduler's snapshot lists 100 instances. The answers must count the others too. */
import { act, cluster, read, submit } from '#derive/overview/chapters.fixture.ts'
import { explain } from '#derive/why/explain.ts'
import { expect, it } from 'vitest'

function explainerOf(faults, app = {}) {
  const { trace, scenario } = read({
    ...cluster([submit(3000, { id: '/web', cpus: 0.01, mem: 8, instances: 110, ...app }), ...faults], 70_000),
    agents: [{ id: 'host', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    master: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 4 },
  })
  return (at: number) => explain({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app: '/web' })
}

it('counts all instances that died with their host, before and after the master notices', () => {
  const unreachableStrategy = { inactiveAfterSeconds: 300, expungeAfterSeconds: 600 }
  const explainAt = explainerOf([{ atMs: 40_000, do: 'powerOff', agent: 'host' }], { unreachableStrategy })
  expect(explainAt(45_000).instances).toEqual({ wanted: 110, running: 0 })
  expect(explainAt(45_000).facts).toMatchObject({ how: 'poweredOff', count: 110 })
  expect(explainAt(69_000).facts).toMatchObject({ how: 'strategy', count: 110 })
})

it('counts all instances that must stop behind a cut link', () => {
  const cut = { atMs: 40_000, do: 'cutLink', between: ['master', 'host'] }
  const explainAt = explainerOf([cut, act(41_000, 'scaleApp', { app: '/web', instances: 0 })])
  expect(explainAt(58_000).facts).toMatchObject({ check: 'cutOff', count: 110 })
})
