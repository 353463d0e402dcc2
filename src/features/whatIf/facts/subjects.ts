/** The subjects of a run, and the tasks that they have lost. */
import { asText, fieldOf } from '#base/json.ts'
import { appName, qualifiedAppName } from '#facts/trace/appName.ts'
import { launchKey } from '#facts/history/census.ts'
import { historyOf } from '#facts/history/history.ts'
import { isApp, stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { EndCause, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'

export const isTeam = (workload: Pick<Workload, 'kind'>): boolean => !isApp(workload)

export const ownerOf = ({ framework, workload }: Subject): Owner => ({
  framework,
  app: isTeam(workload) ? null : workload.id,
})

export function subjectOf(now: TraceMoment, workload: Workload): Subject {
  const { trace, scenario, ordinal } = now
  const { framework, kind, id } = workload
  const ownRole = asText(fieldOf(appDefinitionAt(trace, framework, id, ordinal), 'role'))
  const role = ownRole ?? scenario.frameworks.find((one) => one.id === framework)?.roles[0] ?? '*'
  if (isTeam(workload)) return { framework, role, workload: { kind, id: framework }, name: framework }
  return { framework, role, workload: { kind, id }, name: appName(now.scenario, framework, id) }
}

/** The oldest first. */
export function subjectsAt(now: TraceMoment, { includeGone = false } = {}): readonly Subject[] {
  const subjects = workloadsUntil(historyOf(now), now.ordinal)
    .filter((workload) => includeGone || isTeam(workload) || stepAt(workload.counts, now.ordinal)?.presence !== 'gone')
    .map((workload) => subjectOf(now, workload))
  return [...new Map(subjects.map((one) => [`${one.framework} ${one.workload.id}`, one])).values()]
}

export const belongsTo = (one: Workload, { framework, workload }: Subject): boolean =>
  one.framework === framework && (isTeam(workload) || one.id === workload.id)

export function workloadsOf(now: TraceMoment, subject: Subject): readonly Workload[] {
  return workloadsUntil(historyOf(now), now.ordinal).filter((one) => belongsTo(one, subject))
}

/** The subjects that a name may mean, the likeliest first. */
export function subjectsNamed(now: TraceMoment, subjects: readonly Subject[], name: string): readonly Subject[] {
  const job = historyOf(now).workload(name)
  return [
    ...subjects.filter(({ framework, workload: { id } }) =>
      [id, qualifiedAppName(framework, id)].some((one) => one === name || one === `/${name}`),
    ),
    ...subjects.filter(({ framework, role }) => framework === name || role === name),
    ...subjects.filter(({ framework, workload }) => isTeam(workload) && framework === job?.framework),
  ]
}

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
    if (end && end.atMs >= fromMs) times.set(launchKey(task), end.atMs)
  }
  return [...times.values()].sort((a, b) => a - b)
}

/** The ends after which Marathon backs off. It does not after a kill. Source: NotifyRateLimiterStepImpl.scala. */
export const CRASHES: readonly EndCause[] = ['failed', 'memory', 'invalid', 'finished']
export const FAILURES: readonly EndCause[] = [...CRASHES, 'health', 'overdue']
