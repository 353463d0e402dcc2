import { expect, it } from 'vitest'
import { applyOperation, emptyRegistry } from './registry.ts'
import { agentInfo } from './world.fixture.ts'

it.each([true, false])(
  'pruning ends the drain of an agent only if it is still unreachable (returned: %s)',
  (hasReturned) => {
    const registry = emptyRegistry()
    const slaveId = 'S0'
    applyOperation(registry, {
      kind: 'drain',
      slaveId,
      drain: { maxGraceMs: null, markGone: false, state: 'DRAINING' },
    })
    applyOperation(registry, { kind: 'markUnreachable', slaveId, name: 'a1', atMs: 0 })
    if (hasReturned)
      applyOperation(registry, { kind: 'markReachable', slaveId, agent: { name: 'a1', info: agentInfo('a1') } })
    applyOperation(registry, { kind: 'prune', slaveIds: [slaveId] })
    expect([slaveId in registry.draining, slaveId in registry.deactivated]).toEqual([hasReturned, hasReturned])
  },
)
