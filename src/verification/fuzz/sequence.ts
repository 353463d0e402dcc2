/** Building blocks of the fuzzer's sequences: short lists of related actions, such as a crash and a restart. */
import { nextInt, type RngState } from '#base/rng.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Keys } from '#model/actions/chooser.ts'
import { frameworkIdsOfKind } from './actions.ts'
import { pick } from './cluster.ts'

export interface Step {
  /** Virtual ms after the previous step. */
  readonly afterMs: number
  readonly name: ActionName
  /** Parameters of the action that the sequence has already chosen. */
  readonly keys: Keys
}

export type Sequence = (rng: RngState, document: ScenarioDocument) => readonly Step[]

/** A sequence about a random framework of one kind. It has no steps if the cluster has none. */
export function forFramework(
  kind: string,
  steps: (rng: RngState, framework: string, document: ScenarioDocument) => readonly Step[],
): Sequence {
  return (rng, document) => {
    const ids = frameworkIdsOfKind(document, kind)
    return ids.length === 0 ? [] : steps(rng, pick(rng, ids), document)
  }
}

/** Delay range of a step that follows the previous one immediately. */
export const NOW = [0, 0] as const

export function step(rng: RngState, [low, high]: readonly [number, number], name: ActionName, keys: Keys = {}): Step {
  return { afterMs: nextInt(rng, low, high), name, keys }
}

export type TimedStep = Step & { readonly atMs: number }

export function withTimes(steps: readonly Step[], beginMs: number): readonly TimedStep[] {
  const timed: TimedStep[] = []
  for (const one of steps) timed.push({ ...one, atMs: (timed.at(-1)?.atMs ?? beginMs) + one.afterMs })
  return timed
}
