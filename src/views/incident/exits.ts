/**
 * A bar changes at the first anchor that is not earlier than the change. Among closed chapters, that would put the end
 * of a process on the next line, as if that action had killed it. So the anchor of its own chapter takes its time:
 *
 *     143 s  Drain b-1           x    the process ends at 143.1 s
 *     151 s  Marathon crashes
 */
import { isLeftover, lossCandidates } from '#facts/history/causes.ts'
import type { Workload } from '#facts/history/types.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { chapterOfAction } from '#narration/result/change.ts'

interface Place {
  /** The id of the line at or above it. */
  readonly lineId: string
  readonly rowId: string | null
  atMs: number
}

/** Raises the times of `places`, which ascend. */
export function moveExitsToTheirChapters(scan: Scan, places: readonly Place[], subjects: readonly Workload[]): void {
  const [fromMs = 0, toMs = 0] = [places[0]?.atMs, places.at(-1)?.atMs]
  const changes = subjects
    .flatMap(({ tasks }) => tasks.flatMap(({ processChanges }) => processChanges))
    .filter(({ atMs }) => atMs > fromMs && atMs <= toMs)
    .sort((a, b) => a.ordinal - b.ordinal)
  let earliest = 0
  for (const { task, ordinal, atMs, isAlive } of changes) {
    const position = places.findIndex((place) => place.atMs >= atMs)
    const { lineId, rowId } = places[position] as Place
    const log = scan.chaptersById.get(lineId)
    const isInOwnChapter = log?.workload?.history === task.workload && (!log.action || log.firstOrdinal <= ordinal)
    if (isAlive || rowId !== null || isInOwnChapter) {
      // This change stays, so no later one can move above it.
      earliest = position
      continue
    }
    const first = Math.max(
      earliest,
      places.findLastIndex((place, k) => k < position && place.rowId !== null),
    )
    const begun = places
      .slice(first, position + 1)
      .map((place) => ({ place, chapter: scan.chaptersById.get(place.lineId) }))
      .filter(({ chapter }) => chapter && chapter.firstOrdinal <= ordinal)
    const causes = lossCandidates(scan, task, ordinal).map((cause) => chapterOfAction(scan, cause))
    const own =
      // A leftover is stopped in the chapter of the repair, long after its fault.
      (!isLeftover(task, ordinal) && begun.findLast(({ chapter }) => causes.includes(chapter))) ||
      begun.findLast(({ chapter }) => chapter?.events.some((event) => event.task === task && event.kind === 'kill')) ||
      begun.findLast(({ chapter }) => !chapter?.workload || chapter.workload.history === task.workload)
    // The first anchor shows the time before the incident, and a process must be alive at one anchor to have a bar.
    const start = places.findIndex((place) => place.atMs >= (task.processChanges[0]?.atMs ?? 0))
    earliest = own ? Math.min(position, Math.max(start + 1, places.indexOf(own.place))) : position
    for (const place of places.slice(earliest, position)) place.atMs = atMs
  }
}
