/** Gives each shortfall of service to one chapter, so that a summary tells every outage, and tells it once. */
import { getOrAdd, groupBy, pushTo } from '#base/collections.ts'
import { durationOf, serviceIn, type Shortfall, shortfallsOf, summarize } from '../../history/service.ts'
import type { Workload } from '../../history/types.ts'
import type { Phrases } from '../../text/phrases.ts'
import { serviceClause } from '../../text/serviceText.ts'
import type { Cursor } from '../../view.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'

/** An app that still has instances may lack some for this long without a word. */
const MIN_SHORTFALL_MS = 1000

export type ShortfallsByChapter = ReadonlyMap<ChapterLog, ReadonlyMap<Workload, readonly Shortfall[]>>

export function shortfallsByChapter(scan: Scan, ordinal: number): ShortfallsByChapter {
  const cursor = scan.traceMomentAt(ordinal)
  const visible = scan.chapters.filter(
    ({ visibleFromOrdinal, kind }) => visibleFromOrdinal <= ordinal && kind !== 'offer',
  )
  const chaptersByApp = groupBy(visible, ({ workload }) => workload?.history ?? null)
  const told = new Map<ChapterLog, Map<Workload, Shortfall[]>>()
  for (const app of scan.history.workloads) {
    const own = chaptersByApp.get(app)?.filter(({ takeoverOrdinal }) => takeoverOrdinal <= ordinal) ?? []
    for (const episode of episodesOf(app, cursor)) {
      const [first] = episode
      const hasAlike = (other: ChapterLog): boolean => told.get(other)?.has(app) ?? false
      const chapter =
        ownChapterOf(scan, own, episode.at(-1) ?? first, ordinal, hasAlike) ?? chapterOfCause(visible, first)
      const byApp = getOrAdd(told, chapter ?? scan.startChapter, () => new Map<Workload, Shortfall[]>())
      for (const one of episode) pushTo(byApp, app, one)
    }
  }
  return told
}

type Episode = [Shortfall, ...Shortfall[]]

/** Joins the shortfalls that are only a moment apart, as when an upgrade stops the next instance. */
function episodesOf(app: Workload, cursor: Cursor): readonly Episode[] {
  const episodes: Episode[] = []
  for (const one of shortfallsOf(app, cursor)) {
    const episode = episodes.at(-1)
    if (episode && one.fromMs - (episode.at(-1) as Shortfall).toMs < MIN_SHORTFALL_MS) episode.push(one)
    else episodes.push([one])
  }
  return episodes.filter(
    (episode) => durationOf(episode) >= MIN_SHORTFALL_MS || episode.some(({ fewest }) => fewest === 0),
  )
}

/** States the shortfalls of an app that one chapter has got. */
export function shortfallsText(
  phrases: Phrases,
  app: Workload,
  shortfalls: readonly Shortfall[],
  ordinal: number,
): string {
  const levels = shortfalls.flatMap(({ fromMs, toMs }) => serviceIn([app], fromMs, toMs, ordinal))
  const clause = serviceClause(phrases.words, phrases.nameOf(app), summarize(levels), 'past')
  return clause ? phrases.sentence(clause) : ''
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
