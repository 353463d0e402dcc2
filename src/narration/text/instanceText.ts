/** Names some tasks as a part of their app, because the app's name alone would suggest all of its instances. */
import { censusAt, type CensusRow, instanceCount } from '#facts/history/census.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Phrases } from './phrases.ts'

/** The subject of a sentence. A single instance of an app that wants more is "1 instance of /web". */
export function instancesAsSubject(phrases: Phrases, tasks: readonly Task[], ordinal: number): string {
  const [task] = tasks
  const isOneOfMany =
    task?.app && instanceCount(tasks) === 1 && (stepAt(task.workload.counts, ordinal)?.wanted ?? 0) > 1
  return isOneOfMany ? phrases.t('instancesOf', { count: 1, name: phrases.appOf(task) }) : phrases.tasksAsSubject(tasks)
}

/** A scheduler may already have expunged an unreachable instance. */
const isGivenUp = ({ belief, reach }: CensusRow): boolean =>
  belief === 'unreachable' || (belief === 'unlisted' && reach !== null)

/**
 * "1 of 2 instances of /web" if the tasks are only some of those that their app has; else null. In an upgrade it is
 * "1 old instance of /web", because no other view gives the total of both versions.
 */
export function partOfApp(phrases: Phrases, tasks: readonly Task[], moment: TraceMoment): string | null {
  const [first] = tasks
  if (!first?.app || tasks.some(({ workload }) => workload !== first.workload)) return null
  const { workload } = first
  const { ordinal } = moment
  const name = phrases.appOf(first)
  const launches = new Set(tasks.map(({ launch }) => launch))
  const others = censusAt(moment, workload).filter((row) => !launches.has(row.tasks[0].launch))
  const live = others.filter((row) => row.state !== 'ended' && !isGivenUp(row))
  const count = instanceCount(tasks)
  // A dead or unreachable instance is a part of its app until it is replaced.
  const wanted = stepAt(workload.counts, ordinal)?.wanted ?? 0
  const total = Math.max(count + live.length, Math.min(wanted, count + others.length))
  if (count === total) return null
  if (tasks.some(({ version }) => version !== first.version)) return phrases.t('instancesOf', { count, name })
  if (live.every((row) => row.tasks[0].version === first.version))
    return phrases.t('someInstancesOf', { count, total, name })
  const isOld = first.version < (stepAt(workload.versions, ordinal)?.number ?? 0)
  return phrases.t(isOld ? 'oldInstancesOf' : 'newInstancesOf', { count, name })
}
