/** Names who still counts an out-of-contact task as running, for the labels of bars: the master or the scheduler. */
import type { SeenRun } from './types.ts'

/**
 * A master that has crashed has forgotten all tasks, and its successor knows only those of agents that returned.
 * `toMs`: the end of the bar, whose label a later crash must not change.
 */
export function whoCountsAsRunning({ history, ordinal, words }: SeenRun, toMs: number): string {
  const crash = history.component('master')?.steps[0]
  const hasFailedOver = crash !== undefined && crash.ordinal <= ordinal && crash.atMs < toMs
  return words.t(hasFailedOver ? 'counter.scheduler' : 'counter.master')
}
