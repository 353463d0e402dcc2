/**
 * Reads a hierarchical state machine for the chart panel. A move is a possible transition between two leaf states; a
 * step is a change of state that happened in the run. States are dotted paths, and `''` is the machine's root.
 */
import type { Chart, PictureTransition } from '#model/chart.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type StateChange, stateIndex } from '#facts/trace/stateIndex.ts'

/** A transition as it acts in one leaf state, with the leaf state that it leads to. */
export interface Move {
  readonly from: string
  readonly to: string
  readonly transition: PictureTransition
}

/** Whether a state is another one or inside it. */
export function isWithin(state: string, outer: string): boolean {
  return state === outer || state.startsWith(`${outer}.`)
}

/** The leaf state that is entered together with a state; for `''` the one in which the machine starts. */
export function initialLeafState(chart: Chart, path: string): string {
  const initial = chart.picture.states.find((state) => state.path === path)?.initial
  return initial ? initialLeafState(chart, initial) : path
}

/** The transitions that leave a state, in the order in which the machine tries them. */
export function movesFrom(chart: Chart, from: string): readonly Move[] {
  const targetOf = ({ to }: PictureTransition): string => (to === null ? from : initialLeafState(chart, to))
  return (chart.next[from] ?? [])
    .map((transition) => ({ from, transition, to: targetOf(transition) }))
    .filter(({ to }) => to !== from)
}

/** Name of a transition's event as the trace has it; empty for a transition that is taken at once. */
export function eventOf({ kind, event, delay }: PictureTransition): string {
  return kind === 'after' ? String(delay) : event
}

/** A change of state, with its time. */
export interface MachineStep extends StateChange {
  readonly atMs: number
}

/** A machine that has changed more often shows only its last changes. */
const MAX_STEPS = 200

/**
 * The changes of a machine up to a record, oldest first. After a restart only the new life counts. The last has the
 * state `''` if the machine has ended outside a final state.
 */
export function machineSteps(trace: TraceStore, chart: Chart, id: string, ordinal: number): readonly MachineStep[] {
  const newestFirst = stateIndex(trace).history(id, ordinal, MAX_STEPS)
  // A machine's first record has no previous state.
  const birth = newestFirst.findIndex(({ before }) => before === '')
  const [last] = newestFirst
  // A change out of a final state is only the machine's removal. We drop it, so that the chart shows the final state.
  const hasLeftFinalState = chart.picture.states.some(({ path, kind }) => kind === 'final' && path === last?.before)
  const currentLife = (birth < 0 ? newestFirst : newestFirst.slice(0, birth + 1)).toReversed()
  if (hasLeftFinalState) currentLife.pop()
  return currentLife.map((step) => ({ ...step, atMs: trace.at[step.ordinal] as number }))
}
