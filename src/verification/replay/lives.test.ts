import { describe, expect, it } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { replayCases } from './lives.ts'

describe('the recorded events of components', () => {
  const cases = replayCases([FIRST_APP])

  it('form a case for each chart that was stepped, and one for all together', () => {
    const names = cases.map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(['master', 'agent', 'driver', 'marathon', 'updates/task', 'task']))
    expect(names).not.toContain('hoarder')
    expect(names.at(-1)).toBe('all charts')
    expect(cases.at(-1)?.tracks).toHaveLength(cases.length - 1)
  })

  it('are complete lives, one after the other', () => {
    const tape = cases.find(({ name }) => name === 'updates/task')?.tracks[0]?.tape ?? []
    const births = tape.flatMap(({ birth, event }) => (birth === null ? [] : [event.type]))
    expect(births.length).toBeGreaterThan(0)
    expect(tape[0]?.birth).not.toBe(null)
    expect(new Set(births)).toEqual(new Set([births[0]]))
  })

  it('are accepted by the charts when they are replayed', () => {
    for (const { name, tracks } of cases.slice(0, -1)) {
      const [{ compiled, tape }] = tracks as [(typeof tracks)[number]]
      let state = compiled.initial(tape[0]?.birth?.input).state
      let taken = 0
      for (const { event, birth } of tape) {
        const step = compiled.step(birth === null ? state : compiled.initial(birth.input).state, event)
        state = step.state
        if (step.taken) taken += 1
      }
      expect(taken, name).toBeGreaterThan(0)
    }
  })
})
