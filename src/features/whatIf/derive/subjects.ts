/** The subjects of a run, and the tasks that they have lost. */
import { asText, fieldOf } from '#base/json.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt, stepsUntil, workloadsUntil } from '#derive/history/steps.ts'
import type { EndCause, Task, Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { appAt } from '#derive/trace/seriesIndex.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'

export const isTeam = ({ kind }: Pick<Workload, 'kind'>): boolean => kind === 'job' || kind === 'tasks'

export const ownerOf = ({ framework, workload }: Subject): Owner => ({
  framework,
  app: isTeam(workload) ? null : workload.id,
})

export function subjectOf({ trace, scenario, ordinal }: TraceMoment, workload: Workload): Subject {
  const { framework, kind, id } = workload
  const ownRole = asText(fieldOf(appAt(trace, framework, id, ordinal)?.point.app, 'role'))
  const role = ownRole ?? scenario.frameworks.find((one) => one.id === framework)?.roles[0] ?? '*'
  return { framework, role, workload: { kind, id: isTeam(workload) ? framework : id } }
}

/** The oldest first. */
export function subjectsAt(now: TraceMoment): readonly Subject[] {
  const subjects = workloadsUntil(historyOf(now), now.ordinal)
    .filter((workload) => isTeam(workload) || stepAt(workload.counts, now.ordinal)?.presence !== 'gone')
    .map((workload) => subjectOf(now, workload))
  return [...new Map(subjects.map((one) => [`${one.framework} ${one.workload.id}`, one])).values()]
}

export function workloadsOf(now: TraceMoment, { framework, workload }: Subject): readonly Workload[] {
  return workloadsUntil(historyOf(now), now.ordinal).filter(
    (one) => one.framework === framework && (isTeam(workload) || one.id === workload.id),
  )
}

/** The same for the containers that a pod's instance was launched with. */
export const launchKeyOf = ({ framework, instance, acceptOrdinal }: Task): string =>
  `${framework} ${instance} ${acceptOrdinal}`

/** When instances have ended for one of these causes since `fromMs`. */
export function endTimes(
  now: TraceMoment,
  subject: Subject,
  fromMs: number,
  causes: readonly EndCause[],
): readonly number[] {
  const times = new Map<string, number>()
  for (const task of workloadsOf(now, subject).flatMap(({ tasks }) => tasks)) {
    const end = stepsUntil(task.steps, now.ordinal).find(
      (step) => step.state === 'ended' && causes.includes(step.end.cause),
    )
    if (end && end.atMs >= fromMs) times.set(launchKeyOf(task), end.atMs)
  }
  return [...times.values()].sort((a, b) => a - b)
}

export const FAILURES: readonly EndCause[] = ['failed', 'memory', 'health', 'overdue', 'invalid', 'finished']
