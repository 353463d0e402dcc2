/** An event on several hosts, such as a rack that loses power, has one repair. */
import { TRAITS } from '#model/actions/traits.ts'
import { hostOf } from '../cluster/hostGroups.ts'
import { groupBy } from '#base/collections.ts'
import { scanOf } from '../chapters/overview.ts'
import type { UntimedAction } from './repairs.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** The same action for each of one or more hosts. */
export type ActionGroup = readonly [UntimedAction, ...UntimedAction[]]

/** `repairs` and the groups are newest first. Within a group, the hosts are in the order of their faults. */
export function groupRepairs(moment: TraceMoment, repairs: readonly UntimedAction[]): readonly ActionGroup[] {
  if (repairs.length < 2) return repairs.map((repair) => [repair])
  const latestFaults = new Map<string, object>()
  for (const chapter of scanOf(moment.trace, moment.scenario).chapters) {
    const repair = chapter.action && TRAITS[chapter.action.do].repair
    if (!repair || chapter.firstOrdinal > moment.ordinal) continue
    for (const host of chapter.subjectsAt()) latestFaults.set(`${repair} ${host}`, chapter)
  }
  const faultOf = (repair: UntimedAction) => latestFaults.get(`${repair.do} ${hostOf(moment.scenario, repair)}`)
  const groups = [...groupBy(repairs.toReversed(), (repair) => faultOf(repair) ?? repair).values()]
  return groups.toReversed()
}
