/** The caption of a chapter whose workload waits. */
import { quantities, resourcesOf } from '#model/resources.ts'
import { shortResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { agentsAt } from '../../trace/seriesIndex.ts'
import { whyText } from '../../text/whyText.ts'
import type { Caption } from '../chapter.ts'
import { type Context, explainAt } from '../context.ts'
import { launchedTasks } from './launchTime.ts'
import { roomText } from './versions.ts'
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

export function waitKey(own: WorkloadContext) {
  const { chapter, counts, found } = own
  if (found?.why === 'SchedulerGone' && counts.running >= counts.wanted) return 'line.unmanaged'
  // The cause may be the chapter's own launches, and then did not hold at its start.
  return chapter.kind === 'launch' && !chapter.root && launchedTasks(own).length > 0 ? 'line.restWaits' : 'line.waiting'
}

/** `old`: the statement that an older version serves meanwhile. */
export function waitCaption(own: WorkloadContext, name: string, old: string | null): Caption {
  const { phrases, scan, topic, moment, isOver } = own
  const found = explainAt(scan, topic, moment)
  const { why, facts, filters, agents } = found
  const due = filters.reduce((first, { untilMs }) => Math.min(first, untilMs), Infinity)
  const isDeclined = why === 'ClusterFull' || NO_MATCH_REASONS.some((reason) => reason === why)
  const isDue = !isOver && isDeclined && due < Infinity
  const next = isDue && phrases.t('tell.due', { at: phrases.moment(due) })
  const caption = (headline: string, cause: string | false): Caption =>
    phrases.caption(phrases.paragraph([headline, old ?? []].flat()), roomText(own), cause, next)
  const resource = facts.near === undefined && facts.oldOn === undefined ? shortResource(why ?? '') : undefined
  const [free, needed] = [resource === undefined ? 0 : freeOf(own, resource), Number(facts['needed'])]
  if (resource === undefined || free < needed || agents.some(({ closed }) => closed !== '')) {
    const headline = phrases.t(waitKey(own), { name, why: shortWhy(phrases, found, topic) })
    return caption(headline, why !== null && whyText(phrases.words, why, facts, topic.framework))
  }
  const amounts = { free: phrases.amount(resource, free), needed: phrases.amount(resource, needed) }
  const closest = { agent: String(facts['agent']), offered: phrases.amount(resource, Number(facts['offered'])) }
  return caption(phrases.t('head.scattered', { name, ...amounts }), phrases.t('tell.closest', closest))
}
