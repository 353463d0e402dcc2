/** A learner's progress through built-in lessons. The opening page reads it too, so this file imports nothing. */

/** The entry in `localStorage`. */
export const PROGRESS_ENTRY = { key: 'mesoscope.learning', version: 1 } as const

/** `seen`: the last part was reached, but a question was skipped. */
export type ProgressState = 'new' | 'started' | 'seen' | 'completed'

export function progressStateOf(
  partCount: number,
  record: { readonly reached: number; readonly done: boolean } | undefined,
): ProgressState {
  if (!record) return 'new'
  if (record.done) return 'completed'
  return record.reached >= partCount ? 'seen' : 'started'
}

export const isFinished = (state: ProgressState): boolean => state === 'seen' || state === 'completed'

/** The index at which a course continues; -1 if it is finished. What the learner has passed over comes last. */
export function continueAt(states: readonly ProgressState[]): number {
  const afterFurthest = states.findLastIndex(isFinished) + 1
  return afterFurthest < states.length ? afterFurthest : states.findIndex((state) => !isFinished(state))
}
