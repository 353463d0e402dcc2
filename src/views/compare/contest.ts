/** The contest of a compared run. Short tasks make its counts wobble, so it is compared by its typical split. */
import { contestOf } from '#narration/contest/contest.ts'
import { splitAt } from '#narration/contest/split.ts'
import type { Workload } from '#facts/history/types.ts'
import { historiesOf } from '#narration/chapters/facts.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** The split of the last phase, as its result states it. */
function lastSplitOf({ trace, scenario, ordinal: end }: TraceMoment) {
  const scan = scanOf(trace, scenario)
  const phase = contestOf(scan)?.phases.findLast(({ visibleFromOrdinal }) => visibleFromOrdinal <= end)
  if (!phase) return null
  const ordinal = Math.min(end, phase.end - 1, phase.plan().resultOrdinal ?? Infinity)
  return { teams: phase.teams, split: splitAt(scan, phase, ordinal) }
}

/** Null unless the workload is the job of a team whose tasks keep ending. */
export function typicalTasksOf(run: TraceMoment, workload: Workload): number | null {
  const last = workload.kind === 'job' ? lastSplitOf(run) : null
  if (!last?.split.isMedian) return null
  return last.split.tasks[last.teams.findIndex((team) => historiesOf(team.workload)[0] === workload)] ?? null
}
