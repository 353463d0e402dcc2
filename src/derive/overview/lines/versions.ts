/**
 * Writes texts about a rolling upgrade for the Overview, which tells a run in chapters (episodes):
 *
 *     at the request   "mem 128 → 256"
 *     under way        "2 of 5 replaced"
 *     if it stalls     "Version 1 keeps serving", "There is room for 2 of 5 new instances beside the old ones"
 *     afterwards       "At least 3 instances of /web kept serving throughout."
 *
 * The request is the user's API call that creates the new version. The texts describe the app (`workload`) at `cursor`,
 * the index (ordinal) of the current trace record. A text is empty if there is nothing to say.
 *
 * An instance "serves" if it runs and has passed its checks, as far as the master knows. It is "confirmed" if the
 * master is right, that is, if the instance is not in fact cut off or dead.
 */
import { insufficientResource } from '#model/shortages.ts'
import { changedFields } from '../../history/changes.ts'
import { serviceDuring } from '../../history/service.ts'
import type { Task, Version } from '../../history/types.ts'
import { pendingWorkloadOf } from '../../why/explain.ts'
import { type OverviewContext, unique } from '../context.ts'
import { instanceCount, isServing, taskStepAt, versionAt, versionCreatedBy } from '../facts.ts'
import type { OptionalTexts } from '../phrases.ts'
import type { WorkloadLog } from '../scan/types.ts'
import { explainSubjectOf } from '../waits.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** `mem 128 → 256, MODE changed`. Only numeric fields come with `values`, because other values may be secrets. */
export function changesText({ phrases }: OverviewContext, version: Version): string {
  const fields = changedFields(version)
  const amounts = fields.flatMap(({ name, values }) => (values ? `${name} ${values.join(' → ')}` : []))
  const others = fields.flatMap(({ name, values }) => (values ? [] : name))
  const othersText = others.length > 0 ? [phrases.t('changed', { fields: phrases.truncatedList(others) })] : []
  return phrases.truncatedList([...amounts, ...othersText])
}

/** Tasks of older versions than the newest at a record. */
function oldTasks(workload: WorkloadLog, ordinal: number): readonly Task[] {
  const newestVersion = versionAt(workload, ordinal)?.number ?? 0
  return newestVersion > 1 ? workload.tasks.filter(({ version }) => version < newestVersion) : []
}

/**
 * The 2 in "Version 2 of /web": the version that the chapter's request created, or else the newest while older ones
 * still run. Null if there is neither, and after a restart, whose new version has the same definition as the old one.
 */
export function mentionedVersion(context: WorkloadContext): number | null {
  const { chapter, workload, cursor, counts } = context
  const version = versionCreatedBy(chapter, cursor) ?? (counts.old > 0 ? versionAt(workload, cursor) : undefined)
  return version && version.cause !== 'restart' ? version.number : null
}

/**
 * The 2 in "2 of 5 running": the serving instances of the newest version. While a workload waits, this number must
 * agree with the text that explains why it waits, so we count as that explanation does.
 */
export function shownRunningCount(context: WorkloadContext): number {
  return context.state === 'waiting' ? runningCountOfExplanation(context) : context.counts.running
}

/** Counts only confirmed instances: a batch job's as the master sees them, any other's as its scheduler does. */
function runningCountOfExplanation({ scan, workload, moment, counts }: WorkloadContext): number {
  if (!workload.isAppOrBcsProcess) return counts.confirmedRunning
  const appInScheduler = pendingWorkloadOf(scan.traceMomentAt(moment), explainSubjectOf(workload))
  return appInScheduler?.serving ?? counts.running
}

/** `2 of 5 replaced`, or else `2 of 5 running`; empty if there is nothing to count. */
export function progressText(context: WorkloadContext): string {
  const [running, wanted] = [shownRunningCount(context), context.counts.wanted]
  // With fewer old instances than are wanted, some of the new ones replace nothing, so we say "running".
  if (instanceCount(tasksToReplace(context)) >= wanted) return context.phrases.t('remark.replaced', { running, wanted })
  return running > 0 ? context.phrases.t('remark.running', { running, wanted }) : ''
}

/** The tasks of older versions that had not ended when the chapter's request was made. */
function tasksToReplace({ workload, chapter, cursor }: WorkloadContext): readonly Task[] {
  if (!versionCreatedBy(chapter, cursor)) return []
  return oldTasks(workload, cursor).filter((task) => {
    // A stalled upgrade fills several chapters. The first of them, the `root`, begins with the request.
    const stepAtRequest = taskStepAt(task, chapter.root.firstOrdinal)
    return stepAtRequest !== undefined && stepAtRequest.state !== 'ended'
  })
}

/** `2 old instances keep serving` or `Version 1 keeps serving`, while the new instances fail or wait. */
export function oldVersionServesText(context: WorkloadContext): string {
  if (context.state !== 'failing' && context.state !== 'waiting') return ''
  const tasks = oldServingTasks(context)
  if (tasks.length === 0) return ''
  if (mentionedVersion(context) === null) return context.phrases.t('line.oldServe', { count: instanceCount(tasks) })
  return context.phrases.t('line.oldVersionServes', versionParams(context, tasks))
}

/** The confirmed serving tasks of older versions. */
export function oldServingTasks({ workload, cursor }: WorkloadContext): readonly Task[] {
  return oldTasks(workload, cursor).filter((task) => {
    const step = taskStepAt(task, cursor)
    const isCutOffOrDead = Boolean(step?.discrepancy)
    return isServing(step) && !isCutOffOrDead
  })
}

/** The text parameters that name the tasks' versions, such as "1 and 2". `count` selects the plural. */
function versionParams({ phrases }: OverviewContext, tasks: readonly Task[]) {
  const numbers = unique(tasks.map(({ version }) => version)).sort((a, b) => a - b)
  return { versions: phrases.words.list(numbers.map(String)), count: numbers.length }
}

/** For an upgrade that lacks resources: how many new instances have found room beside the old ones. */
export function blockedByOldText({ phrases, workload, cursor, counts, diagnosis }: WorkloadContext): string {
  const lacksResources = insufficientResource(diagnosis?.why ?? '') !== undefined
  const agentFilledByOld = diagnosis?.facts.oldOn
  if (!lacksResources || counts.old === 0 || agentFilledByOld === undefined) return ''
  const newestVersion = versionAt(workload, cursor)?.number
  const isPlaced = (task: Task): boolean =>
    ['launching', 'checking', 'running'].includes(taskStepAt(task, cursor)?.state ?? '')
  const count = instanceCount(workload.tasks.filter((task) => task.version === newestVersion && isPlaced(task)))
  return count > 0 ? phrases.t('tell.roomBeside', { count, wanted: counts.wanted }) : ''
}

/** After an upgrade: whether the app stayed available, which version a rollback restored, which were replaced. */
export function upgradeSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, chapter, cursor } = context
  const version = versionCreatedBy(chapter, cursor)
  if (!version) return []
  const { number, restores, cause } = version
  const replaced = tasksToReplace(context)
  return [
    availabilityText(context),
    restores !== undefined && phrases.t('tell.restores', { number, restores }),
    cause !== 'restart' && replaced.length > 0 && phrases.t('tell.replaces', versionParams(context, replaced)),
  ]
}

/** How many instances served throughout an upgrade; empty if none did. */
function availabilityText(context: WorkloadContext): string {
  const { phrases, workload } = context
  const [name, count] = [phrases.nameOf(workload), minServingCount(context)]
  return count ? phrases.t('tell.keptServing', { name, count }) : ''
}

/** @internal Exported for tests. The fewest instances that served in a chapter's upgrade; null if none did before it. */
export function minServingCount({ workload, chapter, cursor }: WorkloadContext): number | null {
  const { history } = workload // Null until its scheduler has stored the app.
  if (!history || !versionCreatedBy(chapter, cursor)) return null
  const served = serviceDuring(history, chapter.root.firstOrdinal, cursor)
  return served[0] ? served.reduce((least, count) => Math.min(least, count)) : null
}
