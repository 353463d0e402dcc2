import { describe, expect, it } from 'vitest'
import type { Action } from '#model/scenario/document.ts'
import { updatedSpec } from './change.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { FOREVER, runMarathon, submit } from './marathon.fixture.ts'

describe('an update that fits on no agent', () => {
  const cancelled = (force: boolean): readonly Action[] => [
    submit(2000, { id: '/web', ...FOREVER, instances: 2 }),
    { atMs: 40_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 8 } },
    { atMs: 60_000, do: 'cancelDeployment', framework: 'marathon', app: '/web', force },
  ]

  it('is rolled back without an outage, because the waiting instances go first', () => {
    const run = runMarathon({ actions: cancelled(false), untilMs: 80_000 })
    expect(run.app('/web', Math.min(...run.times('killTask'))).serving).toBeGreaterThan(0)
    expect(run.app('/web', 80_000)).toMatchObject({ serving: 2, deployments: [] })
  })

  it('keeps its surplus after a forced cancel until the periodic scale check', () => {
    expect(runMarathon({ actions: cancelled(true), untilMs: 320_000 }).times('killTask')[0]).toBe(315_000)
  })
})

it('sets lastScalingAt with a new configuration', () => {
  const { value: app } = parseApp({ id: '/web', ...FOREVER })
  expect(updatedSpec(updatedSpec(undefined, app, 1), { ...app, cpus: 2 }, 5).lastScalingAt).toBe(5)
})
