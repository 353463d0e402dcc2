/** Names a workload (an app or job) in the summary of an Overview chapter, which is one episode of a run. */
import { stepAt } from '#facts/history/steps.ts'
import { historiesOf, memberChapters } from '../facts.ts'
import { mentionedVersion } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** `/web` for an app. A job goes by its framework's name, `batch`, or by `Job “a” of batch` if that is ambiguous. */
export function workloadName(context: WorkloadContext): string {
  const { phrases, workload } = context
  if (!isOneOfSeveralJobs(context)) return phrases.nameOf(workload)
  const job = phrases.truncatedList(workload.jobParts.map(({ spec }) => spec.id))
  return phrases.t('jobOf', { scheduler: phrases.nameOf(workload), job })
}

function isOneOfSeveralJobs({ scan, workload, chapter, moment }: WorkloadContext): boolean {
  const framework = scan.frameworks.get(workload.framework)
  if (workload.kind !== 'job' || framework?.kind !== 'batch') return false
  // A job consists of task specs (`jobParts`). Either an action submits them, or the scenario lists them in advance
  // (`framework.tasks`). Any listed spec that is not part of this job belongs to another one.
  const isSubmittedByAction = chapter.root.action !== null
  const ownListedCount = isSubmittedByAction ? 0 : workload.jobParts.length
  if (framework.tasks.length > ownListedCount) return true
  const ownParts = historiesOf(workload)
  return scan.history.workloads.some(
    (part) =>
      part.framework === workload.framework && !ownParts.includes(part) && stepAt(part.counts, moment.ordinal)?.wanted,
  )
}

/** `Version 2 of /web` during an upgrade, and otherwise the workload's name. */
export function nameWithVersion(context: WorkloadContext): string {
  const [name, number] = [workloadName(context), mentionedVersion(context)]
  return number === null ? name : context.phrases.t('versionOf', { number, name })
}

/** `It` or `Version 2`: refers to a workload that the summary's opening sentence has just named. */
export function nameAfterOpening(context: WorkloadContext): string {
  const { phrases, chapter } = context
  // After a job's loss, the opening names the framework. "It has no tasks left" would wrongly include its other jobs.
  if (chapter.origin === 'loss' && isOneOfSeveralJobs(context)) return workloadName(context)
  if (memberChapters(chapter, context.cursor).length > 0) return nameWithVersion(context) // It has named several apps.
  const number = mentionedVersion(context)
  return number === null ? phrases.t('it') : phrases.t('version', { number })
}
