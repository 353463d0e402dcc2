// @module-tag long
/** Checks the answers against whole runs, in which Marathon's own event marks the completion. */
import { makeRng, nextInt } from '#base/rng.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { LOSS_HORIZON_MS, type RepairKind } from '#model/loss.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { launchIn } from './ask.fixture.ts'
import { seedCount } from '#verification/truth/seeds.fixture.ts'

const SEEDS = seedCount(2, { nightly: 6 })
/** The agent's retry of an update is a constant in Mesos. */
const TIMERS: readonly RepairKind[] = [
  'launchTimeout',
  'registrationTimeout',
  'reconciliation',
  'offerTimeout',
  'revive',
]

function randomCluster(seed: number, lengthened?: RepairKind): ScenarioDocument {
  const rng = makeRng(seed, 'cluster')
  const ms = (kind: RepairKind, least: number, most: number, extra = 20) =>
    1000 * (nextInt(rng, least, most) + (kind === lengthened ? extra : 0))
  const flags = {
    taskLaunchTimeoutMs: ms('launchTimeout', 30, 120),
    taskLaunchConfirmTimeoutMs: ms('launchTimeout', 30, 120),
    reconciliationInitialDelayMs: ms('reconciliation', 14, 60),
    minReviveOffersIntervalMs: ms('revive', 1, 1, 2),
  }
  const resources = `cpus:${nextInt(rng, 3, 6)};mem:4096;ports:[31000-32000]`
  const agentFlags = { executorRegistrationTimeoutMs: ms('registrationTimeout', 10, 90) }
  const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 128, instances: nextInt(rng, 1, 3) }
  return {
    version: 1,
    seed,
    master: { offerTimeoutMs: seed % 3 === 0 ? null : ms('offerTimeout', 10, 150) },
    agents: [{ id: 'agent', count: nextInt(rng, 1, 4), resources, flags: agentFlags }],
    frameworks: [{ id: 'marathon', kind: 'marathon', flags }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app }],
    untilMs: 30_000,
  }
}

function deployedAtMs(document: ScenarioDocument): number {
  const { trace } = simulate(scenarioOf(document))
  return trace.at.subarray(0, trace.count).find((_, i) => trace.nameAt(i) === 'deployment_success') ?? Infinity
}

it.each([...Array(SEEDS).keys()])(
  'promises the delay of the branch, and names a timer that matters: seed %i',
  (seed) => {
    const { messages, nameOf, ask } = launchIn(randomCluster(seed))
    const usualMs = deployedAtMs(randomCluster(seed))
    expect(usualMs).toBeLessThan(30_000)
    for (const message of new Set(messages.map(nameOf))) {
      const { delayMs, verdict, effects, branch, loss } = ask(message)
      const untilMs = delayMs === 'never' ? loss.atMs + LOSS_HORIZON_MS : branch.untilMs
      expect(Math.max(0, deployedAtMs({ ...branch, untilMs }) - usualMs), message).toBe(
        delayMs === 'never' ? Infinity : delayMs,
      )
      const kind = effects.repair?.kind
      if (verdict !== 'later' || !kind || !TIMERS.includes(kind)) continue
      const slower = launchIn(randomCluster(seed, kind)).ask(message).effects
      const isLater = (slower.completeAtMs ?? Infinity) > (effects.completeAtMs ?? Infinity)
      expect(isLater || slower.repair?.kind !== kind, `${message}: ${kind}`).toBe(true)
    }
  },
)
