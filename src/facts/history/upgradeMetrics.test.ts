import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from './history.ts'
import { measureUpgrade } from './upgradeMetrics.ts'

const WEB = { id: '/web', cmd: 'sleep 9999', cpus: 1, mem: 64, instances: 3, portDefinitions: [] }

/** An app of three instances that gets another document, at 20 s by default. */
function runWith(change: object, upgradeStrategy: object, cpus = 4, atMs = 20_000) {
  const parsed = parseScenario({
    version: 1,
    agents: [{ id: 'node', resources: `cpus:${cpus};mem:4096;ports:[31000-31100]` }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 3000, do: 'submitApp', framework: 'marathon', app: { ...WEB, upgradeStrategy } },
      { atMs, do: 'updateApp', framework: 'marathon', app: { id: '/web', ...change } },
    ],
    untilMs: 120_000,
  })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return measureUpgrade(
    historyOf({ trace: simulate(parsed.value).trace, scenario: parsed.value }).workload('/web'),
    atMs,
  )
}

describe('a rolling upgrade', () => {
  it('ends with its deployment, within the limits of its strategy', () => {
    const upgrade = runWith({ mem: 128 }, { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 })
    expect(upgrade).toMatchObject({ least: 2, most: 3 })
    expect(upgrade?.tookMs).toBeGreaterThan(0)
  })

  it('is stuck if no agent has room for a new instance next to the old ones', () => {
    const upgrade = runWith({ mem: 128 }, { minimumHealthCapacity: 1, maximumOverCapacity: 0.5 }, 3)
    expect(upgrade).toEqual({ tookMs: null, least: 3, most: 3 })
  })

  it('is null if Marathon refused the change because of another deployment', () => {
    expect(runWith({ mem: 128 }, { minimumHealthCapacity: 1, maximumOverCapacity: 1 }, 4, 3050)).toBe(null)
  })
})
