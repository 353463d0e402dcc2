/** Measures what each app has lost since a change, and picks the one that a result is about. */
import { sum } from 'd3'
import { historyOf } from '../history/history.ts'
import { serviceAt, type Shortfall, shortfallsOf } from '../history/service.ts'
import { stepAt, workloadsUntil } from '../history/steps.ts'
import type { RecordStamp, Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { isCrashLooping } from '../why/failures.ts'

/** The worst first. */
const SEVERITIES = ['isDown', 'wasDown', 'isShort', 'wasShort'] as const

export interface Impact {
  readonly workload: Workload
  readonly severity: (typeof SEVERITIES)[number]
  /** Never empty. The first may have begun before the change. */
  readonly shortfalls: readonly Shortfall[]
  /** The time without any instance, and the time with too few, which includes the former. */
  readonly downMs: number
  readonly shortMs: number
  /** Whether instances are still missing at the cursor. */
  readonly isOpen: boolean
}

export const isApp = ({ kind }: Workload): boolean => kind !== 'job' && kind !== 'tasks'

function impactOn(workload: Workload, now: TraceMoment, sinceMs: number): Impact | null {
  const last = stepAt(workload.service, now.ordinal)
  // Most apps have had all their instances since before the change.
  if (!last || (last.atMs < sinceMs && last.instances >= last.expected)) return null
  const shortfalls = shortfallsOf(workload, now).filter(({ toMs, open }) => open || toMs > sinceMs)
  if (shortfalls.length === 0) return null
  const downMs = sum(shortfalls, (one) => one.downMs)
  const isOpen = last.instances < last.expected
  let severity: Impact['severity'] = isOpen ? 'isShort' : 'wasShort'
  if (downMs > 0) severity = 'wasDown'
  if (isOpen && last.instances === 0) severity = 'isDown'
  return { workload, severity, shortfalls, downMs, shortMs: sum(shortfalls, (one) => one.toMs - one.fromMs), isOpen }
}

/** The apps that have been short of instances at any time since `sinceMs`, the worst first. */
export function impactsSince(now: TraceMoment, sinceMs: number): readonly Impact[] {
  const rank = ({ severity }: Impact): number => SEVERITIES.indexOf(severity)
  return workloadsUntil(historyOf(now), now.ordinal)
    .flatMap((workload) => (isApp(workload) && impactOn(workload, now, sinceMs)) || [])
    .sort((a, b) => rank(a) - rank(b) || b.downMs - a.downMs || b.shortMs - a.shortMs)
}

const beganBefore = ({ shortfalls: [first] }: Impact, { ordinal }: RecordStamp): boolean =>
  first !== undefined && first.step.ordinal < ordinal

/** An app that has failed again and again before the change goes on doing so whatever is done to others. */
function wasCrashLooping({ framework, id }: Workload, now: TraceMoment, { ordinal, atMs }: RecordStamp): boolean {
  const app = appAt(now.trace, framework, id, ordinal)
  return app ? isCrashLooping({ ...now, ordinal, at: atMs }, app) : false
}

/** Whether the app has lost or regained an instance since the change. */
function isNews(impact: Impact, now: TraceMoment, change: RecordStamp): boolean {
  const { workload, shortfalls } = impact
  const [first] = shortfalls
  if (!first || !beganBefore(impact, change) || shortfalls.length > 1) return true
  const before = serviceAt(workload, change.ordinal - 1)
  const after = serviceAt(workload, first.open ? now.ordinal : now.trace.ordinalAt(first.toMs))
  return after !== before
}

/**
 * The impact for the headline; null if the change has left all of them as they were. A repair that has helped one app
 * is judged by the app that is worst off, also if it has done nothing for that one.
 */
export function mainImpact(impacts: readonly Impact[], now: TraceMoment, change: RecordStamp, subject: string | null) {
  const candidates = impacts.filter(
    ({ workload }) => workload.id === subject || !wasCrashLooping(workload, now, change),
  )
  const news = candidates.filter((impact) => isNews(impact, now, change))
  const isRepair = news.some((impact) => beganBefore(impact, change))
  return (isRepair ? candidates[0] : news[0]) ?? null
}
