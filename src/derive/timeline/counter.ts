/** Who counts a task that is out of contact. */
import { stepAt } from '../history/steps.ts'
import type { SeenRun } from './types.ts'

/** A master that has crashed has forgotten all tasks, and its successor knows only those of agents that returned. */
export function counterOf({ history, ordinal, words }: SeenRun): string {
  const hasFailedOver = stepAt(history.component('master')?.steps ?? [], ordinal) !== undefined
  return words.t(hasFailedOver ? 'counter.scheduler' : 'counter.master')
}
