/**
 * The scan begins a sequel whenever the cause of a wait changes. The page lists such a chapter only while it is open.
 * As long as the wait lasts, the workload's last listed chapter gives its cause:
 *
 *     Submit /shop               waited: no agent has 6 CPUs        Submit /shop   waiting: there is no master
 *     The master crashes                                       →    The master crashes
 *     Submit /shop (continued)   waiting: there is no master
 */
import type { Chapter } from '#narration/chapters/chapter.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import type { IncidentContext } from './types.ts'

function onlyWaits(log: ChapterLog, chapter: Chapter, ordinal: number): boolean {
  const end = log.endAt(ordinal)
  if (end && end.state !== 'interrupted') return false
  // A wait is not recorded if it begins just before the end of the run.
  if (!log.waitAt(ordinal) && (end || log.events.at(-1)?.kind !== 'longWait' || chapter.outcome !== 'waiting'))
    return false
  if (log.failures.some((failure) => failure.ordinal <= ordinal)) return false
  return !log.ownEventsUntil(ordinal).some(({ kind }) => kind === 'accept')
}

/** Copies the getters, because a line is written only when it is read. */
function withResultOf(chapter: Chapter, sequel: Chapter): Chapter {
  const { result, shortResult, isResultTrouble } = Object.getOwnPropertyDescriptors(sequel)
  return Object.defineProperties({} as Chapter, {
    ...Object.getOwnPropertyDescriptors(chapter),
    result,
    ...(shortResult && { shortResult }),
    isResultTrouble,
  })
}

/** `stillWaiting` has the lines, by id, that give the result of an omitted sequel. */
export function withoutWaitingSequels(
  { scan, reached: { ordinal } }: IncidentContext,
  chapters: readonly Chapter[],
  isKept: (id: string) => boolean,
) {
  const lastListedByRoot = new Map<ChapterLog, Chapter>()
  const stillWaiting = new Map<string, Chapter>()
  const listed: Chapter[] = []
  for (const chapter of chapters) {
    const log = scan.chaptersById.get(chapter.id)
    const above = log && lastListedByRoot.get(log.root)
    if (!above || isKept(chapter.id) || !onlyWaits(log, chapter, ordinal)) {
      listed.push(chapter)
      if (log?.next) lastListedByRoot.set(log.root, chapter)
    } else if (!log.endAt(ordinal)) stillWaiting.set(above.id, withResultOf(above, chapter))
  }
  // The page defers a long list's lines whenever it gets a new array.
  return { listed: listed.length < chapters.length ? listed : chapters, stillWaiting }
}
