import { describe, expect, it } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { replayCases } from './steps.ts'

describe('the recorded events of components', () => {
  const cases = replayCases([FIRST_APP])

  it('form a case for each chart that was stepped, and one for all together', () => {
    const names = cases.map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(['master', 'agent', 'driver', 'marathon', 'updates/task', 'task']))
    expect(names).not.toContain('hoarder')
    expect(names.at(-1)).toBe('all charts')
    expect(cases.at(-1)?.recorded).toHaveLength(cases.slice(0, -1).flatMap(({ recorded }) => recorded).length)
  })

  it('are accepted by the charts when they are replayed', () => {
    for (const { name, recorded } of cases) {
      const taken = recorded.filter(({ stepper, state, event }) => stepper.step(state, event).taken).length
      expect(taken, name).toBeGreaterThan(0)
    }
  })
})
