/**
 * Writes the summary line and the caption of an Overview chapter whose app or job (`topic`) waits. `why` is the code of
 * the diagnosed cause, and `facts` are its details. In a list of sentences, `false` omits one.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { quantities, resourcesOf } from '#model/resources.ts'
import { insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { agentsAt } from '../../trace/seriesIndex.ts'
import { whyText } from '../../text/whyText.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { type OverviewContext, diagnoseAt, explainAt } from '../context.ts'
import { unhealthyText } from '../rows/rules.ts'
import { NORMAL_WAIT_MS } from '../scan/scan.ts'
import { launchedTasks } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { tasksInStates } from './tasks.ts'
import { progressText, blockedByOldText, runningCount } from './versions.ts'
import { shortCauseText } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** The unused amount of a resource on all agents, in its own unit. */
function totalFree({ scan, cursor }: OverviewContext, resource: string): number {
  const amount = (text: string): number => quantities(resourcesOf(text)).get(resource) ?? 0
  const free = agentsAt(scan.trace, cursor, Infinity).map(({ active, point }) =>
    active ? Object.values(point.used).reduce((rest, used) => rest - amount(used), amount(point.total)) : 0,
  )
  return free.reduce((sum, milli) => sum + milli, 0) / 1000
}

/** The sentences that explain a wait. */
function waitSentences(context: WorkloadContext): readonly (string | false)[] {
  const { phrases, scan, topic, moment, isOver } = context
  const found = explainAt(scan, topic, moment)
  const { why, facts, filters, agents } = found
  const filterEndMs = filters.reduce((first, { untilMs }) => Math.min(first, untilMs), Infinity)
  const isDeclined = why === 'ClusterFull' || NO_MATCH_REASONS.some((reason) => reason === why)
  const awaitsFilterEnd = !isOver && isDeclined && filterEndMs < Infinity
  const nextOfferText = awaitsFilterEnd && phrases.t('tell.due', { at: phrases.timestamp(filterEndMs) })
  // Each of these facts gives a more specific reason, such as resources that old instances hold (`oldOn`).
  const isPlainShortage = (facts.near ?? facts.oldOn ?? facts.withheld ?? facts.unaccepted) === undefined
  const resource = isPlainShortage ? insufficientResource(why ?? '') : undefined
  const [free, needed] = [resource === undefined ? 0 : totalFree(context, resource), Number(facts['needed'])]
  const amount = (value: number): string => phrases.amount(resource ?? '', value)
  // The cluster has enough in total, but no single agent has.
  const isFragmented =
    resource !== undefined && resource !== 'disk' && free >= needed && agents.every(({ closed }) => closed === '')
  return [
    blockedByOldText(context),
    why !== null && whyText(phrases.words, why, facts, topic.framework),
    isFragmented && !phrases.words.hidesCauses && phrases.t('tell.scattered', { free: amount(free) }),
    nextOfferText,
  ]
}

/**
 * A chapter is named after its first lasting cause, which may begin a few seconds after the chapter. If a fault in those
 * seconds came before the cause, returns a remark with its time; otherwise an empty text.
 */
function causeBeganText({ scan, chapter, topic, moment, phrases }: WorkloadContext, found: Diagnosis): string {
  const startMs = scan.timeOf(chapter.first)
  const untilMs = Math.min(moment.at, startMs + NORMAL_WAIT_MS)
  const fault = scan.history.actions.find(
    ({ action, atMs }) => atMs > startMs && atMs <= untilMs && TRAITS[action.do].kind === 'fault',
  )
  if (!fault) return ''
  const before = diagnoseAt(scan, topic, { ordinal: fault.ordinal - 1, at: fault.atMs })
  return before.why === found.why ? '' : phrases.t('remark.causeBegan', { at: phrases.timestamp(fault.atMs) })
}

export function describeWaiting(context: WorkloadContext, found: Diagnosis): WorkloadLineParts {
  const { phrases, chapter, counts, topic } = context
  const why = shortCauseText(phrases, found, topic)
  const running = runningCount(context)
  const isUnmanaged = found.why === 'SchedulerGone' && counts.running >= counts.wanted
  // The cause may be the chapter's own launches, and then did not hold at its start.
  const isPartial = chapter.kind === 'launch' && !chapter.root && running > 0 && launchedTasks(context).length > 0
  const hangs = found.facts.how === 'stuck'
  const partialKey = topic.id ? 'restWaits' : 'restOfJobWaits'
  const state = (isUnmanaged && 'unmanaged') || (hangs && 'hangs') || (isPartial ? partialKey : 'waiting')
  const isUnhealthy = found.why === 'Unhealthy' && tasksInStates(context, 'unhealthy').length > 0
  const params = { why, count: running, wanted: counts.wanted }
  // The chapter's diagram already shows a wait for a check, so the line reports the progress instead.
  const progress = phrases.words.hidesCauses
    ? ''
    : phrases.optional(`brief.${found.why}`, { running, wanted: counts.wanted })
  const labelSaysWaiting = chapter.origin === 'sequel' || chapter.events[0]?.kind === 'wait'
  const tense = context.isOver || context.isCauseGone ? 'brief.waited' : 'brief.waiting'
  const count = isPartial || hangs || counts.wanted === 0 ? '' : progressText(context)
  return {
    result: progress || (labelSaysWaiting ? why : phrases.t(tense, { why })),
    statement: (name) => phrases.t(`line.${state}`, { name, ...params }),
    headline: (name) =>
      (progress && !isUnhealthy && phrases.optional(`head.${found.why}`, { name })) ||
      phrases.t(isUnhealthy ? 'head.notServing' : `head.${state}`, { name, ...params }),
    outcome: 'waiting',
    why: () => found.why,
    isTrouble: true,
    remark: phrases.words.series([count, causeBeganText(context, found)].filter(Boolean)),
    sentences: () => [
      ...waitSentences(context),
      isUnhealthy && !phrases.words.hidesCauses && unhealthyText(context, topic, context.cursor),
    ],
  }
}
