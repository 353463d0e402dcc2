import { findOutcomeRecord } from '../outcome.ts'
import type { Overview } from '../overview/chapter.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Whether playback pauses at this very record after the latest action or new framework. */
export function isPauseAfterChange(overview: Overview, { trace, scenario, ordinal, at }: TraceMoment): boolean {
  const times = [...scenario.actions.map(({ atMs }) => atMs), ...scenario.frameworks.map(({ startAtMs }) => startAtMs)]
  const atMs = times.reduce((latest, ms) => (ms <= at ? Math.max(latest, ms) : latest), 0)
  if (atMs === 0) return false
  return findOutcomeRecord(overview, { trace, scenario, at: Infinity }, { atMs }) === ordinal
}
