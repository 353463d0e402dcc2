/** Looks up the history's downloads for the `pull` and `fetch` events of a chapter. */
import { endMsOfWait, spanOfDownload } from '#facts/history/downloads.ts'
import type { DownloadWait } from '#facts/history/types.ts'
import type { RowDownload } from '../chapter.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterEvent } from '../scan/types.ts'

function waitOf({ history }: Scan, { kind, task, ordinal }: ChapterEvent): DownloadWait | undefined {
  if (!task || (kind !== 'pull' && kind !== 'fetch')) return undefined
  return history.downloadWaitsOf(task).find(({ start }) => start.ordinal === ordinal)
}

/** The same for all events that wait for one download. */
export function downloadIdOf(scan: Scan, event: ChapterEvent): number {
  return waitOf(scan, event)?.download.start.ordinal ?? event.ordinal
}

/** When an event's download has ended, or is due to; 0 for any other event. */
export function downloadEndMs(scan: Scan, event: ChapterEvent, cursor: number): number {
  const wait = waitOf(scan, event)
  return wait ? Math.min(endMsOfWait(wait, cursor) ?? Infinity, wait.download.dueMs) : 0
}

/** Whether an event's download ends because its agent stops. */
export const isAborted = (scan: Scan, event: ChapterEvent): boolean => waitOf(scan, event)?.end?.isAborted === true

export function downloadsOf(scan: Scan, events: readonly ChapterEvent[], cursor: number): readonly RowDownload[] {
  const downloads = new Map<number, RowDownload>()
  for (const { download, start } of events.flatMap((event) => waitOf(scan, event) ?? [])) {
    const id = download.start.ordinal
    if (downloads.has(id)) continue
    downloads.set(id, { id, joinedMs: start.atMs, ...spanOfDownload(download, scan.traceMomentAt(cursor)) })
  }
  return [...downloads.values()]
}
