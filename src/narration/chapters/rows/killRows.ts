/**
 * Writes the texts for the rows of the Overview in which a scheduler asks to kill tasks: why it does, and what became of
 * the request if it never reaches an executor. An ordinal is the index of a trace record.
 */
import { isCutFromMaster, ordinalsUntil, stepAt } from '#facts/history/steps.ts'
import type { EndCause, Task } from '#facts/history/types.ts'
import { countsAt, endCauseOf, isKilledOnReturn, isServing, taskStepAt } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { lastEventOf } from './plan.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { unstartedCount } from './rules.ts'
import { hasManyApps, partOfRowsApp, taskTextParams } from './taskRows.ts'

/** An agent without any task of the framework does not even answer. Source: slave.cpp, killTask. */
function isIgnoredByAgent({ scan, cursor }: RowContext, { task, messages }: ChapterEvent): boolean {
  const lastHop = ordinalsUntil(messages, cursor).at(-1)
  if (!task || lastHop === undefined || scan.receiverOf(lastHop) !== task.agent) return false
  if (scan.deliveryAt(lastHop, cursor) !== 'arrived') return false
  const arrival = scan.arrivalOrLoss(lastHop)
  const isKnownToAgent = task.records.some((record) => record <= arrival && scan.trace.seenBy(record) === 'agent')
  return !isKnownToAgent && scan.causes.causeOf(arrival + 1) !== arrival
}

const isIgnored = (context: RowContext): boolean => context.plan.events.every((one) => isIgnoredByAgent(context, one))

function killExplanation({ phrases, scan, firstEvent: { ordinal } }: RowContext, task: Task): string {
  const hasExecutor = task.records.some((record) => record <= ordinal && scan.trace.seenBy(record) === 'executor')
  if (!taskStepAt(task, ordinal)) return phrases.t('tell.kill.unknown')
  if (!hasExecutor && task.acceptOrdinal >= 0) return phrases.t('tell.kill.unstarted')
  const isRestored = stepAt(task.workload.versions, ordinal)?.restores === task.version
  if (isRestored && endCauseOf(task, ordinal) === 'upgrade') return phrases.t('tell.rollback')
  const step = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  return step?.down || isCutFromMaster(step) ? '' : phrases.t('tell.kill')
}

/** Empty if the cause is unknown. `killed` says no more than the label does. */
function reasonText({ phrases, tasks }: RowContext, cause: EndCause | null): string {
  if (cause === null || cause === 'killed') return ''
  return phrases.t(cause === 'overdue' ? 'kill.overdue' : `end.${cause}`, { count: instanceCount(tasks) })
}

/** Whether the kills have reached an agent, or may yet. */
function isGettingThrough({ scan, plan, cursor }: RowContext): boolean {
  return plan.events.every(({ messages }) => {
    const hops = ordinalsUntil(messages, cursor)
    const last = hops.at(-1) as number
    const fate = scan.deliveryAt(last, cursor)
    return fate === 'sent' || (fate === 'arrived' && scan.receiverOf(last) !== 'master')
  })
}

/** How many of the instances that served before an upgrade it has asked to kill by now. Null if the row has none. */
function upgradeProgress({ scan, plan, firstEvent, tasks }: RowContext) {
  const { workload } = firstEvent.task as Task
  const { ordinal } = lastEventOf(plan)
  const { number = 0, ordinal: start = 0 } = stepAt(workload.versions, ordinal) ?? {}
  const killOrdinalOf = (task: Task): number => scan.taskLog(task).killOrdinals?.[0] ?? Infinity
  const isOld = (task: Task): boolean => task.version < number && isServing(taskStepAt(task, start - 1))
  if (!tasks.some(isOld)) return null
  const old = workload.tasks.filter(isOld)
  const killedUntil = (last: number): number => instanceCount(old.filter((task) => killOrdinalOf(task) <= last))
  const most = killedUntil(plan.folded.at(-1)?.ordinal ?? ordinal)
  return { count: killedUntil(ordinal), most, total: instanceCount(old) }
}

/** A kill with its reason; in an upgrade, with its number. */
export function killRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent, plan } = context
  const task = firstEvent.task as Task
  const { workload } = scan.taskLog(task)
  const cause = endCauseOf(task, firstEvent.ordinal)
  const reason = reasonText(context, cause)
  const part = partOfRowsApp(context)
  const params = { ...taskTextParams(context), ...(part && { who: part }) }
  const texts = rowTexts(phrases, 'kill', params)
  // In an upgrade, the label says "old" instead.
  const drawn = part && cause !== 'upgrade' ? phrases.t('short.kill', { what: part }) : (texts.drawnLabel as string)
  const counted = part ? phrases.t('instancesOf', { count: params.count, name: phrases.appOf(task) }) : params.who
  const ignored = isIgnored(context)
  const headline =
    ignored || !isGettingThrough(context)
      ? phrases.t('head.kill.asked', { ...params, who: counted })
      : texts.caption.headline
  const rowWith = (detail: string, ...sentences: readonly string[]): RowTexts => ({
    label: phrases.withDetail(texts.label, detail),
    drawnLabel: phrases.withDetail(drawn, detail),
    shortLabel: texts.drawnLabel ?? '',
    caption: phrases.caption(headline, ...sentences),
  })
  if (ignored) {
    const outcome = phrases.t('kill.ignored', params)
    const row = rowWith(
      [reason, outcome].filter(Boolean).join(phrases.t('semicolon')),
      reason && phrases.sentence(reason),
      phrases.t('tell.kill.ignored', params),
    )
    return { ...row, drawnLabel: phrases.withDetail(phrases.t('short.kill.asked', params), outcome), isTrouble: true }
  }
  const sparesUnstarted =
    (cause === 'scale' || cause === 'surplus') && unstartedCount(context, workload, firstEvent.ordinal) > 0
  const explanation = sparesUnstarted ? phrases.t('tell.kill.beforeQueued') : killExplanation(context, task)
  if (hasManyApps(context) && isKilledOnReturn(task, firstEvent.ordinal))
    return {
      ...rowWith(reason, phrases.sentence(reason), explanation),
      drawnLabel: phrases.t('short.kill.leftover', params),
    }
  const progress = cause === 'upgrade' ? upgradeProgress(context) : null
  const isAllAtOnce = progress?.total === params.count && !countsAt(workload, lastEventOf(plan).ordinal)?.running
  if (!progress?.count || isAllAtOnce) return rowWith(reason, explanation)
  // The label shows the upgrade's progress, so the reason moves to the caption.
  const { count: least, most, total } = progress
  const count = most > least ? phrases.t('range', { least, most }) : least
  return rowWith(phrases.t('remark.replacing', { count, total }), phrases.sentence(reason), explanation)
}

export function killAgainRow(context: RowContext): RowTexts {
  const { phrases } = context
  const params = taskTextParams(context)
  const ignored = isIgnored(context) && phrases.t('tell.kill.ignored', params)
  return rowTexts(phrases, 'killAgain', params, [phrases.t('tell.killAgain', params), ignored])
}
