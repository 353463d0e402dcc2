/**
 * Mesos kills `docker pull` when a launch times out (docker.cpp), but in the simulator the download goes on. A real
 * agent gets as far only if Docker keeps the layers, so a statement that rests on such a pull must say so.
 */
import { endMsOfWait } from '#facts/history/downloads.ts'
import { historyOf } from '#facts/history/history.ts'
import { tasksUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Subject } from '#model/explanation.ts'
import { failureKind } from '#model/failureKind.ts'

const startOf = ({ steps }: Task) => steps.find(({ state }) => state === 'running' || state === 'checking')

function hasTimedOutInPull(moment: TraceMoment, task: Task): boolean {
  const last = task.steps.at(-1)
  if (last?.state !== 'ended' || startOf(task)) return false
  if (last.end.cause !== 'overdue' && failureKind({ ...last.end, state: last.end.status }) !== 'register') return false
  return historyOf(moment)
    .downloadWaitsOf(task)
    .some(
      (wait) => wait.download.kind === 'pull' && (endMsOfWait(wait, last.ordinal) ?? Infinity) < wait.download.dueMs,
    )
}

/** Set if an image first ran on an agent between `sinceMs` and the moment, after its pull had timed out there. */
export function keptPullAssumption(moment: TraceMoment, subject: Subject, sinceMs: number): { assumesKeptPull?: true } {
  const history = historyOf(moment)
  const startsLater = (aborted: Task): boolean => {
    const alike = history.tasksOn(aborted.agent).filter((task) => task.image === aborted.image)
    const firstMs = Math.min(...alike.flatMap((task) => startOf(task)?.atMs ?? []))
    return firstMs > sinceMs && firstMs <= moment.at
  }
  const isAssumed = history.workloads
    .filter(({ id, framework }) => ('app' in subject ? id === subject.app : framework === subject.framework))
    .some((workload) =>
      tasksUntil(workload, moment.ordinal).some((task) => hasTimedOutInPull(moment, task) && startsLater(task)),
    )
  return isAssumed ? { assumesKeptPull: true } : {}
}
