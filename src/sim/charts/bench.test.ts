import { describe, expect, it, vi } from 'vitest'
import { benchCharts } from './bench.ts'
import { compiledStepper } from './compile.ts'
import { streamMachine } from './rich.fixture.ts'

describe('the benchmark of charts', () => {
  it('repeats the recorded steps, and prints both steppers and their ratio by the given clock', () => {
    const compiled = compiledStepper(streamMachine)
    const stepper = { ...compiled, step: vi.fn(compiled.step) }
    const { state } = stepper.initial(undefined)
    const recorded = ['update', 'ack'].map((type) => ({ stepper, state, event: { type } }))
    let nowMs = 0
    expect(benchCharts([{ name: 'stream', recorded }], () => (nowMs += 500), { steps: 100 })).toEqual([
      { bench: 'machines', case: 'stream, compiled', unit: 'steps/s', value: 200 },
      { bench: 'machines', case: 'stream, transition', unit: 'steps/s', value: 4 },
      { bench: 'machines', case: 'stream, taken', unit: 'share', value: 0.5 },
      { bench: 'machines', case: 'stream, ratio', unit: 'x', value: 50 },
    ])
    // Three timed repetitions, and one pass that counts the taken events.
    expect(stepper.step).toHaveBeenCalledTimes(302)
  })
})
