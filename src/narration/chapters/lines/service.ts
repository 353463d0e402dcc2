/** Gives each period of lost service to one chapter, so that a summary tells every outage, and tells it once. */
import { getOrAdd, groupBy, pushTo } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { actsOn } from '#model/actions/traits.ts'
import type { ServicePeriod } from '#model/service.ts'
import { greatest, pairs } from 'd3'
import { type Damage, lossesOf } from '#facts/history/damage.ts'
import { lostPeriods, MIN_PERIOD_MS } from '#facts/history/lostPeriods.ts'
import { durationOf, serviceIn, type Shortfall, shortfallsOf } from '#facts/history/service.ts'
import type { Workload } from '#facts/history/types.ts'
import type { Cursor } from '#facts/settings/view.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'

export type PeriodsByChapter = ReadonlyMap<ChapterLog, ReadonlyMap<Workload, readonly ServicePeriod[]>>

export function periodsByChapter(scan: Scan, ordinal: number): PeriodsByChapter {
  const cursor = scan.traceMomentAt(ordinal)
  const visible = scan.chapters.filter(
    ({ visibleFromOrdinal, kind }) => visibleFromOrdinal <= ordinal && kind !== 'offer',
  )
  const chaptersByApp = groupBy(visible, ({ workload }) => workload?.history ?? null)
  const told = new Map<ChapterLog, Map<Workload, ServicePeriod[]>>()
  const hasFault = scan.history.actions.some(({ action }) => !actsOn(action, 'workload', 'request'))
  for (const app of scan.history.workloads) {
    const own = chaptersByApp.get(app)?.filter(({ takeoverOrdinal }) => takeoverOrdinal <= ordinal) ?? []
    const losses = once(() => (hasFault ? lossesOf(cursor, app) : []))
    const newCauseTimes = once(() => timesOfNewCauses(losses()))
    for (const episode of episodesOf(app, cursor)) {
      const [first] = episode
      const last = episode.at(-1) ?? first
      const hasAlike = (other: ChapterLog): boolean => told.get(other)?.has(app) ?? false
      const usual =
        ownChapterOf(scan, own, last, ordinal, hasAlike) ?? chapterOfCause(visible, first) ?? scan.startChapter
      let chapter = usual
      const levels = serviceIn([app], first.fromMs, last.toMs, ordinal)
      for (const period of lostPeriods(levels, undefined, newCauseTimes())) {
        // A period that begins with a partial recovery has no loss of its own, and stays with the one before.
        const loss = losses().findLast(({ fromMs }) => fromMs === period.fromMs)
        if (loss) chapter = chapterOfFault(visible, loss, usual) ?? usual
        const byApp = getOrAdd(told, chapter, () => new Map<Workload, ServicePeriod[]>())
        pushTo(byApp, app, period)
      }
    }
  }
  return told
}

/** Whether the app waited in these periods for a cause, such as a dead host, that a sequel or another chapter reports. */
export function spanOtherWait(scan: Scan, id: string, periods: readonly ServicePeriod[], ordinal: number): boolean {
  const chapter = scan.chaptersById.get(id)
  return scan.chapters.some((other) => {
    const isLater = other !== chapter || other.isSequel
    const wait = isLater && other.workload === chapter?.workload ? other.waitAt(ordinal) : null
    if (!wait) return false
    const { atMs } = wait.diagnosedAt
    return periods.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= (toMs ?? Infinity))
  })
}

const causeOf = ({ candidates, step }: Damage) =>
  greatest(
    candidates.filter(({ ordinal }) => ordinal <= step.ordinal),
    ({ ordinal }) => ordinal,
  )

/** When an instance is lost for another reason than the one before it. */
function timesOfNewCauses(losses: readonly Damage[]): ReadonlySet<number> {
  return new Set(pairs(losses).flatMap(([before, loss]) => (causeOf(before) === causeOf(loss) ? [] : loss.fromMs)))
}

type Episode = [Shortfall, ...Shortfall[]]

/** Joins the shortfalls that are only a moment apart. An app that still has instances may briefly lack some. */
function episodesOf(app: Workload, cursor: Cursor): readonly Episode[] {
  const episodes: Episode[] = []
  for (const one of shortfallsOf(app, cursor)) {
    const episode = episodes.at(-1)
    if (episode && one.fromMs - (episode.at(-1) as Shortfall).toMs < MIN_PERIOD_MS) episode.push(one)
    else episodes.push([one])
  }
  return episodes.filter(
    (episode) => durationOf(episode) >= MIN_PERIOD_MS || episode.some(({ fewest }) => fewest === 0),
  )
}

/**
 * The chapter of the fault or drain that ended the instances which a period lacks. Undefined if there is none, or if
 * `own` follows from it. An update may be under way meanwhile, and only keep the instances from being replaced.
 */
function chapterOfFault(chapters: readonly ChapterLog[], loss: Damage, own: ChapterLog) {
  const cause = causeOf(loss)
  if (!cause || actsOn(cause.action, 'workload', 'request')) return undefined
  const root = chapters.findLast(({ origin, firstOrdinal }) => origin === 'action' && firstOrdinal <= cause.ordinal)
  return root === own.root ? undefined : root
}

/**
 * The app's chapter in which a shortfall ends, unless that had its outcome before the shortfall began. If a later
 * request ends it, as a rollback does, it stays with the chapter in which it began. It also stays if that chapter
 * counts other shortfalls (`hasAlike`), or the count would be too low.
 */
function ownChapterOf(
  scan: Scan,
  chapters: readonly ChapterLog[],
  { fromMs, toMs }: Shortfall,
  ordinal: number,
  hasAlike: (chapter: ChapterLog) => boolean,
) {
  const chapterAt = (ms: number): ChapterLog | undefined => {
    const chapter = chapters.findLast(({ firstOrdinal }) => scan.timeOf(firstOrdinal) <= ms)
    return (chapter?.endAt(ordinal)?.atMs ?? Infinity) < fromMs ? undefined : chapter
  }
  const [first, last] = [chapterAt(fromMs), chapterAt(toMs)]
  const isEndedByRequest = last?.root.origin === 'action' && scan.timeOf(last.root.firstOrdinal) > fromMs
  return first && (isEndedByRequest || hasAlike(first)) ? first : last
}

/** The newest chapter that is about no app, such as a power-off that nobody has noticed yet. */
function chapterOfCause(chapters: readonly ChapterLog[], { step }: Shortfall): ChapterLog | undefined {
  // A join or a new weight takes no instance down, and a summary may fold its chapter into a contest.
  return chapters.findLast(
    ({ workload, kind, firstOrdinal }) => !workload && kind !== 'other' && firstOrdinal <= step.ordinal,
  )
}
