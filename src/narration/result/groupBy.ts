/** Explains why an app with a GROUP_BY constraint waits beside empty hosts. */
import { fieldAttribute } from '#model/marathon/constraints.ts'
import { groups } from 'd3'
import { placeKindOf } from '../cluster/places.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { agentsStartedBy, siteOf } from '#facts/why/agentSnapshots.ts'
import type { Context } from './context.ts'

const MAX_NAMED = 2

/** Empty unless that constraint alone blocks the app, and an outage has left too few agents, racks or zones for it. */
export function lostGroupText({ now, scan, phrases }: Context, workload: Workload): string {
  const { why, facts } = waitCauseAt(now, workload) ?? {}
  const unmet = why === 'UnfulfilledConstraint' ? facts?.needed : why === 'AgentsUnavailable' && facts?.excludedBy
  const [constraint = '', field = '', number] = /^([^:]+):GROUP_BY:(\d+)$/.exec(unmet || '') ?? []
  const [kind, count] = [/^@?hostname$/.test(field) ? ('agent' as const) : placeKindOf(field), Number(number)]
  if (!kind || count < 2 || facts?.how === 'volume' || facts?.eligible || phrases.words.hidesCauses) return ''
  const agents = agentsStartedBy(now).flatMap((spec) => {
    const place = fieldAttribute(field, siteOf(spec))?.value
    const { states = [] } = stepAt(scan.history.component(spec.id)?.steps ?? [], now.ordinal) ?? {}
    return place === undefined ? [] : { place, states }
  })
  const all = groups(agents, ({ place }) => place)
  const lost = all.filter(([, members]) => members.every(({ states }) => states.length > 0))
  if (all.length < count || all.length - lost.length >= count) return ''
  const areDown = lost.every(([, members]) => members.every(({ states }) => states.includes('down')))
  const places =
    lost.length > MAX_NAMED
      ? phrases.t(`groupBy.${kind}`, { count: lost.length })
      : phrases.words.list(lost.map(([name]) => (kind === 'agent' ? name : phrases.t(`hosts.${kind}`, { name }))))
  return phrases.t('groupBy.cause', {
    name: phrases.nameOf(workload),
    groups: phrases.t(`groupBy.${kind}`, { count }),
    constraint,
    outage: phrases.t(areDown ? 'groupBy.down' : 'groupBy.unavailable', { places, count: lost.length }),
  })
}
