/** The gallery: reported incidents, each with a run that shows the problem and a run with the cure. */
import { HELD_INCIDENTS } from './held.ts'
import { HIDDEN_INCIDENTS } from './hidden.ts'
import type { Both, Incident } from './incident.ts'
import { LATE_INCIDENTS } from './late.ts'
import { LOST_INCIDENTS } from './lost.ts'
import { REFUSED_INCIDENTS } from './refused.ts'

export interface IncidentGroup {
  /** Question with which users reported the incidents. */
  readonly asks: Both
  readonly incidents: readonly Incident[]
}

export const INCIDENT_GROUPS: readonly IncidentGroup[] = [
  { asks: { en: 'Why does no offer come?', zh: '为什么收不到邀约？' }, incidents: HELD_INCIDENTS },
  { asks: { en: 'Why is every offer declined?', zh: '为什么每份邀约都被拒绝？' }, incidents: REFUSED_INCIDENTS },
  { asks: { en: 'What doesn’t Marathon show?', zh: 'Marathon 没有显示什么？' }, incidents: HIDDEN_INCIDENTS },
  { asks: { en: 'Why did it end?', zh: '任务为什么结束了？' }, incidents: LOST_INCIDENTS },
  { asks: { en: 'Why does it start so late?', zh: '为什么启动得这么晚？' }, incidents: LATE_INCIDENTS },
]

export const INCIDENTS: readonly Incident[] = INCIDENT_GROUPS.flatMap(({ incidents }) => incidents)
