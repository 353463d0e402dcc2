/** The line and the caption of a chapter whose workload waits. */
import { quantities, resourcesOf } from '#model/resources.ts'
import { shortResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { agentsAt } from '../../trace/seriesIndex.ts'
import { whyText } from '../../text/whyText.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { type Context, explainAt } from '../context.ts'
import { unhealthyText } from '../rows/rules.ts'
import { launchedTasks } from './launchTime.ts'
import type { Parts } from './line.ts'
import { tasksIn } from './tasks.ts'
import { progressText, blockedByOldText, runningCount } from './versions.ts'
import { shortWhy } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** The unused amount of a resource on all agents, in its own unit. */
function freeOf({ scan, cursor }: Context, resource: string): number {
  const amount = (text: string): number => quantities(resourcesOf(text)).get(resource) ?? 0
  const free = agentsAt(scan.trace, cursor, Infinity).map(({ active, point }) =>
    active ? Object.values(point.used).reduce((rest, used) => rest - amount(used), amount(point.total)) : 0,
  )
  return free.reduce((sum, milli) => sum + milli, 0) / 1000
}

/** The sentences that explain a wait. */
function waitSentences(own: WorkloadContext): readonly (string | false)[] {
  const { phrases, scan, topic, moment, isOver } = own
  const found = explainAt(scan, topic, moment)
  const { why, facts, filters, agents } = found
  const due = filters.reduce((first, { untilMs }) => Math.min(first, untilMs), Infinity)
  const isDeclined = why === 'ClusterFull' || NO_MATCH_REASONS.some((reason) => reason === why)
  const isDue = !isOver && isDeclined && due < Infinity
  const next = isDue && phrases.t('tell.due', { at: phrases.moment(due) })
  const resource =
    (facts.near ?? facts.oldOn ?? facts.withheld ?? facts.unaccepted) === undefined
      ? shortResource(why ?? '')
      : undefined
  const [free, needed] = [resource === undefined ? 0 : freeOf(own, resource), Number(facts['needed'])]
  const amount = (value: number): string => phrases.amount(resource ?? '', value)
  const isScattered =
    resource !== undefined && resource !== 'disk' && free >= needed && agents.every(({ closed }) => closed === '')
  return [
    blockedByOldText(own),
    why !== null && whyText(phrases.words, why, facts, topic.framework),
    isScattered && !phrases.words.hidesCauses && phrases.t('tell.scattered', { free: amount(free) }),
    next,
  ]
}

export function waiting(own: WorkloadContext, found: Diagnosis): Parts {
  const { phrases, chapter, counts, topic } = own
  const why = shortWhy(phrases, found, topic)
  const running = runningCount(own)
  const isUnmanaged = found.why === 'SchedulerGone' && counts.running >= counts.wanted
  // The cause may be the chapter's own launches, and then did not hold at its start.
  const isPartial = chapter.kind === 'launch' && !chapter.root && running > 0 && launchedTasks(own).length > 0
  const hangs = found.facts.how === 'stuck'
  const partial = topic.id ? 'restWaits' : 'restOfJobWaits'
  const state = isUnmanaged ? 'unmanaged' : hangs ? 'hangs' : isPartial ? partial : 'waiting'
  const isUnhealthy = found.why === 'Unhealthy' && tasksIn(own, 'unhealthy').length > 0
  const params = { why, count: running, wanted: counts.wanted }
  // A row tells the wait for a check, so the line tells how far it has come.
  const progress = phrases.words.hidesCauses
    ? ''
    : phrases.optional(`brief.${found.why}`, { running, wanted: counts.wanted })
  return {
    result:
      progress ||
      (chapter.origin === 'sequel' || chapter.events[0]?.kind === 'wait'
        ? why
        : phrases.t(own.isOver ? 'brief.waited' : 'brief.waiting', { why })),
    statement: (name) => phrases.t(`line.${state}`, { name, ...params }),
    headline: (name) =>
      (progress && !isUnhealthy && phrases.optional(`head.${found.why}`, { name })) ||
      phrases.t(isUnhealthy ? 'head.notServing' : `head.${state}`, { name, ...params }),
    outcome: 'waiting',
    why: () => found.why,
    isTrouble: true,
    remark: isPartial || hangs || counts.wanted === 0 ? '' : progressText(own),
    sentences: () => [
      ...waitSentences(own),
      isUnhealthy && !phrases.words.hidesCauses && unhealthyText(own, topic, own.cursor),
    ],
  }
}
