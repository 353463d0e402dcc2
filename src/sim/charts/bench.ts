/** Measures the compiled state machines against XState, by repeating the steps of real runs with both. */
import { transition, type StateValue } from 'xstate'
import type { ChartEvent, ChartState, Stepper } from './stepper.ts'

/** The arguments of one step of a run. Steps are pure, so each can be repeated by itself. */
export interface RecordedStep {
  readonly stepper: Stepper
  readonly state: ChartState
  readonly event: ChartEvent
}

export interface BenchCase {
  readonly name: string
  readonly recorded: readonly RecordedStep[]
}

/** The fastest repetition counts. */
const REPETITIONS = 3
/** XState is slower, so it gets only this share of the steps. */
const XSTATE_SHARE = 1 / 50

/**
 * Measures steps per second of the compiled stepper and of XState's own `transition`, and the ratio of the two.
 * XState's snapshots are built beforehand, so that the ratio is fair. The result has the share of events that cause
 * a transition (`taken`), because ignored events cost next to nothing.
 */
export function benchCharts(cases: readonly BenchCase[], nowMs: () => number, { steps }: { readonly steps: number }) {
  /** Runs whole passes over the items, until there are at least `count` steps. */
  function perSecond<T>(items: readonly T[], count: number, step: (item: T) => unknown): number {
    const passes = Math.ceil(count / items.length)
    const timesMs = Array.from({ length: REPETITIONS }, () => {
      const startedMs = nowMs()
      for (let pass = 0; pass < passes; pass += 1) for (const item of items) step(item)
      return Math.max(nowMs() - startedMs, 1e-3) // A coarse clock must not cause a division by 0.
    })
    return Math.round((1000 * passes * items.length) / Math.min(...timesMs))
  }

  return cases.flatMap(({ name, recorded }) => {
    const repeat = ({ stepper, state, event }: RecordedStep): boolean => stepper.step(state, event).taken
    const compiled = perSecond(recorded, steps, repeat)
    const xstate = perSecond(recorded.map(xstateCall), steps * XSTATE_SHARE, (call) => call())
    return [
      { case: `${name}, compiled`, unit: 'steps/s', value: compiled },
      { case: `${name}, transition`, unit: 'steps/s', value: xstate },
      { case: `${name}, taken`, unit: 'share', value: recorded.filter(repeat).length / recorded.length },
      { case: `${name}, ratio`, unit: 'x', value: compiled / xstate },
    ].map((row) => ({ bench: 'machines', ...row }))
  })
}

function xstateCall({ stepper: { machine }, state, event }: RecordedStep): () => unknown {
  const snapshot = machine.resolveState({ value: nestedValue(state.value), context: state.context })
  return () => transition(machine, snapshot, event)
}

/** Converts `connected.active` to XState's `{ connected: 'active' }`. */
export function nestedValue(value: string): StateValue {
  if (value === '') return {}
  const keys = value.split('.')
  return keys.slice(0, -1).reduceRight<StateValue>((inner, key) => ({ [key]: inner }), keys.at(-1) as string)
}
