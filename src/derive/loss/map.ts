/** Chooses the messages of the map: each hop that the Overview shows for one instance of a launch. */
import type { Launch } from '#model/loss.ts'
import { instancesInMessage } from '../diagram/instances.ts'
import { type RunIndex, runIndex } from '../diagram/runIndex.ts'
import { unique } from '../overview/context.ts'
import { planRows } from '../overview/rows/plan.ts'
import type { Scan } from '../overview/scan/scan.ts'
import type { ChapterLog } from '../overview/scan/types.ts'
import { isPartOfLaunch, launchOfChapter } from './launches.ts'
import { canBeLost } from './messages.ts'

/** A row of the Overview may stand for a thousand declines, which would all get the same answer. */
const MAX_SHARED_PER_ROW = 4

export interface LossMap {
  readonly launch: Launch
  /** The instances that the launch starts, or else those that it stops. */
  readonly instances: readonly string[]
  /** `sent` records, from top to bottom. */
  readonly messages: readonly number[]
}

/** Null if the chapter is no launch. `instance` is an index into `instances`. */
export function lossMapOf(scan: Scan, chapterId: string, instance = 0): LossMap | null {
  const root = scan.chaptersById.get(chapterId)?.root
  const launch = root && launchOfChapter(scan, root)
  if (!root || !launch) return null
  const run = runIndex(scan.trace, scan.scenario)
  const rows = messageRows(scan, root)
  const instancesOf = (names: RegExp) =>
    rows.flat().flatMap((sent) => (names.test(scan.trace.nameAt(sent)) ? instancesInMessage(run, sent) : []))
  // An upgrade replaces an instance, so its map has a new one and an old one.
  const groups = [instancesOf(/^ACCEPT$/), instancesOf(/^KILL$/)].map(unique)
  const chosen = groups.flatMap((ids) => ids[instance] ?? ids[0] ?? [])
  const hops = unique(rows.flatMap((row) => hopsOf(run, row, chosen)))
  return {
    launch,
    instances: groups.find((ids) => ids.length > 0) ?? [],
    messages: hops.filter((sent) => canBeLost(run, sent) && isPartOfLaunch(scan, root, sent)),
  }
}

function messageRows(scan: Scan, root: ChapterLog): readonly (readonly number[])[] {
  return scan.chapters
    .filter((chapter) => chapter.root === root)
    .flatMap((chapter) => planRows(scan, chapter, scan.trace.count - 1))
    .map(({ events }) => [...new Set(events.flatMap(({ messages }) => messages))])
    .filter((row) => row.length > 0)
    .sort((a, b) => (a[0] as number) - (b[0] as number))
}

function hopsOf(run: RunIndex, row: readonly number[], chosen: readonly string[]): readonly number[] {
  let sharedCount = 0
  return row.filter((sent) => {
    const instances = instancesInMessage(run, sent)
    if (instances.length > 0) return instances.some((id) => chosen.includes(id))
    sharedCount += 1
    return sharedCount <= MAX_SHARED_PER_ROW
  })
}
