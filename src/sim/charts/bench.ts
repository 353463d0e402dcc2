/** Measures the compiled steppers against XState, by replaying the events of a run through both. */
import { transition, type AnyMachineSnapshot, type StateValue } from 'xstate'
import type { ChartEvent, ChartState, Stepper } from './stepper.ts'

/** One event of a component. `birth` is set if the event is the first of a new machine instance. */
export interface TapeEvent {
  readonly event: ChartEvent
  readonly birth: { readonly input: unknown } | null
}

/** A chart with the events of its components in a run. The first event starts a machine instance. */
export interface Track {
  readonly compiled: Stepper
  readonly tape: readonly TapeEvent[]
}

/** Charts that are measured together. Components are distributed over the tracks in proportion to their events. */
export interface BenchCase {
  readonly name: string
  readonly tracks: readonly Track[]
}

export interface BenchSize {
  /** Components of each case, default 1,000. */
  readonly components?: number
  /** Steps of the compiled stepper in one repetition, default 1,000,000; the reference stepper takes a fiftieth. */
  readonly steps?: number
  /** Number of repetitions, of which the fastest counts; default 3. */
  readonly repetitions?: number
}

/**
 * Measures steps per second of the compiled stepper and of XState's own `transition` on the same components and events,
 * and the ratio of the two. `transition` is called on its own snapshots, without our adapter, so that the ratio is
 * fair. A component whose machine instance has ended continues with the next one, whose start is not timed. The result
 * includes the share of events that were taken, because ignored events cost next to nothing. The caller provides the
 * clock: this layer has none.
 */
export function benchCharts(cases: readonly BenchCase[], nowMs: () => number, size: BenchSize = {}) {
  const { components = 1_000, steps = 1_000_000, repetitions = 3 } = size
  return cases.flatMap((one) => {
    const compiled = best(repetitions, () => perSecond(steps, nowMs, () => replay(one, COMPILED, components, steps)))
    const referenceSteps = Math.max(1, Math.floor(steps / 50))
    const reference = best(repetitions, () =>
      perSecond(referenceSteps, nowMs, () => replay(one, XSTATE, components, referenceSteps)),
    )
    const row = (what: string, unit: string, value: number) => ({
      bench: 'machines',
      case: `${one.name}, ${what}`,
      unit,
      value,
    })
    return [
      row('compiled', 'steps/s', Math.round(compiled)),
      row('transition', 'steps/s', Math.round(reference)),
      row('taken', 'share', takenShare(one)),
      row('ratio', 'x', Math.round((compiled / reference) * 10) / 10),
    ]
  })
}

function best(repetitions: number, measure: () => number): number {
  return Math.max(...Array.from({ length: repetitions }, measure))
}

/** Steps per second. The time of `prepare` is not measured, only that of the function that it returns. */
function perSecond(steps: number, nowMs: () => number, prepare: () => () => void): number {
  const work = prepare()
  const startedMs = nowMs()
  work()
  return steps / (Math.max(nowMs() - startedMs, 1e-3) / 1_000)
}

/** Initial state of a stepper, and the state after an event. States are never changed in place. */
interface Engine<S> {
  begin(stepper: Stepper, input: unknown): S
  step(stepper: Stepper, state: S, event: ChartEvent): S
}

const COMPILED: Engine<ChartState> = {
  begin: (stepper, input) => stepper.initial(input).state,
  step: (stepper, state, event) => stepper.step(state, event).state,
}

/** Converts `connected.active` to XState's `{ connected: 'active' }`. */
export function nestedValue(value: string): StateValue {
  if (value === '') return {}
  const keys = value.split('.')
  return keys.slice(0, -1).reduceRight<StateValue>((inner, key) => ({ [key]: inner }), keys.at(-1) as string)
}

const XSTATE: Engine<AnyMachineSnapshot> = {
  begin: ({ machine, initial }, input) => {
    const { value, context } = initial(input).state
    return machine.resolveState({ value: nestedValue(value), context }) as AnyMachineSnapshot
  },
  step: ({ machine }, state, event) => transition(machine, state, event)[0] as AnyMachineSnapshot,
}

/** A component and its position on the track. */
interface Replayer<S> {
  readonly stepper: Stepper
  readonly events: readonly ChartEvent[]
  /** Initial state if a new machine instance starts at this event, else null. */
  readonly births: readonly (S | null)[]
  at: number
  state: S
}

function replayersOf<S>({ compiled, tape }: Track, engine: Engine<S>, count: number): Replayer<S>[] {
  const births = tape.map(({ birth }) => (birth === null ? null : engine.begin(compiled, birth.input)))
  const before: S[] = []
  let state = births[0] as S
  for (const [k, { event }] of tape.entries()) {
    state = births[k] ?? state
    before.push(state)
    state = engine.step(compiled, state, event)
  }
  const events = tape.map(({ event }) => event)
  return Array.from({ length: count }, (_, k) => {
    const at = Math.floor((k * tape.length) / count)
    return { stepper: compiled, events, births, at, state: before[at] as S }
  })
}

/** Creates the components of each track, at least one. */
function allReplayers<S>({ tracks }: BenchCase, engine: Engine<S>, components: number): Replayer<S>[] {
  const events = tracks.reduce((sum, { tape }) => sum + tape.length, 0)
  return tracks.flatMap((track) =>
    replayersOf(track, engine, Math.max(1, Math.round((components * track.tape.length) / events))),
  )
}

/** Returns a function that steps the components in turn, each from its own position on the track. */
function replay<S>(one: BenchCase, engine: Engine<S>, components: number, steps: number): () => void {
  const replayers = allReplayers(one, engine, components)
  return () => {
    for (let done = 0; done < steps;) {
      for (let k = 0; k < replayers.length && done < steps; k += 1, done += 1) {
        const replayer = replayers[k] as Replayer<S>
        const { at, events } = replayer
        replayer.state = engine.step(replayer.stepper, replayer.births[at] ?? replayer.state, events[at] as ChartEvent)
        replayer.at = at + 1 === events.length ? 0 : at + 1
      }
    }
  }
}

/** Share of events that are taken when each event is stepped once. */
function takenShare({ tracks }: BenchCase): number {
  let taken = 0
  let all = 0
  for (const { compiled, tape } of tracks) {
    let state = compiled.initial(tape[0]?.birth?.input).state
    for (const { event, birth } of tape) {
      const step = compiled.step(birth === null ? state : compiled.initial(birth.input).state, event)
      state = step.state
      all += 1
      if (step.taken) taken += 1
    }
  }
  return Math.round((taken / all) * 1_000) / 1_000
}
