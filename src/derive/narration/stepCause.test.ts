import { runOf } from '#content/scenarios/golden.fixture.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { describe, expect, it } from 'vitest'
import { stepCause } from './stepCause.ts'

/** Step and cause of each message of the twelve steps, in the order of sending. */
function causes(document: ScenarioDocument): readonly string[] {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error('the scenario is valid')
  const trace = runOf(parsed.value)
  let before = 0
  const found: string[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const step = trace.typeOf(i) === 'sent' ? trace.stepOf(i) : 0
    if (step === 0) continue
    found.push(`${step} ${stepCause(trace, i, before)}`)
    before |= 1 << step
  }
  return found
}

const submitting = (atMs: number, cpus: number, agentCpus = 1): ScenarioDocument => ({
  ...FIRST_APP,
  agents: [{ id: 'agent-1', resources: `cpus:${agentCpus};mem:512;ports:[21452-21460]` }],
  actions: [
    { atMs, do: 'submitApp', framework: 'marathon', app: { id: '/my-app', cmd: 'sleep infinity', cpus, mem: 128 } },
  ],
})

describe('the cause of a step', () => {
  it('is its number in the first launch', () => {
    const result = new Set(causes(FIRST_APP))
    expect([...result]).toEqual(Array.from({ length: 12 }, (_, i) => `${i + 1} ${i + 1}`))
  })

  it('is an offer that is too small if an app still waits', () => {
    expect(causes(submitting(8400, 4))).toContain('3 tooSmall')
  })

  it('is that all apps run already if apps were launched before', () => {
    expect(causes(submitting(8400, 1, 4))).toContain('3 served')
  })

  it('is the first offer, even if an app was submitted before it', () => {
    const [first] = causes(submitting(100, 1)).filter((one) => /^[25] /.test(one))
    expect(first).toMatch(/ 2$/)
  })
})
