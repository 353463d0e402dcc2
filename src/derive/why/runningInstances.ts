/** Counts instances by their processes. A scheduler's own list lacks those that it has deleted or cannot reach. */
import type { Subject } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { historyOf } from '../history/history.ts'
import { isAlive } from '../history/instances.ts'
import { isProcessRunning, stepAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** The agent of each instance whose process is running, whatever the master and the scheduler believe. */
function agentsOfRunning(tasks: readonly Task[], ordinal: number): readonly string[] {
  const running = tasks.filter((task) => isProcessRunning(task, ordinal) && isAlive(task, ordinal))
  return [...new Map(running.map((task) => [`${task.instance} ${task.acceptOrdinal}`, task.agent])).values()]
}

/** The running instances of older versions, also behind a cut link. */
export function countOld(moment: TraceMoment, subject: Subject, framework: string): number {
  const history = historyOf(moment)
  const workloads = 'app' in subject ? [history.workload(subject.app, framework)] : history.workloads
  const old = workloads.flatMap((workload) => {
    if (workload?.framework !== framework) return []
    const newest = stepAt(workload.versions, moment.ordinal)?.number ?? 0
    return newest > 1 ? workload.tasks.filter(({ version }) => version < newest) : []
  })
  return agentsOfRunning(old, moment.ordinal).length
}

/** An app that no scheduler has may have left tasks behind. */
export function stillRunningFacts(moment: TraceMoment, id: string): WhyFacts {
  const stillOn = agentsOfRunning(historyOf(moment).workload(id)?.tasks ?? [], moment.ordinal)
  return stillOn.length > 0 ? { stillOn } : {}
}
