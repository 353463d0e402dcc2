import { Sections } from '#views/diagram/sections.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Depth } from '#model/trace/records.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { findShownCause, findShownEffect } from './causeAndEffect.ts'

describe('following a message', () => {
  const parsed = parseScenario(SCENARIOS.find(({ id }) => id === 'first-app')?.document)
  if (!parsed.ok) throw new Error('the scenario is built in')
  const { trace } = simulate(parsed.value)
  const shownAt = (depth: Depth) => (i: number) =>
    trace.typeOf(i) !== 'sent' ||
    new Sections(trace, parsed.value, { ...DEFAULT_VIEW, depth }).rowListAt(i).visibility.showsMessage(i)
  const stepOf = (step: number): number => {
    for (let i = 0; i < trace.count; i += 1) if (trace.stepOf(i) === step) return i
    throw new Error(`no step ${step}`)
  }

  it('jumps from step to step at the depth that shows only the steps', () => {
    const shown = shownAt(1)
    const steps: number[] = []
    for (let i = stepOf(5); i >= 0 && steps.length < 5; i = findShownEffect(trace, i, shown))
      steps.push(trace.stepOf(i))
    expect(steps).toEqual([5, 6, 7, 8, 9])
  })

  it('returns to the same messages backwards', () => {
    const shown = shownAt(1)
    expect(findShownCause(trace, stepOf(6), shown)).toBe(stepOf(5))
    expect(findShownCause(trace, stepOf(7), shown)).toBe(stepOf(6))
  })

  it('visits each driver call at the depth that shows them', () => {
    const callback = findShownEffect(trace, stepOf(5), shownAt(2))
    expect(trace.nameAt(callback)).toBe('resourceOffers')
  })

  it('ends at a message without effects', () => {
    expect(findShownEffect(trace, trace.count - 1)).toBe(-1)
    expect(findShownCause(trace, 0)).toBe(-1)
  })
})
